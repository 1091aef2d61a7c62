import { send } from '../../api';
import { notInstalled, useHosts, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { SKIP_BACKUP } from './envActions';

export function Move({ env }: EnvProps) {
  const { org_id, site_id, site_name } = env;
  const others = useHosts().data?.filter((host) => host.provisioned_at && host.id !== env.host_id) ?? [];
  return (
    <JobAction
      label="Move"
      title={`Move ${site_name}`}
      description="Copies all environments to another host, with a short write pause. The current host forwards visitors until you change DNS."
      needs="admin"
      disabled={notInstalled(env) || (others.length === 0 && 'There is no other provisioned host')}
      fields={{
        host_id: {
          label: 'New host',
          type: 'select',
          options: others.map(({ id, name }) => ({ value: id, label: name })),
        },
        skip_backup: SKIP_BACKUP,
      }}
      command={({ host_id, skip_backup }) => [
        'vt',
        'sites',
        'move',
        site_name,
        ['--to', others.find(({ id }) => id === host_id)?.name],
        skip_backup && '--skip-backup',
      ]}
      run={(body, key) => send('post', '/v1/orgs/{org_id}/sites/{site_id}/move', { org_id, site_id }, { body, key })}
    />
  );
}
