import type { ComponentChildren } from 'preact';
import { hasOnlyParts, send, useGet, useOrg, type Schema } from '../../api';
import { capitalize, KeyValues, lines, Notice, Section, type Field, type Fields, type Words } from '../../ui';
import { ENV, envPath, notInstalled, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { envLabel, type Env } from '../names';
import { changed } from '../values';
import { Rules } from './Rules';

type Current = Schema<'SiteEnvSettings'>;
type Change = Partial<Omit<Current, 'php_version'>> & { php_version?: string | null };

/** The label and the flag of each setting. */
const CACHES = {
  page_cache: ['Page cache', '--page-cache'],
  object_cache: ['Object cache (Redis)', '--object-cache'],
} as const;
const LIMITS = {
  php_memory_mb: ['Memory (MB)', '--php-memory'],
  php_upload_mb: ['Upload size (MB)', '--php-upload'],
  php_max_execution_seconds: ['Execution time (s)', '--php-max-execution'],
  php_workers: ['Workers', '--php-workers'],
} as const;
const FEATURES = {
  basic_auth: ['Ask visitors for a password', '--basic-auth'],
  mail: ['Outgoing mail', '--mail'],
  cron: ['Server cron', '--cron'],
  outbound_http: ['Outbound HTTP', '--outbound-http'],
} as const;

type Scalar = keyof (typeof CACHES & typeof LIMITS & typeof FEATURES);

const configure = (env: Env, wanted: Change, key: string) =>
  send('patch', `${ENV}/settings`, envPath(env), {
    body: changed({ persistent_dirs: [], ...env.settings }, wanted),
    key,
  });

export function Settings({ env }: EnvProps) {
  const purge = (
    <JobAction
      label="Purge caches"
      description="Empties the page cache and the object cache of this environment."
      stay
      disabled={notInstalled(env)}
      command={() => ['vt', 'sites', 'cache', 'purge', envLabel(env)]}
      run={(_, key) => send('post', `${ENV}/cache/purge`, envPath(env), { key })}
    />
  );
  return (
    <>
      {env.settings_pending && <Notice tone="warn">These settings have not been applied to the host yet.</Notice>}
      <div class="columns">
        <Group env={env} title="Caches" settings={CACHES}>
          {purge}
        </Group>
        <Deploys env={env} />
        <Group env={env} title="PHP limits" settings={LIMITS} />
        <Group env={env} title="Features" settings={FEATURES} />
        <PhpVersion env={env} />
      </div>
      <Rules env={env} />
    </>
  );
}

interface GroupProps extends EnvProps {
  title: string;
  settings: Partial<Record<Scalar, readonly [string, string]>>;
  /** Further actions. */
  children?: ComponentChildren;
}

/** Switches and numbers, with a dialog that changes them. */
function Group({ env, title, settings, children }: GroupProps) {
  const entries = Object.entries(settings).map(([name, [label, flag]]) => ({
    name,
    label,
    flag,
    value: env.settings[name as Scalar],
  }));
  const text = (value: unknown) => (typeof value === 'boolean' ? (value ? 'on' : 'off') : String(value));
  const fields: Fields = Object.fromEntries(
    entries.map(({ name, label, value }): [string, Field] => [
      name,
      typeof value === 'boolean'
        ? { label, type: 'checkbox', initial: value }
        : { label, type: 'number', required: true, initial: String(value) },
    ]),
  );
  const edit = (
    <JobAction
      label="Edit"
      title={title}
      submitLabel="Save"
      stay
      fields={fields}
      command={(values) => [
        'vt',
        'sites',
        'configure',
        envLabel(env),
        entries.map(({ name, flag }): Words => [flag, text(values[name])]),
      ]}
      run={(values, key) => {
        const wanted = entries.map(
          ({ name, value }) => [name, typeof value === 'number' ? Number(values[name]) : values[name]] as const,
        );
        return configure(env, Object.fromEntries(wanted), key);
      }}
    />
  );
  return (
    <Section title={title} actions={[children, edit]}>
      <KeyValues items={Object.fromEntries(entries.map(({ label, value }) => [label, capitalize(text(value))]))} />
    </Section>
  );
}

function PhpVersion({ env }: EnvProps) {
  const host = useGet(
    '/v1/orgs/{org_id}/site-hosts/{site_host_id}',
    { org_id: env.org_id, site_host_id: env.host_id },
    { enabled: !hasOnlyParts(useOrg()) },
  );
  const php = host.data?.php;
  const chosen = env.settings.php_version;
  const ofHost = php ? `${php.default_version} (the host's default)` : "The host's default";
  const edit = (
    <JobAction
      label="Change version"
      title="PHP version"
      description="The host installs the version if it is missing. Visitors get it only if the site passes its health check on it."
      submitLabel="Save"
      stay
      disabled={notInstalled(env)}
      fields={{
        php_version: {
          label: 'Version',
          type: 'select',
          options: [{ value: 'default', label: ofHost }, ...(php?.offered ?? (chosen ? [chosen] : []))],
          initial: chosen ?? 'default',
        },
      }}
      command={({ php_version }) => ['vt', 'sites', 'configure', envLabel(env), '--php-version', php_version]}
      run={({ php_version }, key) =>
        configure(env, { php_version: php_version === 'default' ? null : php_version }, key)
      }
    />
  );
  return (
    <Section title="PHP version" actions={edit}>
      <KeyValues items={{ Version: chosen ?? ofHost, 'Offered by the host': php?.offered.join(', ') }} />
    </Section>
  );
}

function Deploys({ env }: EnvProps) {
  const { file_modifications, health_paths, persistent_dirs = [] } = env.settings;
  const edit = (
    <JobAction
      label="Edit"
      title="Code and health checks"
      submitLabel="Save"
      stay
      fields={{
        open: {
          label: 'WordPress may install and edit plugins and themes',
          type: 'checkbox',
          initial: file_modifications === 'open',
        },
        health_paths: {
          label: 'Health check paths',
          type: 'textarea',
          rows: 3,
          initial: health_paths.join('\n'),
          hint: "One per line, such as /checkout/. They are requested in addition to vt's own checks.",
        },
        persistent_dirs: {
          label: 'Persistent directories',
          type: 'textarea',
          rows: 3,
          initial: persistent_dirs.join('\n'),
          hint: 'One per line, such as wp-content/invoices. All releases share them, like the uploads.',
        },
      }}
      command={(values) => [
        'vt',
        'sites',
        'configure',
        envLabel(env),
        ['--file-modifications', values.open ? 'open' : 'locked'],
        lines(values.health_paths).map((path) => ['--health-path', path]),
        lines(values.persistent_dirs).map((path) => ['--persistent-dir', path]),
      ]}
      run={(values, key) =>
        configure(
          env,
          {
            file_modifications: values.open ? 'open' : 'locked',
            health_paths: lines(values.health_paths),
            persistent_dirs: lines(values.persistent_dirs),
          },
          key,
        )
      }
    />
  );
  return (
    <Section title="Code and health checks" actions={edit}>
      <KeyValues
        items={{
          'File modifications': capitalize(file_modifications),
          'Health check paths': health_paths.join(', '),
          'Persistent directories': persistent_dirs.join(', '),
        }}
      />
    </Section>
  );
}
