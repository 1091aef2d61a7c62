import { useList, useOrg, type Schema } from '../api';
import { Copyable, Empty, Page, Section, Status, Table, Time } from '../ui';
import { CLUSTER, orgAudience, type Audience } from './audience';
import { Channels, CreateChannel } from './Channels';
import { Deliveries } from './Deliveries';

type Alert = Schema<'Alert'>;

const MAX_RESOLVED = 50;

export function OrgAlerts() {
  return (
    <Alerts
      title="Alerts"
      description="Lasting problems of this org's apps, certificates, volumes and sites."
      audience={orgAudience(useOrg())}
    />
  );
}

export function ClusterAlerts() {
  return (
    <Alerts
      title="Cluster alerts"
      description="Lasting problems of servers, nodes, edges, pools and VMs. Each org has its own alerts and channels."
      audience={CLUSTER}
    />
  );
}

function Alerts({ title, description, audience }: { title: string; description: string; audience: Audience }) {
  const template = `${audience.base}/alerts` as const;
  const open = useList(template, audience.path, { query: { state: 'open', order: 'desc' } });
  const resolved = useList(template, audience.path, { query: { state: 'resolved', order: 'desc' }, max: MAX_RESOLVED });
  const severity = {
    header: 'Severity',
    cell: ({ severity }: Alert) => <Status value={severity} tone={severity === 'error' ? 'bad' : 'warn'} />,
  };
  const opened = { header: 'Opened', cell: ({ created_at }: Alert) => <Time value={created_at} /> };
  return (
    <Page title={title} description={description} actions={<CreateChannel audience={audience} />}>
      <Section title="Open alerts">
        <Table
          label="Open alerts"
          rows={open}
          rowKey={({ id }) => id}
          search={({ problems }) => problems.map(({ summary }) => summary).join(' ')}
          columns={[severity, { header: 'Problems', cell: (alert) => <Problems alert={alert} /> }, opened]}
          empty={
            <Empty icon="check" title="No open alerts">
              A problem becomes an alert once it has lasted 20 seconds.
            </Empty>
          }
        />
      </Section>
      <Channels audience={audience} />
      <Deliveries audience={audience} />
      <Section title="Recently resolved alerts">
        <Table
          label="Resolved alerts"
          rows={resolved}
          rowKey={({ id }) => id}
          columns={[
            severity,
            { header: 'Summary', cell: ({ summary }) => summary },
            opened,
            { header: 'Resolved', cell: ({ resolved_at }) => <Time value={resolved_at} /> },
          ]}
        />
      </Section>
    </Page>
  );
}

function Problems({ alert }: { alert: Alert }) {
  return (
    <div class="stack">
      {alert.problems.map(({ summary, detail, fix }, index) => (
        <div key={index}>
          <strong>{summary}</strong>
          {detail && <div class="muted">{detail}</div>}
          {fix.startsWith('vt ') ? (
            <Copyable text={fix} label="Copy command" />
          ) : (
            fix && <div class="muted">Fix: {fix}</div>
          )}
        </div>
      ))}
      {alert.omitted > 0 && <div class="muted">{`and ${alert.omitted} more`}</div>}
    </div>
  );
}
