import { Link } from 'wouter-preact';
import { envHref, send, useEnvironments, useList, type EnvContext, type Schema } from '../../api';
import { Action, formatBytes, formatDuration, KeyValues, Section, type Words } from '../../ui';
import type { EnvProps } from '../context';
import { PasswordAction } from '../network/accessActions';

const PATH = '/v1/orgs/{org_id}/apps/{app_id}/preview-policy';
const MIB = 1 << 20;

export function appPath({ org, app }: EnvContext) {
  return { org_id: org.org_id, app_id: app.id };
}

export function appFlags({ org, project, app }: EnvContext): Words {
  return ['--org', org.name, '--project', project.name, '--app', app.name];
}

function useDatabases({ org }: EnvContext) {
  return useList('/v1/orgs/{org_id}/databases', { org_id: org.org_id }).data ?? [];
}

export function Policy({ context, policy }: EnvProps & { policy: Schema<'PreviewPolicy'> }) {
  const { settings } = policy;
  const fork = settings.database;
  const source = useDatabases(context).find(({ id }) => id === fork?.source_id);
  const template = useEnvironments(context.org).data?.find(({ env }) => env.id === policy.env_id);
  return (
    <Section
      title="Policy"
      description="Each preview adopts a change at its next update."
      actions={
        <>
          <EditPolicy context={context} settings={settings} />
          <PasswordAction
            subject="new and updated previews"
            isSet={Boolean(settings.password_sha256)}
            needs="admin"
            command={(flag) => ['vt', 'preview', 'enable', flag, appFlags(context)]}
            save={(password_sha256, key) => send('patch', PATH, appPath(context), { body: { password_sha256 }, key })}
          />
          <Action
            small
            label="Disable previews"
            description="All previews of the app are deleted."
            needs="admin"
            confirm={context.app.name}
            command={() => ['vt', 'preview', 'disable', appFlags(context)]}
            run={(_, key) => send('delete', PATH, appPath(context), { key })}
          />
        </>
      }
    >
      <KeyValues
        items={{
          Lifetime: formatDuration(settings.lifetime_seconds),
          'Maximum previews': settings.max_previews,
          'Maximum memory': formatBytes(settings.max_memory_bytes),
          'Maximum volumes': formatBytes(settings.max_volume_bytes),
          'Sleep after': settings.sleep_after_seconds ? formatDuration(settings.sleep_after_seconds) : 'Never',
          Database: fork ? `${fork.scrubbed ? 'Scrubbed fork' : 'Fork'} of ${source?.name ?? fork.source_id}` : 'None',
          'Secrets and egress': template && (
            <Link href={envHref(template, '/secrets')}>Copied from {template.env.name}</Link>
          ),
        }}
      />
    </Section>
  );
}

/** An empty field leaves its setting unchanged, or at the server's default. */
function amountField(label: string, path: string, current: number | undefined, unit: number, placeholder: string) {
  return {
    label,
    path,
    type: 'number',
    placeholder: current === undefined ? placeholder : String(+(current / unit).toFixed(2)),
  } as const;
}

const amount = (text: string, unit: number) => (text ? Number(text) * unit : undefined);
const flag = (name: string, text: string, unit = '') => (text ? [name, text + unit] : []);

export function EditPolicy({ context, settings }: EnvProps & { settings?: Schema<'PreviewSettings'> }) {
  const databases = useDatabases(context).filter(
    ({ id, backup }) => backup.store ?? id === settings?.database?.source_id,
  );
  return (
    <Action
      wide
      small={settings !== undefined}
      label={settings ? 'Edit policy' : 'Enable previews'}
      submitLabel="Save"
      needs="admin"
      description="Anyone who can deploy a preview can read its secrets and its database."
      fields={{
        hours: amountField('Lifetime in hours', '/lifetime_seconds', settings?.lifetime_seconds, 3600, '72'),
        count: amountField('Maximum previews', '/max_previews', settings?.max_previews, 1, '10'),
        memory: amountField('Maximum memory in MiB', '/max_memory_bytes', settings?.max_memory_bytes, MIB, '1024'),
        volumes: amountField('Maximum volumes in MiB', '/max_volume_bytes', settings?.max_volume_bytes, MIB, '10240'),
        idle: amountField(
          'Idle minutes before sleep, or 0',
          '/sleep_after_seconds',
          settings?.sleep_after_seconds,
          60,
          '5',
        ),
        database_id: {
          label: 'Database to fork',
          type: 'select',
          hint: 'Only a database with backups can be forked.',
          initial: settings?.database?.source_id,
          options: [{ value: '', label: 'None' }, ...databases.map(({ id, name }) => ({ value: id, label: name }))],
        },
        scrub_sql: {
          label: 'Scrub script',
          type: 'textarea',
          mono: true,
          codes: ['protected_env'],
          hint: settings?.database?.scrubbed
            ? 'Leave it empty to retain the script of this database.'
            : 'SQL that removes personal data from each fork.',
        },
      }}
      command={({ hours, count, memory, volumes, idle, database_id, scrub_sql }) => [
        ['vt', 'preview', 'enable'],
        flag('--lifetime', hours, 'h'),
        flag('--max-previews', count),
        flag('--max-memory', memory, 'Mi'),
        flag('--max-volumes', volumes, 'Mi'),
        flag('--sleep-after', idle, 'm'),
        database_id ? ['--database', database_id] : '--no-database',
        flag('--scrub', scrub_sql && 'scrub.sql'),
        appFlags(context),
      ]}
      run={({ hours, count, memory, volumes, idle, database_id, scrub_sql }, key) =>
        send('patch', PATH, appPath(context), {
          key,
          body: {
            lifetime_seconds: amount(hours, 3600),
            max_previews: amount(count, 1),
            max_memory_bytes: amount(memory, MIB),
            max_volume_bytes: amount(volumes, MIB),
            sleep_after_seconds: amount(idle, 60),
            database_id,
            scrub_sql: scrub_sql || undefined,
          },
        })
      }
    />
  );
}
