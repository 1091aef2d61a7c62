import { envFlags, invalidField, send, useList, type EnvContext, type Schema } from '../../api';
import { Action } from '../../ui';
import { envPath, guarded, type EnvProps } from '../context';
import { MOUNT_FIELD, type VolumeProps } from './volumeActions';

interface Props extends EnvProps, VolumeProps {
  attachment: Schema<'Attachment'>;
}

const ATTACHMENT = '/v1/orgs/{org_id}/attachments/{attachment_id}';

export function Attach({ volume, environments }: VolumeProps & { environments: EnvContext[] }) {
  const find = (id: string) => environments.find(({ env }) => env.id === id);
  const options = environments.map(({ app, env }) => ({ value: env.id, label: `${app.name} / ${env.name}` }));
  return (
    <Action
      label="Attach"
      title={`Attach ${volume.name}`}
      needs="developer"
      disabled={environments.length === 0 && 'Launch an app first'}
      description="A process with a volume runs at most one instance, which is replaced to mount it."
      fields={{
        env: { label: 'Environment', type: 'select', options },
        process_type: { label: 'Process', required: true, initial: 'web' },
        mount_path: MOUNT_FIELD,
        read_only: { label: 'Read-only', type: 'checkbox' },
      }}
      command={({ env, process_type, mount_path, read_only }) => {
        const context = find(env);
        return [
          ['vt', 'volumes', 'attach', volume.name, '--process', process_type || 'TYPE', '--path', mount_path || 'PATH'],
          [read_only && '--read-only', context && envFlags(context)],
        ];
      }}
      run={async ({ env, ...mount }, key) => {
        const context = find(env);
        if (!context) throw invalidField('env', 'the environment was deleted');
        const body = { ...mount, volume_id: volume.id };
        return send('post', '/v1/orgs/{org_id}/envs/{env_id}/attachments', envPath(context), { body, key });
      }}
    />
  );
}

export function Detach({ context, volume, attachment }: Props) {
  const path = { org_id: volume.org_id, attachment_id: attachment.id };
  return (
    <Action
      label="Detach"
      title={`Detach ${volume.name}`}
      needs={guarded(context)}
      description={`Stops the instance of ${attachment.process_type} that uses the volume. The data is retained.`}
      confirm={volume.name}
      command={() => ['vt', 'volumes', 'detach', volume.name, '--drain', envFlags(context)]}
      run={(_, key) => send('delete', ATTACHMENT, path, { query: { drain: true }, key })}
    />
  );
}

/** Puts another volume, usually a restored one, in this volume's place. */
export function Replace({ context, volume, attachment }: Props) {
  const { org_id } = volume;
  const volumes = useList('/v1/orgs/{org_id}/volumes', { org_id }).data ?? [];
  const available = volumes.filter((other) => other.status === 'available' && !other.attachment);
  return (
    <Action
      label="Replace"
      title={`Replace ${volume.name}`}
      needs={guarded(context)}
      disabled={available.length === 0 && 'Restore a backup or create another volume first'}
      description={`Mounts another volume at ${attachment.mount_path} and retains this one. Scale ${attachment.process_type} to 0 first.`}
      fields={{
        volume_id: {
          label: 'New volume',
          type: 'select',
          options: available.map(({ id, name }) => ({ value: id, label: name })),
        },
      }}
      confirm={volume.name}
      command={({ volume_id }) => [
        'vt',
        'volumes',
        'replace',
        volume.name,
        available.find(({ id }) => id === volume_id)?.name,
        envFlags(context),
      ]}
      run={(body, key) =>
        send('post', `${ATTACHMENT}/replace`, { org_id, attachment_id: attachment.id }, { body, key })
      }
    />
  );
}
