// The backups, restores and snapshots of a volume.
import { Link } from 'wouter-preact';
import { orgHref, send, useList, useOrg, type Schema } from '../../api';
import { Action, Empty, formatBytes, Section, shortId, Table, Time } from '../../ui';
import { State } from '../parts';
import { volumePath, type VolumeProps } from './volumeActions';

const NEWEST = { query: { order: 'desc' }, max: 200 };
const BACKUPS = '/v1/orgs/{org_id}/volumes/{volume_id}/backups';
const SNAPSHOTS = '/v1/orgs/{org_id}/volumes/{volume_id}/snapshots';

const size = (bytes: number | null) => (bytes === null ? '–' : formatBytes(bytes));
const whileDeleted = ({ deleted_at }: Schema<'Volume'>) => deleted_at !== undefined && 'The volume is deleted';

export function Backups({ volume }: VolumeProps) {
  const org = useOrg();
  const create = (
    <Action
      label="Back up now"
      needs="developer"
      disabled={whileDeleted(volume)}
      description={`Copies ${volume.name} to the backup store while its process keeps running.`}
      command={() => ['vt', 'volumes', 'backups', 'create', volume.name, '--org', org.name]}
      run={(_, key) => send('post', BACKUPS, volumePath(volume), { body: {}, key })}
    />
  );
  return (
    <Section title="Backups" actions={create}>
      <Table
        label="Backups"
        rows={useList(BACKUPS, volumePath(volume), NEWEST)}
        rowKey={(backup) => backup.id}
        columns={[
          { header: 'Created', cell: (backup) => <Time absolute value={backup.created_at} /> },
          { header: 'Status', cell: (backup) => <State value={backup.status} of={backup} /> },
          { header: 'Trigger', cell: (backup) => (backup.cause === 'schedule' ? 'Schedule' : 'Manual') },
          { header: 'Added to store', cell: (backup) => size(backup.stored_bytes) },
          { header: '', cell: (backup) => backup.status === 'succeeded' && <BackupActions backup={backup} /> },
        ]}
        empty={<Empty title="No backups">A backup can be restored even if the volume's node is lost.</Empty>}
      />
    </Section>
  );
}

function BackupActions({ backup }: { backup: Schema<'VolumeBackup'> }) {
  const { org_id, name: org } = useOrg();
  const backup_id = backup.id;
  return (
    <>
      <Action
        label="Drill"
        title="Test backup"
        small
        needs="developer"
        description="Restores the backup to a temporary volume, checks all data and discards the copy."
        command={() => ['vt', 'volumes', 'backups', 'drill', backup_id, '--org', org]}
        run={(_, key) =>
          send('post', '/v1/orgs/{org_id}/backups/{backup_id}/verify', { org_id, backup_id }, { body: {}, key })
        }
      />
      <Action
        label="Restore"
        title="Restore backup"
        small
        needs="developer"
        description="Creates a new volume from the backup; nothing is overwritten. To use it in this volume's place, choose Replace afterwards."
        fields={{
          name: {
            label: 'Name of the new volume',
            hint: 'Generated if empty.',
            path: '/new_volume_name',
            codes: ['name_taken'],
          },
        }}
        command={({ name }) => ['vt', 'volumes', 'backups', 'restore', backup_id, name && ['--as', name], '--org', org]}
        run={({ name }, key) =>
          send(
            'post',
            '/v1/orgs/{org_id}/restores',
            { org_id },
            { body: { backup_id, new_volume_name: name || undefined }, key },
          )
        }
      />
    </>
  );
}

export function Restores({ volume }: VolumeProps) {
  const org = useOrg();
  const path = { org_id: org.org_id };
  const all = useList('/v1/orgs/{org_id}/restores', path, NEWEST).data ?? [];
  const existing = new Set(useList('/v1/orgs/{org_id}/volumes', path).data?.map(({ id }) => id));
  const restores = all.filter((restore) => restore.source_volume_id === volume.id);
  if (restores.length === 0) return null;
  return (
    <Section title="Restores and verifications">
      <Table
        label="Restores"
        rows={restores}
        rowKey={(restore) => restore.id}
        columns={[
          {
            header: 'New volume',
            cell: ({ new_volume_id: id, new_volume_name: name }) =>
              existing.has(id) ? <Link href={orgHref(org, `/volumes/${id}`)}>{name}</Link> : name,
          },
          { header: 'Status', cell: (restore) => <State value={restore.status} of={restore} /> },
          { header: 'Started', cell: (restore) => <Time value={restore.created_at} /> },
        ]}
      />
    </Section>
  );
}

export function Snapshots({ volume }: VolumeProps) {
  const { org_id, name: org } = useOrg();
  const create = (
    <Action
      label="Take snapshot"
      needs="developer"
      disabled={whileDeleted(volume)}
      fields={{ note: { label: 'Note' }, kept: { label: 'Retain until deleted', type: 'checkbox' } }}
      command={({ note, kept }) => [
        'vt',
        'volumes',
        'snapshots',
        'create',
        '--volume',
        volume.name,
        note && ['--note', note],
        kept && '--keep',
        '--org',
        org,
      ]}
      run={({ note, kept }, key) =>
        send('post', SNAPSHOTS, volumePath(volume), { body: { note: note || undefined, kept }, key })
      }
    />
  );
  const remove = ({ id: snapshot_id }: Schema<'VolumeSnapshot'>) => (
    <Action
      label="Delete"
      title={`Delete snapshot ${shortId(snapshot_id)}`}
      small
      needs="developer"
      description="The volume and its backups are not affected."
      confirm={volume.name}
      command={() => ['vt', 'volumes', 'snapshots', 'delete', snapshot_id, '--org', org]}
      run={(_, key) => send('delete', '/v1/orgs/{org_id}/snapshots/{snapshot_id}', { org_id, snapshot_id }, { key })}
    />
  );
  return (
    <Section title="Snapshots" actions={create}>
      <Table
        label="Snapshots"
        rows={useList(SNAPSHOTS, volumePath(volume), NEWEST)}
        rowKey={(snapshot) => snapshot.id}
        columns={[
          { header: 'Created', cell: (snapshot) => <Time absolute value={snapshot.created_at} /> },
          { header: 'Status', cell: (snapshot) => <State value={snapshot.status} of={snapshot} /> },
          { header: 'Note', cell: ({ note, purpose }) => note || (purpose === 'backup' ? 'Taken for a backup' : '–') },
          { header: 'Size', cell: (snapshot) => size(snapshot.size_bytes) },
          { header: 'Expires', cell: ({ kept, expires_at }) => (kept ? 'Never' : <Time value={expires_at} />) },
          { header: '', cell: remove },
        ]}
        empty={<Empty title="No snapshots">A snapshot is a copy on the volume's own node.</Empty>}
      />
    </Section>
  );
}
