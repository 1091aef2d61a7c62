import { navigate } from 'wouter-preact/use-browser-location';
import { envFlags, orgHref, send, useList, useOrg, type EnvContext, type Schema } from '../api';
import { Action } from '../ui';
import type { DatabaseProps } from './parts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;
export const DATABASE = '/v1/orgs/{org_id}/databases/{database_id}';
const NAME = { label: 'Name', required: true, codes: ['name_taken'] } as const;
const MEMORY = { label: 'Memory in MiB', type: 'number', required: true, min: 256, path: '/memory_bytes' } as const;
const DISK = { label: 'Disk in GiB', type: 'number', required: true, min: 1, path: '/disk_bytes' } as const;

export function useTarget({ id, name, status }: Schema<'Database'>) {
  const org = useOrg();
  return {
    path: { org_id: org.org_id, database_id: id },
    words: [status === 'deleted' ? id : name, '--org', org.name],
  };
}

function useOpen() {
  const org = useOrg();
  return ({ resource }: { resource: Schema<'Database'> | null }) => {
    if (resource) navigate(orgHref(org, `/databases/${resource.id}`));
  };
}

function sizes(memory: string, disk: string) {
  return { memory_bytes: Number(memory) * MIB, disk_bytes: Number(disk) * GIB };
}

export function Create() {
  const { org_id, name: org } = useOrg();
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id }).data ?? [];
  return (
    <Action
      label="Create database"
      variant="primary"
      icon="plus"
      needs="developer"
      disabled={projects.length === 0 && 'Create a project first'}
      fields={{
        name: NAME,
        project_id: {
          label: 'Project',
          type: 'select',
          options: projects.map(({ id, name }) => ({ value: id, label: name })),
        },
        memory: { ...MEMORY, initial: '1024' },
        disk: { ...DISK, initial: '10' },
        image: {
          label: 'Image',
          mono: true,
          hint: "PostgreSQL 15 or newer. Empty for the cluster's default.",
          codes: ['image_not_found'],
        },
        standby: { label: 'Run a standby on another node, with automatic failover', type: 'checkbox' },
      }}
      command={({ name, project_id, memory, disk, image, standby }) => [
        ['vt', 'postgres', 'create', name || 'NAME', '--memory', `${memory}Mi`, '--disk', `${disk}Gi`],
        [
          image !== '' && ['--image', image],
          standby && '--standby',
          '--org',
          org,
          '--project',
          projects.find(({ id }) => id === project_id)?.name ?? 'PROJECT',
        ],
      ]}
      run={({ name, project_id, memory, disk, image, standby }, key) => {
        const body = { name, project_id, standby, ...sizes(memory, disk), ...(image && { image }) };
        return send('post', '/v1/orgs/{org_id}/databases', { org_id }, { body, key });
      }}
      onDone={useOpen()}
    />
  );
}

export function Resize({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  const min = Math.ceil(database.disk_bytes / GIB);
  return (
    <Action
      label="Resize"
      needs="developer"
      description="A change of memory closes all connections. The disk grows while in use if its node supports that, and cannot shrink."
      fields={{
        memory: { ...MEMORY, initial: String(database.memory_bytes / MIB) },
        disk: { ...DISK, min, initial: String(min) },
      }}
      command={({ memory, disk }) => [
        'vt',
        'postgres',
        'resize',
        words,
        '--memory',
        `${memory}Mi`,
        '--disk',
        `${disk}Gi`,
      ]}
      run={({ memory, disk }, key) => send('post', `${DATABASE}/resize`, path, { body: sizes(memory, disk), key })}
    />
  );
}

export function Upgrade({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Upgrade"
      needs="developer"
      description="Installs the image that this reference points to now, which closes all connections."
      fields={{
        image: {
          label: 'Image',
          required: true,
          mono: true,
          initial: database.image,
          codes: ['image_not_found', 'image_unsupported'],
        },
        name: {
          label: 'New database',
          hint: 'Only for a newer major version or a locale conversion. Clients are refused until the data is copied to it, and are then attached to it.',
          codes: ['name_taken'],
        },
      }}
      command={({ image, name }) => [
        'vt',
        'postgres',
        'upgrade',
        words,
        '--image',
        image,
        name !== '' && ['--as', name],
      ]}
      run={({ image, name }, key) =>
        send('post', `${DATABASE}/upgrade`, path, { body: { image, ...(name && { name }) }, key })
      }
      onDone={useOpen()}
    />
  );
}

export function Import({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Import"
      needs="developer"
      description="Copies another PostgreSQL database into this one, which must be empty. Later changes to the source are not copied."
      fields={{
        url: {
          label: 'URL of the source',
          type: 'password',
          required: true,
          hint: 'postgres://USER:PASSWORD@HOST:PORT/DATABASE',
          codes: ['invalid_argument'],
        },
      }}
      command={() => ['vt', 'postgres', 'import', words]}
      run={(body, key) => send('post', `${DATABASE}/import`, path, { body, key })}
    />
  );
}

export function Delete({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Delete"
      title={`Delete ${database.name}`}
      variant="danger"
      needs="developer"
      confirm={database.name}
      disabled={database.attachments.length > 0 && 'Detach all environments first'}
      description={
        database.backup.restorable_since ? 'Its backups remain for the retention period.' : 'It has no backup.'
      }
      command={() => ['vt', 'postgres', 'delete', words]}
      run={(_, key) => send('delete', DATABASE, path, { key })}
    />
  );
}

export function Restore({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id: path.org_id }).data ?? [];
  const others = projects.filter(({ id }) => id !== database.project_id);
  const lostProject = database.status === 'deleted' && others.length === projects.length;
  const points = [
    { value: 'latest', label: 'The latest backed-up state' },
    { value: 'time', label: 'A point in time' },
    { value: 'deploy', label: 'Just before a deploy' },
    { value: 'current', label: 'The current data (fork)' },
  ];
  return (
    <Action
      label="Restore or fork"
      needs="developer"
      description="Creates a new database. This one stays as it is."
      fields={{
        name: { ...NAME, label: 'Name of the new database' },
        project_id: {
          label: 'Project',
          type: 'select',
          options: [
            ...(lostProject ? [] : [{ value: '', label: 'The same project' }]),
            ...others.map(({ id, name }) => ({ value: id, label: name })),
          ],
        },
        point: { label: 'State to restore', type: 'select', options: points, codes: ['backup_not_usable'] },
        at: {
          label: 'Time or deploy ID',
          mono: true,
          placeholder: '2030-01-02T15:04:05Z',
          hint: 'Only for a point in time or a deploy.',
          path: ['/time', '/before_deploy_id'],
        },
        scrub_sql: { label: 'SQL to run before any client can connect', type: 'textarea', mono: true },
      }}
      command={({ name, project_id, point, at, scrub_sql }) => [
        ['vt', 'postgres', point === 'current' ? 'fork' : 'restore', words, '--as', name || 'NAME'],
        [point === 'time' && ['--to', at || 'TIME'], point === 'deploy' && ['--before-deploy', at || 'DEPLOY']],
        project_id !== '' && ['--project', project_id],
        scrub_sql !== '' && ['--scrub', 'scrub.sql'],
      ]}
      run={({ name, project_id, point, at, scrub_sql }, key) => {
        if (at && point !== 'time' && point !== 'deploy')
          return Promise.reject(new Error('Choose a point in time or a deploy, or clear the field for it.'));
        const body = {
          name,
          current: point === 'current',
          ...(point === 'time' && { time: at }),
          ...(point === 'deploy' && { before_deploy_id: at }),
          ...(project_id && { project_id }),
          ...(scrub_sql && { scrub_sql }),
        };
        return send('post', `${DATABASE}/restore`, path, { body, key });
      }}
      onDone={useOpen()}
    />
  );
}

export function Drill({ database }: DatabaseProps) {
  const { path, words } = useTarget(database);
  return (
    <Action
      label="Run a drill"
      needs="developer"
      description="Restores the backups to a temporary database of the same size, reads every row, and deletes it."
      command={() => ['vt', 'postgres', 'drill', words]}
      run={(_, key) => send('post', `${DATABASE}/drill`, path, { key })}
    />
  );
}

export function Attach({ database, environments }: DatabaseProps & { environments: EnvContext[] }) {
  const { path } = useTarget(database);
  const others = environments.filter(({ app }) => app.name !== database.server_app);
  return (
    <Action
      label="Attach"
      needs="developer"
      disabled={others.length === 0 && 'Create an app first'}
      description="The environment gets its own role, network access and a secret with the URL. Processes that receive the secret restart."
      fields={{
        env_id: {
          label: 'Environment',
          type: 'select',
          options: others.map(({ app, env }) => ({ value: env.id, label: `${app.name} / ${env.name}` })),
        },
        variable: { label: 'Secret', required: true, mono: true, initial: 'DATABASE_URL' },
        replace: { label: 'Overwrite that secret, and detach the database that it names', type: 'checkbox' },
      }}
      command={({ env_id, variable, replace }) => [
        ['vt', 'postgres', 'attach', database.name, '--as', variable, replace && '--replace'],
        others.filter(({ env }) => env.id === env_id).map(envFlags),
      ]}
      run={({ env_id, ...body }, key) =>
        send('put', `${DATABASE}/attachments/{env_id}`, { ...path, env_id }, { body, key })
      }
    />
  );
}

export function Detach({ database, context }: DatabaseProps & { context: EnvContext }) {
  const { path } = useTarget(database);
  return (
    <Action
      label="Detach"
      small
      needs="developer"
      confirm={database.name}
      description={`${context.app.name} / ${context.env.name} loses its connections and its secret. Processes that received the secret restart.`}
      command={() => ['vt', 'postgres', 'detach', database.name, envFlags(context)]}
      run={(_, key) => send('delete', `${DATABASE}/attachments/{env_id}`, { ...path, env_id: context.env.id }, { key })}
    />
  );
}
