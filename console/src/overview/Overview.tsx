import { Link } from 'wouter-preact';
import { hasGrantIn, hasOnlyParts, orgHref, useList, useOrg, useSession } from '../api';
import { ENV_COLUMNS, useEnvRows, type EnvRow } from '../apps/envRows';
import { StoreRisk } from '../backups/StoreRisk';
import { siteHref } from '../sites/names';
import { Button, Empty, Page, Section, Status, Table, Time } from '../ui';
import { ClusterSummary } from './ClusterSummary';
import './overview.css';
import { Problems } from './Problems';

export function Overview() {
  const { caller, org } = useSession();
  const rows = useEnvRows(org);
  const nodes = useList('/v1/nodes', {}, { enabled: caller.operator });
  const firstVisit = rows.data?.length === 0;
  return (
    <Page
      title="Overview"
      actions={<Button href={org ? orgHref(org, '/running') : '/running'}>Running operations</Button>}
    >
      <Problems />
      <StoreRisk withLink />
      {hasGrantIn(org, 'sites') && <GrantedSites />}
      {(!hasOnlyParts(org) || hasGrantIn(org, 'apps')) && (
        <Section title="Apps" actions={org && !firstVisit && <Link href={orgHref(org, '/apps')}>All apps</Link>}>
          <Table
            label="Apps"
            rows={rows}
            rowKey={({ env }) => env.id}
            search={({ app, env }) => `${app.name} ${env.name}`}
            columns={[
              ...ENV_COLUMNS,
              {
                header: 'Last deploy',
                cell: (row) => <Time value={lastDeploy(row)} />,
                sort: (row) => lastDeploy(row) ?? '',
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

function lastDeploy({ status }: EnvRow) {
  return typeof status === 'string' ? undefined : status.last_deploy_at;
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
