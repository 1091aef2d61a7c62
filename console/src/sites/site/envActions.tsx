import { send, useOrg, type Schema } from '../../api';
import { Action, lines } from '../../ui';
import { ENV, envPath, notInstalled, useSiteSettings, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { envLabel, type Env } from '../names';
import { useUpload } from '../upload';
import { optional } from '../values';

const SITE = '/v1/orgs/{org_id}/sites/{site_id}';

const LIFETIME = {
  label: 'Delete after (days)',
  type: 'number',
  required: true,
  min: 1,
  max: 365,
  initial: '7',
  path: '/expires_in_hours',
} as const;

export const SKIP_BACKUP = { label: 'Do not back up the current content first', type: 'checkbox' } as const;

export function domainField(settings: Schema<'SiteSettings'> | undefined) {
  if (!settings) return { label: 'Domain', required: false, hint: 'Optional if the org has a preview domain.' };
  const preview = settings.preview_domain;
  return {
    label: 'Domain',
    required: !preview,
    hint: preview
      ? `Optional. The default is a hostname below ${preview}.`
      : 'Required, because the org has no preview domain.',
  };
}

const sourceField = (envs: Env[], initial?: string) =>
  ({
    label: 'Copy from',
    type: 'select',
    options: envs.map(({ id, name }) => ({ value: id, label: name })),
    initial: envs.find(({ id }) => id === initial)?.id,
  }) as const;

const fromFlag = (envs: Env[], id: string) => ['--from', envs.find((env) => env.id === id)?.name];

export function CreateEnv({ production, envs }: { production: Env; envs: Env[] }) {
  const hasStaging = envs.some(({ kind }) => kind === 'staging');
  const { org_id, site_id, site_name } = production;
  return (
    <JobAction
      label="Create environment"
      description="Copies the files and the database, and rewrites the URLs."
      variant="primary"
      icon="plus"
      disabled={notInstalled(production)}
      fields={{
        name: { label: 'Name', required: true, initial: hasStaging ? '' : 'staging', codes: ['name_taken'] },
        kind: {
          label: 'Kind',
          type: 'select',
          initial: hasStaging ? 'clone' : 'staging',
          options: [
            { value: 'staging', label: 'Staging, which is permanent' },
            { value: 'clone', label: 'Clone, which expires' },
          ],
        },
        source_env_id: sourceField(envs),
        days: LIFETIME,
        domain: domainField(useSiteSettings().data),
      }}
      hide={({ kind }) => [kind !== 'clone' && 'days']}
      command={({ name, kind, source_env_id, days, domain }) => [
        'vt',
        'sites',
        'envs',
        'create',
        `${site_name}/${name || 'NAME'}`,
        ['--kind', kind],
        fromFlag(envs, source_env_id),
        kind === 'clone' && ['--expires', `${days}d`],
        domain && ['--domain', domain],
      ]}
      run={({ name, kind, source_env_id, days, domain }, key) => {
        const lifetime =
          kind === 'clone' ? ({ kind, expires_in_hours: Number(days) * 24 } as const) : ({ kind: 'staging' } as const);
        const body = { name, source_env_id, domain: optional(domain), ...lifetime };
        return send('post', `${SITE}/envs`, { org_id, site_id }, { body, key });
      }}
    />
  );
}

export function Refresh({ env, envs }: EnvProps & { envs: Env[] }) {
  const label = envLabel(env);
  return (
    <JobAction
      label="Refresh"
      title={`Refresh ${label}`}
      description="Replaces the files and the database with a new copy. Changes that were not promoted are discarded."
      small
      confirm={label}
      fields={{
        source_env_id: sourceField(
          envs.filter(({ id }) => id !== env.id),
          env.source_env_id,
        ),
      }}
      command={({ source_env_id }) => ['vt', 'sites', 'envs', 'refresh', label, fromFlag(envs, source_env_id)]}
      run={(body, key) => send('post', `${ENV}/refresh`, envPath(env), { body, key })}
    />
  );
}

export function Extend({ env }: EnvProps) {
  const org = useOrg();
  return (
    <Action
      label="Extend"
      title={`Change when ${envLabel(env)} is deleted`}
      small
      needs="developer"
      fields={{ days: { ...LIFETIME, hint: 'Counted from now.' } }}
      command={({ days }) => [
        'vt',
        'sites',
        'envs',
        'extend',
        envLabel(env),
        '--expires',
        `${days}d`,
        '--org',
        org.name,
      ]}
      run={({ days }, key) =>
        send('put', `${ENV}/expiry`, envPath(env), { body: { expires_in_hours: Number(days) * 24 }, key })
      }
    />
  );
}

export function Reset({ env, small }: EnvProps & { small?: boolean }) {
  return (
    <JobAction
      label="Reset"
      title={`Reset ${envLabel(env)}`}
      description="Verifies the host, the current release and its health, and makes the environment active. A failed creation is repeated."
      small={small}
      command={() => ['vt', 'sites', 'reset', envLabel(env)]}
      run={(_, key) => send('post', `${ENV}/reset`, envPath(env), { body: {}, key })}
    />
  );
}

/** Deletes a copy or, for production, the whole site. */
export function Delete({ env, small }: EnvProps & { small?: boolean }) {
  const label = envLabel(env);
  const wholeSite = env.kind === 'production';
  return (
    <JobAction
      label={wholeSite ? 'Delete site' : 'Delete'}
      title={`Delete ${label}`}
      description={`Deletes ${wholeSite ? 'the site and all its environments' : 'the environment'} after a final backup. Backups are retained until they expire.`}
      variant="danger"
      small={small}
      needs={wholeSite ? 'admin' : 'developer'}
      confirm={label}
      fields={{
        skip_backup: { label: 'Do not take a final backup', type: 'checkbox' },
        forget: {
          label: "Delete only vt's records",
          type: 'checkbox',
          hint: 'For a host that no longer exists. No backup is taken.',
        },
      }}
      command={({ skip_backup, forget }) => [
        wholeSite ? ['vt', 'sites', 'delete'] : ['vt', 'sites', 'envs', 'delete'],
        label,
        skip_backup && '--skip-backup',
        forget && '--forget',
      ]}
      run={(query, key) =>
        wholeSite
          ? send('delete', SITE, { org_id: env.org_id, site_id: env.site_id }, { query, key })
          : send('delete', ENV, envPath(env), { query, key })
      }
    />
  );
}

export function Import({ env }: EnvProps) {
  const label = envLabel(env);
  const files = useUpload('Archives and SQL dump', { multiple: true });
  return (
    <JobAction
      label="Import"
      title={`Import into ${label}`}
      description="Replaces the files and the database with those of another site or multisite network, and rewrites its URLs. Accepts zip, tar and .wpress archives; add wp-config.php if they lack it."
      disabled={notInstalled(env)}
      confirm={label}
      fields={{
        old_urls: {
          label: 'Further URLs to rewrite',
          type: 'textarea',
          rows: 2,
          hint: 'One per line. The URL in the dump is always rewritten.',
        },
        skip_backup: SKIP_BACKUP,
      }}
      preview={() => files.input}
      command={({ old_urls, skip_backup }) => [
        'vt',
        'sites',
        'import',
        label,
        files.names,
        lines(old_urls).map((url) => ['--old-url', url]),
        skip_backup && '--skip-backup',
      ]}
      run={async ({ old_urls, skip_backup }, key) => {
        const body = { upload_ids: await files.upload(), old_urls: lines(old_urls), skip_backup, confirm: label };
        return send('post', `${ENV}/import`, envPath(env), { body, key });
      }}
    />
  );
}
