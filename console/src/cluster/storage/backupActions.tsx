import { useLocation } from 'wouter-preact';
import { send, useList, type Schema } from '../../api';
import { Action, Time } from '../../ui';
import { choiceField, nameOf, useAvailableNodes } from '../choices';
import { clusterHref } from '../hrefs';
import type { Vm } from '../vms/lifecycle';
import { parseSchedule, scheduleFields, scheduleFlags } from '../vms/schedule';

type Backup = Schema<'VmBackup'>;

const RUNS: Vm['status'][] = ['starting', 'running', 'paused', 'stopping'];

export function BackUpNow({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Back up now"
      title={`Back up ${vm.name}`}
      description="Copies all disks of the VM to the backup store. Only data that the store lacks is uploaded."
      disabled={
        vm.node_id ? vm.status === 'unknown' && 'Its node does not report' : 'The VM has no disk until its first start'
      }
      command={() => ['vt', 'vms', 'backups', 'create', vm.name]}
      run={(_, key) => send('post', '/v1/vms/{vm_id}/backups', { vm_id: vm.id }, { key })}
    />
  );
}

export function EditSchedule({ vm }: { vm: Vm }) {
  return (
    <Action
      label="Edit schedule"
      submitLabel="Save"
      fields={scheduleFields(vm.backup)}
      hide={({ backup_every }) => [!backup_every && 'backup_keep']}
      command={(values) => ['vt', 'vms', 'update', vm.name, scheduleFlags(values, vm.backup)]}
      run={(values, key) =>
        send('patch', '/v1/vms/{vm_id}', { vm_id: vm.id }, { body: { backup: parseSchedule(values, vm.backup) }, key })
      }
    />
  );
}

export function BackupActions({ backup }: { backup: Backup }) {
  const vm = useList('/v1/vms', {}, { poll: false }).data?.find(({ id }) => id === backup.vm_id);
  const name = vm?.name ?? backup.vm_name;
  const running = backup.status === 'running';
  return (
    <>
      {backup.status === 'succeeded' && (
        <>
          {vm && <Restore backup={backup} name={name} replaces={vm} />}
          <Restore backup={backup} name={name} />
        </>
      )}
      <Action
        small
        danger
        label={running ? 'Cancel backup' : 'Delete'}
        title={running ? 'Cancel backup' : 'Delete backup'}
        description={backup.status === 'succeeded' && 'The backup can no longer be restored.'}
        confirm={backup.status === 'succeeded' ? name : undefined}
        command={() => ['vt', 'vms', 'backups', 'delete', name, backup.id]}
        run={(_, key) => send('delete', '/v1/vm-backups/{vm_backup_id}', { vm_backup_id: backup.id }, { key })}
      />
    </>
  );
}

/** Restores a backup over the disks of the VM `replaces`, or else as a new VM. */
function Restore({ backup, name, replaces }: { backup: Backup; name: string; replaces?: Vm }) {
  const [, navigate] = useLocation();
  const nodes = useAvailableNodes();
  const time = <Time value={backup.data_time} absolute />;
  return (
    <Action
      small
      label={replaces ? 'Restore' : 'Restore as new'}
      title={replaces ? `Restore ${name}` : `Restore ${name} as a new VM`}
      description={
        replaces ? (
          <>Replaces all disks of the VM with their data of {time}. Everything written since then is lost.</>
        ) : (
          <>Creates a VM with the data of {time}.</>
        )
      }
      disabled={replaces && RUNS.includes(replaces.status) && 'Stop the VM first'}
      confirm={replaces?.name}
      fields={{
        name: { label: 'Name of the new VM', required: true, hidden: replaces !== undefined, codes: ['name_taken'] },
        node_id: choiceField('Node', nodes, replaces ? 'Its own node, if available' : "The scheduler's choice"),
        start: { label: 'Start the VM afterwards', type: 'checkbox' },
      }}
      command={(values) => [
        'vt',
        'vms',
        'backups',
        'restore',
        backup.id,
        !replaces && ['--as', values.name || 'NAME'],
        values.node_id && ['--node', nameOf(nodes, values.node_id)],
        values.start && '--start',
      ]}
      run={(values, key) => {
        const body = { name: values.name || undefined, node_id: values.node_id || undefined, start: values.start };
        return send('post', '/v1/vm-backups/{vm_backup_id}/restore', { vm_backup_id: backup.id }, { body, key });
      }}
      onDone={(_, values) => navigate(clusterHref('vms', values.name || name))}
    />
  );
}
