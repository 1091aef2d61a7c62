import { Link } from 'wouter-preact';
import { envHref, hasGrantIn, hasOnlyParts, orgHref, useList, useOrg, useSession } from '../api';
import { envHealth, readyCount } from '../apps/health';
import { siteHref } from '../sites/names';
import { Button, Empty, Notice, Page, Section, Status, Table, Tag, Time } from '../ui';
import { ClusterSummary } from './ClusterSummary';
import './overview.css';
import { Problems } from './Problems';
import { MAX_ENVIRONMENTS, useApps, type AppRow } from './useApps';

export function Overview() {
  const { caller, org } = useSession();
  const { rows, truncated } = useApps();
  const nodes = useList('/v1/nodes', {}, { enabled: caller.operator });
  const firstVisit = rows.data?.length === 0;
  return (
    <Page
      title="Overview"
      actions={<Button href={org ? orgHref(org, '/running') : '/running'}>Running operations</Button>}
    >
      <Problems />
      {hasGrantIn(org, 'sites') && <GrantedSites />}
      {(!hasOnlyParts(org) || hasGrantIn(org, 'apps')) && (
        <Section title="Apps" actions={org && !firstVisit && <Link href={orgHref(org, '/apps')}>All apps</Link>}>
          {truncated && <Notice>This table shows only the first {MAX_ENVIRONMENTS} environments.</Notice>}
          <Table
            label="Apps"
            rows={rows}
            rowKey={({ context }) => context.env.id}
            search={({ context }) => `${context.app.name} ${context.env.name}`}
            columns={[
              {
                header: 'App',
                cell: ({ context }) => <Link href={envHref(context)}>{context.app.name}</Link>,
                sort: ({ context }) => context.app.name,
              },
              {
                header: 'Environment',
                cell: ({ context }) => <Tag>{context.env.name}</Tag>,
                sort: ({ context }) => context.env.name,
              },
              { header: 'Status', cell: ({ status }) => <EnvState status={status} /> },
              {
                header: 'Instances',
                cell: ({ status }) => status?.data && readyCount(status.data.processes),
              },
              {
                header: 'Last deploy',
                cell: ({ lastDeploy }) => <Time value={lastDeploy?.created_at} />,
                sort: ({ lastDeploy }) => lastDeploy?.created_at ?? '',
              },
            ]}
            empty={<FirstStep hasNoNodes={nodes.data?.length === 0} />}
          />
        </Section>
      )}
      {caller.operator && <ClusterSummary nodes={nodes} />}
    </Page>
  );
}

function GrantedSites() {
  const org = useOrg();
  return (
    <Section title="Sites">
      <Table
        label="Sites"
        rows={useList('/v1/orgs/{org_id}/sites', { org_id: org.org_id })}
        rowKey={(site) => site.id}
        columns={[
          { header: 'Site', cell: ({ name }) => <Link href={siteHref(org, name)}>{name}</Link> },
          { header: 'State', cell: ({ state }) => <Status value={state} /> },
        ]}
      />
    </Section>
  );
}

function EnvState({ status }: Pick<AppRow, 'status'>) {
  if (!status?.data) return <span class="muted">{status?.error ? 'Unknown' : 'Loading…'}</span>;
  const { label, tone } = envHealth(status.data.processes);
  return <Status value={label} tone={tone} />;
}

function FirstStep({ hasNoNodes }: { hasNoNodes: boolean }) {
  const { caller, org } = useSession();
  if (!org) {
    return (
      <Empty
        icon="users"
        title="You are not a member of any org"
        command={['vt', 'orgs', 'members', 'add', caller.email, '--role', 'developer', '--org', 'ORG']}
      >
        Apps belong to an org. Ask one of its admins to add you.
      </Empty>
    );
  }
  if (hasNoNodes) {
    return (
      <Empty
        icon="node"
        title="Add your first node"
        action={
          <Button variant="primary" href="/cluster/nodes">
            Add a node
          </Button>
        }
      >
        Apps and VMs run on nodes. Create a join token, then run the agent on a Linux machine.
      </Empty>
    );
  }
  return (
    <Empty
      icon="apps"
      title="Launch your first app"
      command={['vt', 'launch', '--name', 'NAME', '--image', 'IMAGE', '--org', org.name]}
      action={
        <>
          <Button variant="primary" needs="developer" href={orgHref(org, '/apps/launch')}>
            Launch an app
          </Button>
          <Button href="/terminal/guides">Follow a guide</Button>
        </>
      }
    >
      vt runs any container image in its own microVM, with routing, logs and rollbacks.
    </Empty>
  );
}
