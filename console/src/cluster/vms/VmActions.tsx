import { useLocation } from 'wouter-preact';
import { send } from '../../api';
import { Action } from '../../ui';
import { choiceField, nameOf, useAvailableNodes } from '../choices';
import { clusterHref } from '../hrefs';
import { lines } from '../../lib/format';
import { COMMAND_FIELD, NESTED_FIELD } from './CreateVm';
import { haField, haFlags, parseHa } from './ha';
import { obstacle, type Vm } from './lifecycle';
import { metadataFields, metadataFlags, metadataPatch, protection } from './metadata';
import { usePlacementFields } from './placementFields';
import { parseSchedule, scheduleFields, scheduleFlags } from './schedule';
import { parseSize, sizeFields, sizeFlags } from './size';

export function EditVm({ vm }: { vm: Vm }) {
  const [, navigate] = useLocation();
  const placementFields = usePlacementFields(vm);
  const commandText = vm.command.join('\n');
  const nested = vm.nested_virtualization ?? false;
  const newCommand = (text: string) => (text === commandText ? undefined : lines(text));
  return (
    <Action
      label="Edit"
      title={`Edit ${vm.name}`}
      submitLabel="Save"
      fields={{
        ...metadataFields(vm),
        ...placementFields,
        ha: haField(vm.ha),
        ...scheduleFields(vm.backup),
        nested_virtualization: { ...NESTED_FIELD, initial: nested, hidden: vm.status !== 'stopped' },
        command: {
          ...COMMAND_FIELD,
          initial: commandText,
          required: commandText !== '',
          hidden: vm.status !== 'stopped',
        },
      }}
      hide={({ backup_every }) => [!backup_every && 'backup_keep']}
      command={(values) => {
        const command = newCommand(values.command);
        return [
          'vt',
          'vms',
          'update',
          vm.name,
          metadataFlags(vm, values),
          values.policy !== (vm.policy ?? '') && (values.policy ? ['--policy', values.policy] : '--no-policy'),
          values.preemptible !== (vm.preemptible ?? false) &&
            (values.preemptible ? '--preemptible' : '--no-preemptible'),
          values.nested_virtualization !== nested && (nested ? '--no-nested' : '--nested'),
          haFlags(values.ha, vm.ha),
          scheduleFlags(values, vm.backup),
          command && ['--', command],
        ];
      }}
      run={(values, key) => {
        const body = {
          ...metadataPatch(vm, values),
          command: newCommand(values.command),
          policy: values.policy || null,
          preemptible: values.preemptible,
          nested_virtualization: values.nested_virtualization === nested ? undefined : !nested,
          ha: parseHa(values.ha, vm.ha),
          backup: parseSchedule(values, vm.backup),
        };
        return send('patch', '/v1/vms/{vm_id}', { vm_id: vm.id }, { body, key });
      }}
      onDone={({ resource }) => resource && navigate(clusterHref('vms', resource.name), { replace: true })}
    />
  );
}

export function ResizeVm({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Resize"
      title={`Resize ${vm.name}`}
      description="The new size applies at the next start."
      disabled={obstacle(vm, 'resize')}
      fields={sizeFields(vm.resources)}
      command={(values) => ['vt', 'vms', 'update', vm.name, sizeFlags(values)]}
      run={(values, key) =>
        send('patch', '/v1/vms/{vm_id}', { vm_id: vm.id }, { body: { resources: parseSize(values) }, key })
      }
    />
  );
}

/** Clones the current disk or, as the action of a snapshot's row, that snapshot. */
export function CloneVm({ vm, snapshotId }: { vm: Vm; snapshotId?: string }) {
  const [, navigate] = useLocation();
  return (
    <Action
      label="Clone"
      title={`Clone ${vm.name}`}
      description={`Creates a VM from a copy of ${snapshotId ? 'this snapshot' : 'the current disk'}.`}
      small={snapshotId !== undefined}
      disabled={obstacle(vm, 'clone')}
      fields={{
        name: { label: 'Name of the new VM', required: true, codes: ['name_taken'] },
        start: { label: 'Start the new VM', type: 'checkbox' },
      }}
      command={({ name, start }) => [
        'vt',
        'vms',
        'clone',
        vm.name,
        name || 'NAME',
        snapshotId && ['--from', snapshotId],
        start && '--start',
      ]}
      run={(values, key) =>
        send('post', '/v1/vms/{vm_id}/clone', { vm_id: vm.id }, { body: { ...values, snapshot_id: snapshotId }, key })
      }
      onDone={(_, { name }) => navigate(clusterHref('vms', name))}
    />
  );
}

export function MigrateVm({ vm }: { vm: Vm }) {
  const targets = useAvailableNodes().filter(({ id }) => id !== vm.node_id);
  return (
    <Action
      label="Migrate"
      title={`Migrate ${vm.name}`}
      description="Moves the VM with its disk and address. A running VM continues to run on the new node."
      disabled={obstacle(vm, 'migrate') ?? (targets.length === 0 && 'No other node is active and online')}
      fields={{ node_id: choiceField('Node', targets) }}
      command={({ node_id }) => ['vt', 'vms', 'migrate', vm.name, '--to', nameOf(targets, node_id)]}
      run={(body, key) => send('post', '/v1/vms/{vm_id}/migrate', { vm_id: vm.id }, { body, key })}
    />
  );
}

export function DeleteVm({ vm }: { vm: Vm }) {
  const [, navigate] = useLocation();
  const force = vm.status !== 'stopped' && vm.status !== 'error';
  return (
    <Action
      label="Delete"
      title={`Delete ${vm.name}`}
      description={`${force ? `The VM is ${vm.status} and will be killed. ` : ''}Its disk and snapshots are deleted permanently. Data disks and backups are retained.`}
      variant="danger"
      disabled={protection(vm)}
      confirm={vm.name}
      command={() => ['vt', 'vms', 'delete', vm.name, force && '--force']}
      run={(_, key) => send('delete', '/v1/vms/{vm_id}', { vm_id: vm.id }, { query: { force }, key })}
      onDone={() => navigate('/cluster/vms')}
    />
  );
}
