import { send, useList } from '../../api';
import { Action, Empty, formatBytes, Section, Status, Table, Time } from '../../ui';
import { Explained } from '../parts';
import { Verification } from './Verification';

interface Props {
  /** The server that the console is connected to. */
  serverId: string;
  serverName: (id: string) => string;
}

export function Backups({ serverId, serverName }: Props) {
  const create = (
    <Action
      label="Back up now"
      title="Back up the control plane"
      description="The leader writes the backup to its data directory."
      fields={{ note: { label: 'Note' } }}
      command={({ note }) => ['vt', 'cluster', 'backups', 'create', note && ['--note', note]]}
      run={({ note }, key) => send('post', '/v1/cluster/backups', {}, { body: { note: note || undefined }, key })}
    />
  );
  return (
    <Section
      title="Backups"
      description="Backups of the control plane. They do not include volumes or VM disks."
      actions={create}
    >
      <Table
        label="Backups"
        rows={useList('/v1/cluster/backups', {}, { query: { order: 'desc' }, max: 200 })}
        rowKey={(backup) => backup.id}
        columns={[
          {
            header: 'Created',
            cell: (backup) => (
              <Explained reason={backup.note}>
                <Time value={backup.created_at} />
              </Explained>
            ),
          },
          {
            header: 'Status',
            cell: (backup) => (
              <Explained reason={backup.reason}>
                <Status value={backup.status} />
              </Explained>
            ),
          },
          { header: 'Size', cell: ({ size_bytes }) => (size_bytes ? formatBytes(size_bytes) : '–') },
          { header: 'Server', cell: ({ server_id }) => (server_id ? serverName(server_id) : '–') },
          {
            header: 'File',
            cell: ({ id, status }) =>
              status === 'succeeded' ? <span class="mono">{`backups/${id}.vtbackup`}</span> : '–',
          },
          {
            header: '',
            cell: ({ id, status, server_id }) =>
              status === 'succeeded' && (
                <Action
                  small
                  label="Verify"
                  title="Verify backup"
                  description="Replays the backup into a temporary database."
                  disabled={server_id !== serverId && 'Open the console of the server that stores the file'}
                  command={() => ['vt', 'cluster', 'backups', 'verify', id]}
                  run={() => send('post', '/v1/cluster/backups/{backup_id}/verify', { backup_id: id })}
                  result={(result) => (
                    <Verification {...result} success={`The backup is intact up to event ${result.last_event_id}.`} />
                  )}
                />
              ),
          },
        ]}
        empty={
          <Empty icon="shield" title="No backups">
            Create a backup, and copy its file and the master key to another machine.
          </Empty>
        }
      />
    </Section>
  );
}
