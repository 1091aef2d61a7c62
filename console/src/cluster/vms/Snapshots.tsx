import { send, useList } from '../../api';
import { Action, Empty, formatBytes, Section, shortId, Status, Table, Time } from '../../ui';
import { ExportVm } from './ExportVm';
import { obstacle, type Vm } from './lifecycle';
import { CloneVm } from './VmActions';

export function Snapshots({ vm }: { vm: Vm }) {
  const path = { vm_id: vm.id };
  const create = (
    <Action
      label="Take snapshot"
      description="A running VM is paused briefly."
      disabled={obstacle(vm, 'snapshot')}
      fields={{ note: { label: 'Note' } }}
      command={({ note }) => ['vt', 'vms', 'snapshots', 'create', vm.name, note && ['--note', note]]}
      run={({ note }, key) => send('post', '/v1/vms/{vm_id}/snapshots', path, { body: { note: note || null }, key })}
    />
  );
  return (
    <Section title="Snapshots" description="Copies of the disk, stored on the VM's node." actions={create}>
      <Table
        label="Snapshots"
        rows={useList('/v1/vms/{vm_id}/snapshots', path, { query: { order: 'desc' } })}
        rowKey={(snapshot) => snapshot.id}
        columns={[
          { header: 'Snapshot', cell: ({ id, note }) => note || <span class="mono">{shortId(id)}</span> },
          { header: 'Status', cell: ({ status }) => <Status value={status === 'running' ? 'creating' : status} /> },
          { header: 'Size', cell: (snapshot) => formatBytes(snapshot.size_bytes) },
          { header: 'Consistency', cell: (snapshot) => snapshot.consistency ?? '–' },
          { header: 'Created', cell: (snapshot) => <Time value={snapshot.created_at} /> },
          {
            header: '',
            cell: ({ id, status }) => (
              <>
                {status === 'succeeded' && (
                  <>
                    <Action
                      small
                      label="Revert"
                      title={`Revert ${vm.name}`}
                      description="Replaces the disk with this snapshot. Everything written since then is lost."
                      disabled={obstacle(vm, 'revert')}
                      confirm={vm.name}
                      command={() => ['vt', 'vms', 'snapshots', 'revert', vm.name, '--to', id]}
                      run={(_, key) => send('post', '/v1/vms/{vm_id}/revert', path, { body: { snapshot_id: id }, key })}
                    />
                    <CloneVm vm={vm} snapshotId={id} />
                    <ExportVm vm={vm} snapshotId={id} />
                  </>
                )}
                <Action
                  small
                  label="Delete"
                  title="Delete snapshot"
                  disabled={status === 'running' && 'The snapshot is being created'}
                  confirm={vm.name}
                  command={() => ['vt', 'vms', 'snapshots', 'delete', vm.name, id]}
                  run={(_, key) =>
                    send('delete', '/v1/vms/{vm_id}/snapshots/{snapshot_id}', { ...path, snapshot_id: id }, { key })
                  }
                />
              </>
            ),
          },
        ]}
        empty={
          <Empty icon="disk" title="No snapshots">
            Take one before a risky change, so that you can revert to it.
          </Empty>
        }
      />
    </Section>
  );
}
