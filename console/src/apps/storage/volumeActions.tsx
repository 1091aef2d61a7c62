import { navigate } from 'wouter-preact/use-browser-location';
import { envFlags, orgHref, send, useOrg, type EnvContext, type Schema } from '../../api';
import { Action, formatBytes } from '../../ui';
import { useProcessTypes } from '../context';

export interface VolumeProps {
  volume: Schema<'Volume'>;
}

const GIB = 2 ** 30;
const VOLUME = '/v1/orgs/{org_id}/volumes/{volume_id}';
const SIZE_FIELD = { label: 'Size in GiB', type: 'number', required: true, min: 1, path: '/size_bytes' } as const;

export const MOUNT_FIELD = { label: 'Mount path', required: true, mono: true, placeholder: '/data' } as const;

export function volumePath({ org_id, id }: Schema<'Volume'>) {
  return { org_id, volume_id: id };
}

/** Creates a volume; in an environment, it also attaches it to a process. */
export function CreateVolume({ context }: { context?: EnvContext }) {
  const org = useOrg();
  const { org_id } = org;
  const processes = useProcessTypes(context);
  return (
    <Action
      label="Create volume"
      variant={context ? undefined : 'primary'}
      icon="plus"
      needs="developer"
      disabled={context && processes.length === 0 && 'Deploy the app first'}
      description={context && 'A process with a volume runs at most one instance, which is replaced to mount it.'}
      fields={{
        name: { label: 'Name', required: true, codes: ['name_taken'] },
        size: { ...SIZE_FIELD, initial: '1' },
        process_type: { label: 'Process', type: 'select', options: processes, hidden: !context },
        mount_path: { ...MOUNT_FIELD, hidden: !context },
        backup_enabled: { label: 'Back up daily', type: 'checkbox', initial: true },
      }}
      command={({ name, size, process_type, mount_path, backup_enabled }) => [
        ['vt', 'volumes', 'create', name || 'NAME', '--size', `${size}Gi`, !backup_enabled && '--no-backup'],
        context ? ['--process', process_type, '--path', mount_path || 'PATH', envFlags(context)] : ['--org', org.name],
      ]}
      run={({ name, size, process_type, mount_path, backup_enabled }, key) => {
        const body = {
          name,
          size_bytes: Number(size) * GIB,
          backup_enabled,
          ...(context && { env_id: context.env.id, process_type, mount_path }),
        };
        return send('post', '/v1/orgs/{org_id}/volumes', { org_id }, { body, key });
      }}
    />
  );
}

export function EditVolume({ volume }: VolumeProps) {
  const org = useOrg();
  return (
    <Action
      label="Edit"
      title={`Edit ${volume.name}`}
      submitLabel="Save"
      needs="developer"
      fields={{
        name: { label: 'Name', required: true, initial: volume.name, codes: ['name_taken'] },
        backup_enabled: { label: 'Back up daily', type: 'checkbox', initial: volume.backup_enabled },
      }}
      command={({ name, backup_enabled }) => [
        ['vt', 'volumes', 'update', volume.name, name !== volume.name && ['--name', name]],
        ['--backup', String(backup_enabled), '--org', org.name],
      ]}
      run={(body, key) => send('patch', VOLUME, volumePath(volume), { body, key })}
    />
  );
}

export function Resize({ volume }: VolumeProps) {
  const org = useOrg();
  const min = Math.floor(volume.size_bytes / GIB) + 1;
  return (
    <Action
      label="Resize"
      title={`Resize ${volume.name}`}
      needs="developer"
      description={`The volume has ${formatBytes(volume.size_bytes)} and can only grow. Its process keeps running. The status shows if the new size needs a restart.`}
      fields={{ size: { ...SIZE_FIELD, min, initial: String(min) } }}
      command={({ size }) => ['vt', 'volumes', 'resize', volume.name, '--size', `${size}Gi`, '--org', org.name]}
      run={({ size }, key) =>
        send('post', `${VOLUME}/resize`, volumePath(volume), { body: { size_bytes: Number(size) * GIB }, key })
      }
    />
  );
}

export function DeleteVolume({ volume }: VolumeProps) {
  const org = useOrg();
  return (
    <Action
      label="Delete"
      title={`Delete ${volume.name}`}
      variant="danger"
      needs="developer"
      disabled={volume.attachment !== null && 'Detach it first'}
      description="The data is retained for 72 hours, during which the volume can be recovered."
      fields={{
        purge: { label: 'Delete the data and backups immediately', type: 'checkbox', hint: 'This cannot be undone.' },
      }}
      confirm={volume.name}
      command={({ purge }) => ['vt', 'volumes', 'delete', volume.name, purge && '--with-backups', '--org', org.name]}
      run={({ purge }, key) =>
        send('delete', VOLUME, volumePath(volume), { query: { with_backups: purge || undefined }, key })
      }
      onDone={() => navigate(orgHref(org, '/volumes'))}
    />
  );
}

export function Undelete({ volume }: VolumeProps) {
  const org = useOrg();
  return (
    <Action
      label="Recover"
      title={`Recover ${volume.name}`}
      variant="primary"
      needs="developer"
      description="Makes the deleted volume available again, with its data."
      command={() => ['vt', 'volumes', 'undelete', volume.id, '--org', org.name]}
      run={(_, key) => send('post', `${VOLUME}/undelete`, volumePath(volume), { body: {}, key })}
    />
  );
}
