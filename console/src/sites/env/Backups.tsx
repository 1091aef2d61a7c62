import { useQuery } from '@tanstack/preact-query';
import { Link } from 'wouter-preact';
import { apiUrl, send, useGet, useList, useOrg, type Query, type Schema } from '../../api';
import {
  Action,
  Empty,
  formatBytes,
  humanize,
  KeyValues,
  Loaded,
  Notice,
  plural,
  Section,
  Select,
  Status,
  Table,
  Time,
  useSearchParam,
} from '../../ui';
import { ENV, envPath, notInstalled, type EnvProps } from '../context';
import { JobAction } from '../jobs/JobAction';
import { envLabel, jobHref } from '../names';
import { Download, List } from '../parts';
import { Import, SKIP_BACKUP } from '../site/envActions';
import { oneOf, optionalNumber } from '../values';

type Backup = Schema<'SiteBackup'>;
type Scope = Backup['scope'];

const MAX_BACKUPS = 1000;
const FREQUENCIES = ['off', 'hourly', 'daily', 'weekly'] as const;
const INTERVALS: Record<string, string> = { off: 'off', hourly: '1h', daily: '1d', weekly: '7d' };
const SCOPES = ['full', 'db', 'files'] as const;
const SCOPE_LABELS = { full: 'Database and files', db: 'Database', files: 'Files' };

const scopeField = (initial: Scope, scopes: readonly Scope[] = SCOPES) =>
  ({
    label: 'Scope',
    type: 'select',
    initial,
    options: scopes.map((value) => ({ value, label: SCOPE_LABELS[value] })),
  }) as const;

export function Backups({ env }: EnvProps) {
  const org = useOrg();
  const [of, setOf] = useSearchParam('of');
  const filter: Query = of === 'org' ? {} : of === 'site' ? { site_id: env.site_id } : { site_env_id: env.id };
  const backups = useList(
    '/v1/orgs/{org_id}/site-backups',
    { org_id: env.org_id },
    { query: { ...filter, order: 'desc' }, max: MAX_BACKUPS },
  );
  const actions = (
    <>
      <Select
        label="Show the backups of"
        value={of}
        onChange={setOf}
        options={[
          { value: '', label: 'This environment' },
          { value: 'site', label: 'This site' },
          { value: 'org', label: 'All sites, including deleted ones' },
        ]}
      />
      <Import env={env} />
      {env.current_release_id && <Download url={apiUrl(`${ENV}/database`, envPath(env))}>Export database</Download>}
      <JobAction
        label="Back up"
        title={`Back up ${envLabel(env)}`}
        variant="primary"
        stay
        disabled={notInstalled(env)}
        fields={{ scope: scopeField('full') }}
        command={({ scope }) => ['vt', 'sites', 'backups', 'create', envLabel(env), '--scope', scope]}
        run={({ scope }, key) =>
          send('post', `${ENV}/backups`, envPath(env), { body: { scope: oneOf(SCOPES, scope) }, key })
        }
      />
    </>
  );
  return (
    <>
      <Section title="Backups" actions={actions}>
        <Table
          label="Backups"
          rows={backups}
          rowKey={(backup) => backup.id}
          columns={[
            {
              header: 'Taken',
              cell: (backup) => (
                <Link href={jobHref(org, backup.job_id)}>
                  <Time value={backup.taken_at ?? backup.created_at} absolute />
                </Link>
              ),
            },
            of !== '' && { header: 'Environment', cell: (backup) => backup.target, sort: (backup) => backup.target },
            {
              header: 'Status',
              cell: ({ status, error }) => (
                <div>
                  <Status
                    value={status}
                    tone={status === 'expired' ? 'neutral' : status === 'running' ? 'info' : undefined}
                  />
                  {error && <p class="muted site-text">{error}</p>}
                </div>
              ),
            },
            { header: 'Scope', cell: (backup) => SCOPE_LABELS[backup.scope] },
            { header: 'Reason', cell: (backup) => humanize(backup.reason) },
            { header: 'Size', cell: ({ size_bytes }) => size_bytes && formatBytes(size_bytes), align: 'right' },
            { header: 'Expires', cell: (backup) => <Time value={backup.retain_until} /> },
            {
              header: '',
              cell: (backup) =>
                backup.status === 'completed' && (
                  <>
                    <Download
                      small
                      url={apiUrl('/v1/orgs/{org_id}/site-backups/{site_backup_id}/archive', {
                        org_id: env.org_id,
                        site_backup_id: backup.id,
                      })}
                    >
                      Download
                    </Download>
                    <Restore env={env} backup={backup} />
                  </>
                ),
            },
          ]}
          empty={<Empty icon="disk" title="No backups" />}
        />
      </Section>
      <Schedule env={env} />
    </>
  );
}

function Restore({ env, backup }: EnvProps & { backup: Backup }) {
  const label = envLabel(env);
  return (
    <JobAction
      label="Restore"
      title={`Restore into ${label}`}
      small
      disabled={notInstalled(env)}
      confirm={label}
      fields={{
        scope: scopeField(backup.scope, backup.scope === 'full' ? SCOPES : [backup.scope]),
        skip_backup: SKIP_BACKUP,
      }}
      preview={({ scope }) => <Discarded env={env} body={{ backup_id: backup.id, scope: oneOf(SCOPES, scope) }} />}
      command={({ scope, skip_backup }) => [
        'vt',
        'sites',
        'backups',
        'restore',
        backup.id,
        ['--to', label, '--scope', scope],
        skip_backup && '--skip-backup',
      ]}
      run={({ scope, skip_backup }, key) => {
        const body = { backup_id: backup.id, scope: oneOf(SCOPES, scope), skip_backup, confirm: label };
        return send('post', `${ENV}/restore`, envPath(env), { body, key });
      }}
    />
  );
}

function Discarded({ env, body }: EnvProps & { body: { backup_id: string; scope?: Scope } }) {
  const preview = useQuery({
    queryKey: [`${ENV}/restore-preview`, { ...envPath(env), ...body }],
    queryFn: () => send('post', `${ENV}/restore-preview`, envPath(env), { body }),
    gcTime: 0,
  });
  return (
    <Loaded query={preview}>
      {({ target, origin, same_environment, taken_at, discards, count_error }) => (
        <Notice tone="warn">
          <p>
            {same_environment
              ? `Changes to ${target} in this scope are discarded if they were made after `
              : `All content of ${target} in this scope is replaced with that of ${origin} as of `}
            <Time value={taken_at} absolute />.
          </p>
          {discards.length > 0 && <List items={discards.map(({ what, count }) => `${humanize(what)}: ${count}`)} />}
          {same_environment && (
            <p class="muted">
              {count_error
                ? `The changes could not be counted: ${count_error}`
                : `${discards.length === 0 ? 'No changes were found. ' : ''}Tables of plugins are not counted.`}
            </p>
          )}
        </Notice>
      )}
    </Loaded>
  );
}

function Schedule({ env }: EnvProps) {
  const org = useOrg();
  return (
    <Loaded query={useGet(`${ENV}/backup-schedule`, envPath(env))}>
      {(schedule) => {
        const { frequency, hour_utc } = schedule;
        const at = `at ${String(hour_utc).padStart(2, '0')}:00 UTC`;
        const actions = (
          <>
            <JobAction
              label="Delete expired"
              title="Delete expired backups"
              description="Deletes the site's backups that are past their retention date. This also happens automatically."
              stay
              danger
              command={() => ['vt', 'sites', 'backups', 'cleanup', envLabel(env)]}
              run={(_, key) => send('post', `${ENV}/backup-cleanup`, envPath(env), { key })}
            />
            <Action
              label="Edit schedule"
              submitLabel="Save"
              needs="developer"
              fields={{
                frequency: {
                  label: 'Frequency',
                  type: 'select',
                  initial: frequency,
                  options: FREQUENCIES.map((value) => ({ value, label: humanize(value) })),
                },
                hour_utc: {
                  label: 'Hour (UTC)',
                  type: 'number',
                  required: true,
                  min: 0,
                  max: 23,
                  initial: String(hour_utc),
                },
                scope: scopeField(schedule.scope),
                retention_days: {
                  label: 'Retention in days',
                  type: 'number',
                  initial: String(schedule.retention_days ?? ''),
                  placeholder: "The org's setting",
                  hint: 'Applies to later backups.',
                },
              }}
              hide={(values) => [['off', 'hourly'].includes(values.frequency) && 'hour_utc']}
              command={(values) => [
                'vt',
                'sites',
                'backups',
                'policy',
                envLabel(env),
                ['--every', INTERVALS[values.frequency], '--hour', values.hour_utc, '--scope', values.scope],
                ['--keep-for', values.retention_days ? `${values.retention_days}d` : 'default'],
                ['--org', org.name],
              ]}
              run={(values, key) => {
                const body = {
                  frequency: oneOf(FREQUENCIES, values.frequency),
                  hour_utc: optionalNumber(values.hour_utc),
                  scope: oneOf(SCOPES, values.scope),
                  retention_days: optionalNumber(values.retention_days) ?? null,
                };
                return send('patch', `${ENV}/backup-schedule`, envPath(env), { body, key });
              }}
            />
          </>
        );
        return (
          <Section title="Schedule and retention" actions={actions}>
            {schedule.stored_on_server && (
              <Notice tone="warn">
                {
                  "The cluster has no backup store, so backups are stored in a server's data directory and are lost with it."
                }
              </Notice>
            )}
            <KeyValues
              items={{
                Frequency: { off: 'Off', hourly: 'Hourly', daily: `Daily ${at}`, weekly: `Sundays ${at}` }[frequency],
                Scope: SCOPE_LABELS[schedule.scope],
                'Next backup': <Time value={schedule.next_backup_at} />,
                Retention: `${plural(schedule.effective_retention_days, 'day')}. The newest full backup is retained beyond that.`,
              }}
            />
          </Section>
        );
      }}
    </Loaded>
  );
}
