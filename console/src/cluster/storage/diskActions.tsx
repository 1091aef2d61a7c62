import { send, useGet, useList, type Schema } from '../../api';
import { Action, formatBytes } from '../../ui';
import { choiceField, nameOf, useAvailableNodes } from '../choices';
import { obstacle, type Vm } from '../vms/lifecycle';
import { parseBytes, sizeText } from '../vms/size';

type Disk = Schema<'Disk'>;

const SIZE_FIELD = { label: 'Size', required: true, path: '/size_bytes', placeholder: '20Gi' } as const;

/** A disk that has data can be attached only on its own node. */
const reaches = (disk: Disk, vm: Vm) => !disk.has_data || !vm.node_id || vm.node_id === disk.node_id;

export function CreateDisk({ primary }: { primary?: boolean }) {
  const nodes = useAvailableNodes();
  const pools = new Set(useGet('/v1/pools', {}).data?.items.map(({ name }) => name));
  return (
    <Action
      label="Create disk"
      description="Creates a blank disk. Attach it to a stopped VM, and format it there."
      variant={primary ? 'primary' : undefined}
      icon={primary ? 'plus' : undefined}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        size: SIZE_FIELD,
        node_id: choiceField('Node', nodes, 'The node with the most unallocated space'),
        pool: { label: 'Pool', type: 'select', options: [{ value: '', label: "The node's default pool" }, ...pools] },
      }}
      command={({ name, size, node_id, pool }) => [
        'vt',
        'vms',
        'disks',
        'create',
        name || 'NAME',
        ['--size', size || 'SIZE'],
        node_id && ['--node', nameOf(nodes, node_id)],
        pool && ['--pool', pool],
      ]}
      run={({ name, size, node_id, pool }, key) => {
        const size_bytes = parseBytes('/size_bytes', size);
        const body = { name, size_bytes, node_id: node_id || undefined, pool: pool || undefined };
        return send('post', '/v1/disks', {}, { body, key });
      }}
    />
  );
}

/** The action of a VM's page, which chooses the disk. */
export function AttachToVm({ vm, disks }: { vm: Vm; disks: Disk[] }) {
  const candidates = disks.filter((disk) => disk.status === 'available' && reaches(disk, vm));
  return (
    <Action
      label="Attach disk"
      disabled={obstacle(vm, 'change_disks') ?? (candidates.length === 0 && 'No disk is available for this VM')}
      fields={{ disk_id: choiceField('Disk', candidates) }}
      command={({ disk_id }) => ['vt', 'vms', 'disks', 'attach', nameOf(candidates, disk_id), '--vm', vm.name]}
      run={(path, key) => send('post', '/v1/disks/{disk_id}/attach', path, { body: { vm_id: vm.id }, key })}
    />
  );
}

export function DiskActions({ disk }: { disk: Disk }) {
  const path = { disk_id: disk.id };
  const vms = useList('/v1/vms', {}, { poll: false }).data ?? [];
  const holder = vms.find(({ id }) => id === disk.vm_id);
  const busy = holder && obstacle(holder, 'change_disks');
  const lost = disk.status === 'lost' && 'The data was lost with its node';
  const candidates = vms.filter((vm) => !obstacle(vm, 'change_disks') && reaches(disk, vm));
  return (
    <>
      {disk.vm_id ? (
        <Action
          small
          label="Detach"
          title={`Detach ${disk.name}`}
          description="The disk retains its data."
          disabled={busy}
          command={() => ['vt', 'vms', 'disks', 'detach', disk.name]}
          run={(_, key) => send('post', '/v1/disks/{disk_id}/detach', path, { key })}
        />
      ) : (
        <Action
          small
          label="Attach"
          title={`Attach ${disk.name}`}
          disabled={lost || (candidates.length === 0 && `No VM is stopped${disk.has_data ? ' on its node' : ''}`)}
          fields={{ vm_id: { ...choiceField('VM', candidates), hint: 'Only stopped VMs are listed.' } }}
          command={({ vm_id }) => ['vt', 'vms', 'disks', 'attach', disk.name, '--vm', nameOf(candidates, vm_id)]}
          run={(body, key) => send('post', '/v1/disks/{disk_id}/attach', path, { body, key })}
        />
      )}
      <Action
        small
        label="Grow"
        title={`Grow ${disk.name}`}
        description={`The disk has ${formatBytes(disk.size_bytes)} and cannot shrink. Resize its file system in the VM afterwards.`}
        disabled={lost || busy}
        fields={{ size: { ...SIZE_FIELD, initial: sizeText(disk.size_bytes) } }}
        command={({ size }) => ['vt', 'vms', 'disks', 'resize', disk.name, '--size', size || 'SIZE']}
        run={({ size }, key) =>
          send('post', '/v1/disks/{disk_id}/grow', path, { body: { size_bytes: parseBytes('/size_bytes', size) }, key })
        }
      />
      <Action
        small
        label="Delete"
        title={`Delete ${disk.name}`}
        description="Its data is deleted permanently."
        disabled={disk.vm_id !== undefined && 'Detach the disk first'}
        confirm={disk.name}
        command={() => ['vt', 'vms', 'disks', 'delete', disk.name]}
        run={(_, key) => send('delete', '/v1/disks/{disk_id}', path, { key })}
      />
    </>
  );
}
