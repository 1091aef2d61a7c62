import { useLocation } from 'wouter-preact';
import { invalidField, send, useGet, useList, type Body, type Schema } from '../../api';
import { Action, lines } from '../../ui';
import { choiceField, nameOf, useAvailableNodes } from '../choices';
import { clusterHref } from '../hrefs';
import { checkPairs, labelsField, labelWords, parsePairs } from '../labels';
import { useDiskImport, type Imported } from './diskImport';
import { USER_DATA_FIELD } from './Guest';
import { haField, haFlags, parseHa } from './ha';
import { usePlacementFields } from './placementFields';
import { parseSchedule, scheduleFields, scheduleFlags } from './schedule';
import { parseSize, sizeFields, sizeFlags, sizeText } from './size';

const FIRMWARES = ['bios', 'uefi'] as const;

export const COMMAND_FIELD = {
  label: 'Command',
  type: 'textarea',
  rows: 2,
  hint: "One argument per line. By default the image's command runs.",
} as const;

export const NESTED_FIELD = {
  label: 'Nested virtualization',
  type: 'checkbox',
  hint: "Lets the guest run VMs of its own. This exposes more of the node's kernel to it.",
} as const;

const MORE_OPTIONS = [
  'node_id',
  'policy',
  'preemptible',
  'ha',
  'backup_every',
  'command',
  'firmware',
  'driver',
  'nested_virtualization',
  'labels',
  'protected',
] as const;

const FILE_SOURCES = {
  disk: {
    label: 'Import VM',
    description: 'From a raw, qcow2, VMDK, VHDX, VHD, VDI or OVA file, which supplies the defaults.',
    firmware: 'Detect the firmware',
    flag: '--import',
  },
  iso: {
    label: 'Install from ISO',
    description: 'Creates a VM with an empty disk that boots the ISO.',
    firmware: 'Default (BIOS)',
    flag: '--iso',
  },
};

const IMAGE_ERRORS = ['image_not_found', 'image_unsupported', 'registry_unavailable'];

function publicKeys(text: string): string[] {
  if (text.includes('PRIVATE KEY')) throw invalidField('/ssh_keys', 'this is a private key; paste the .pub file');
  return lines(text);
}

/** Completes a request with an imported disk and its defaults. */
function withDisk(body: Body<'post', '/v1/vms'>, disk: Imported): Body<'post', '/v1/vms'> {
  const {
    cpu_millis = disk.cpu_millis,
    memory_bytes = disk.memory_bytes,
    disk_bytes = disk.disk_bytes,
  } = body.resources ?? {};
  if (disk_bytes && disk.disk_bytes && disk_bytes < disk.disk_bytes) {
    throw invalidField('/resources/disk_bytes', `must be at least ${sizeText(disk.disk_bytes)}`);
  }
  const firmware = body.firmware ?? FIRMWARES.find((each) => each === disk.firmware);
  return { ...body, image: disk.image, firmware, resources: { cpu_millis, memory_bytes, disk_bytes } };
}

/** Creates a VM from an image or a template. With `template`, it is the action of that template's row; with `file`, the source is a disk file or an ISO. */
export function CreateVm({
  template: fixed,
  file,
}: {
  template?: Schema<'Template'>;
  file?: keyof typeof FILE_SOURCES;
}) {
  const [, navigate] = useLocation();
  const templates = (useList('/v1/templates', {}).data ?? []).filter(({ status }) => status === 'available');
  const drivers = useGet('/v1/capabilities', {}, { poll: false }).data?.drivers ?? [];
  const nodes = useAvailableNodes();
  const placementFields = usePlacementFields();
  const importing = file !== undefined;
  const source = file && FILE_SOURCES[file];
  const disk = useDiskImport(file ?? 'disk');
  const diskImage = (values: { template_id: string; firmware: string }) =>
    importing || (!values.template_id && values.firmware !== '');
  return (
    <Action
      label={source?.label ?? 'Create VM'}
      description={source?.description}
      wide={importing}
      aside={importing ? () => disk.input : undefined}
      variant={fixed || importing ? undefined : 'primary'}
      icon={fixed || importing ? undefined : 'plus'}
      small={fixed !== undefined}
      disabled={fixed && fixed.status !== 'available' && 'The template is not available'}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        template_id: {
          label: 'Source',
          type: 'select',
          hidden: templates.length === 0 || importing,
          hint: 'A template also supplies the size and the command, unless you set them.',
          initial: fixed?.id,
          options: [
            { value: '', label: 'OCI image' },
            ...templates.map(({ id, name }) => ({ value: id, label: `Template ${name}` })),
          ],
        },
        image: {
          label: 'Image',
          required: true,
          mono: true,
          placeholder: 'registry.example.com/db:17',
          codes: IMAGE_ERRORS,
          hidden: importing,
        },
        ...sizeFields(undefined, { placeholders: file !== 'disk' }),
        start: { label: 'Start the VM', type: 'checkbox', initial: true },
        more: { label: 'Show more options', type: 'checkbox' },
        node_id: {
          ...choiceField('Node', nodes, "The scheduler's choice"),
          hint: 'For the first start. The VM can move later.',
        },
        ...placementFields,
        ha: haField(),
        ...scheduleFields(),
        command: { ...COMMAND_FIELD, hidden: importing },
        firmware: {
          label: 'Boot',
          type: 'select',
          options: [
            { value: '', label: source?.firmware ?? 'The image is a root file system' },
            ...FIRMWARES.map((value) => ({
              value,
              label: importing ? value.toUpperCase() : `The image holds a disk; boot it with ${value.toUpperCase()}`,
            })),
          ],
        },
        ssh_keys: {
          label: 'SSH public keys',
          type: 'textarea',
          rows: 2,
          hint: 'One per line; the command reads them from keys.pub.',
        },
        user_data: USER_DATA_FIELD,
        driver: { label: 'Driver', type: 'select', options: [{ value: '', label: 'Any' }, ...drivers] },
        nested_virtualization: NESTED_FIELD,
        labels: labelsField(),
        protected: { label: 'Protect from deletion', type: 'checkbox' },
      }}
      hide={(values) => [
        values.template_id !== '' && 'image',
        values.template_id !== '' && 'firmware',
        !(values.more && diskImage(values)) && 'ssh_keys',
        !(values.more && diskImage(values)) && 'user_data',
        !(values.more && values.backup_every) && 'backup_keep',
        ...(values.more ? [] : MORE_OPTIONS),
      ]}
      command={(values) => [
        'vt',
        'vms',
        'create',
        values.name || 'NAME',
        source
          ? [source.flag, disk.words]
          : values.template_id
            ? ['--template', nameOf(templates, values.template_id)]
            : ['--image', values.image || 'IMAGE'],
        sizeFlags(values),
        diskImage(values) && [
          values.firmware && ['--firmware', values.firmware],
          values.ssh_keys && ['--ssh-key', 'keys.pub'],
          values.user_data && ['--user-data', 'user-data.yaml'],
        ],
        values.driver && ['--driver', values.driver],
        values.nested_virtualization && '--nested',
        labelWords(parsePairs(values.labels)).map((label) => ['--label', label]),
        values.node_id && ['--node', nameOf(nodes, values.node_id)],
        values.policy && ['--policy', values.policy],
        values.preemptible && '--preemptible',
        haFlags(values.ha),
        scheduleFlags(values),
        values.protected && '--protect',
        values.start && '--start',
        values.command.trim() && ['--', lines(values.command)],
      ]}
      run={async (values, key) => {
        checkPairs('/labels', values.labels);
        const body = {
          name: values.name,
          ...(values.template_id ? { template_id: values.template_id } : { image: values.image.trim() }),
          ...(diskImage(values) && {
            firmware: FIRMWARES.find((firmware) => firmware === values.firmware),
            ssh_keys: publicKeys(values.ssh_keys),
            user_data: values.user_data || undefined,
          }),
          command: values.command.trim() ? lines(values.command) : undefined,
          driver: values.driver || undefined,
          nested_virtualization: values.nested_virtualization || undefined,
          resources: parseSize(values),
          labels: values.labels.trim() ? parsePairs(values.labels) : undefined,
          node_id: values.node_id || undefined,
          policy: values.policy || undefined,
          preemptible: values.preemptible || undefined,
          ha: parseHa(values.ha),
          backup: parseSchedule(values),
          protected: values.protected,
          start: values.start,
        };
        const imported = importing && (await disk.run());
        const complete = !imported
          ? body
          : file === 'iso'
            ? { ...body, image: undefined, iso: imported.image }
            : withDisk(body, imported);
        return send('post', '/v1/vms', {}, { body: complete, key });
      }}
      onDone={({ resource }, { name }) => navigate(clusterHref('vms', resource?.name ?? name))}
    />
  );
}
