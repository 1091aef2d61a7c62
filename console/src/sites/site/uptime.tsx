import { send, useGet, useOrg, type Schema } from '../../api';
import { Action, capitalize, Empty, Section, Status, Table, Time, type Tone } from '../../ui';
import { ENV, envPath, type EnvProps } from '../context';

type Uptime = Schema<'SiteUptime'>;

/** A result can become too old without an event. */
const POLL_MS = 15_000;
const TONES: Record<Uptime['status'], Tone> = { up: 'good', down: 'bad', unknown: 'warn', off: 'neutral' };

function useUptime({ env }: EnvProps) {
  const { data } = useGet('/v1/orgs/{org_id}/site-uptime', { org_id: env.org_id }, { poll: POLL_MS });
  return data?.items.find(({ site_env_id }) => site_env_id === env.id);
}

export function UptimeStatus({ env }: EnvProps) {
  const uptime = useUptime({ env });
  return uptime ? <Status value={uptime.status} tone={TONES[uptime.status]} /> : null;
}

export function UptimeSection({ env }: EnvProps) {
  const org = useOrg();
  const uptime = useUptime({ env });
  const { data, error } = useGet(
    '/v1/orgs/{org_id}/site-outages',
    { org_id: env.org_id },
    { query: { site_name: env.site_name } },
  );
  const off = uptime?.status === 'off';
  const toggle = (
    <Action
      label={off ? 'Turn on uptime check' : 'Turn off uptime check'}
      needs="developer"
      command={() => ['vt', 'sites', 'uptime', off ? 'enable' : 'disable', env.site_name, '--org', org.name]}
      run={(_, key) => send('patch', `${ENV}/uptime`, envPath(env), { body: { enabled: off }, key })}
    />
  );
  return (
    <Section title="Uptime" actions={toggle}>
      <p class="row">
        <UptimeStatus env={env} />
        {uptime?.detail && <span>{capitalize(uptime.detail)}</span>}
        {uptime?.checked_at && (
          <span class="muted">
            checked <Time value={uptime.checked_at} />
          </span>
        )}
      </p>
      <Table
        label="Outages"
        rows={{ data: data?.items, error }}
        rowKey={(outage) => outage.started_at}
        columns={[
          { header: 'Down since', cell: (outage) => <Time value={outage.started_at} /> },
          { header: 'Ended', cell: (outage) => (outage.ended_at ? <Time value={outage.ended_at} /> : 'Not yet') },
          { header: 'Cause', cell: (outage) => capitalize(outage.cause) },
        ]}
        empty={<Empty icon="check" title="No outages were recorded" />}
      />
    </Section>
  );
}
