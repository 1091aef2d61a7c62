import { send, useList } from '../../api';
import { Action, Empty, humanize, Notice, Status, Table, Time } from '../../ui';
import { NodeLink } from '../links';
import { Explained, reasonOf } from '../parts';
import type { Vm } from './lifecycle';

export function CancelOperation({ id, kind }: { id: string; kind: string }) {
  return (
    <Action
      small
      danger
      label="Cancel operation"
      description={`Stops the ${kind} operation and discards its partial result.`}
      command={() => ['vt', 'vms', 'operations', 'cancel', id]}
      run={(_, key) => send('post', '/v1/operations/{operation_id}/cancel', { operation_id: id }, { key })}
    />
  );
}

/** Shows why the newest operation failed, until another one starts. */
export function FailedOperation({ vm }: { vm: Vm }) {
  const failed = vm.failed_operation;
  if (!failed) return null;
  return (
    <Notice tone="warn">
      <div class="stack tight">
        <p>
          {failed.node_id ? (
            <>
              The migration to <NodeLink id={failed.node_id} />
            </>
          ) : (
            `The ${failed.kind} operation`
          )}{' '}
          failed <Time value={failed.failed_at} />.
        </p>
        <p>{reasonOf(failed)}</p>
      </div>
    </Notice>
  );
}

export function Operations({ vm }: { vm: Vm }) {
  return (
    <Table
      label="Operations"
      rows={useList('/v1/operations', {}, { query: { vm_id: vm.id, order: 'desc' }, max: 200 })}
      rowKey={(operation) => operation.id}
      columns={[
        {
          header: 'Operation',
          cell: ({ kind, node_id }) =>
            kind === 'migrate' ? (
              <>
                Migrate to <NodeLink id={node_id} />
              </>
            ) : (
              humanize(kind)
            ),
        },
        {
          header: 'Status',
          cell: (operation) => (
            <Explained reason={reasonOf(operation)}>
              <Status value={operation.status === 'running' ? 'in_progress' : operation.status} />
            </Explained>
          ),
        },
        { header: 'Started', cell: (operation) => <Time value={operation.created_at} /> },
        {
          header: 'Ended',
          cell: ({ status, updated_at }) => <Time value={status === 'running' ? null : updated_at} />,
        },
        { header: 'ID', cell: ({ id }) => <span class="mono muted">{id}</span> },
      ]}
      empty={
        <Empty icon="clock" title="No operations">
          Snapshots, reverts, clones, migrations and restores of this VM appear here.
        </Empty>
      }
    />
  );
}
