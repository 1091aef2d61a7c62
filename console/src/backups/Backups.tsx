import { Link } from 'wouter-preact';
import { orgHref, send, useList, useOrg, useSession, type Membership, type Schema } from '../api';
import { clusterHref } from '../cluster/hrefs';
import { Action, capitalize, Empty, Page, Status, Table, Time } from '../ui';
import { describeRetention, describeSchedule, policyFields, policyFlags, policyPatch } from './policy';
import { SetUpStore } from './SetUpStore';
import { StoreRisk } from './StoreRisk';

type Row = Schema<'BackupStatus'>;

const KINDS = { volume: 'Volume', vm: 'VM', site: 'Site', database: 'Database' } as const;
const WARNINGS = ['drill_overdue', 'stored_on_server'];

export default function Backups() {
  const org = useOrg();
  const { caller } = useSession();
  return (
    <Page
      title="Backups"
      description="The databases, volumes and sites of this org and, for operators, all VMs."
      actions={
        caller.operator && (
          <>
            <Link href="/cluster/vm-backups">All VM backups</Link>
            <SetUpStore />
          </>
        )
      }
    >
      <StoreRisk />
      <Table
        label="Backups"
        rows={useList('/v1/backup-status', {}, { query: { org_id: org.org_id } })}
        rowKey={(row) => row.id}
        search={({ kind, name, problem }) => `${kind} ${name} ${problem?.message ?? ''}`}
        columns={[
          {
            header: 'Name',
            sort: (row) => row.name,
            cell: (row) => <Link href={href(org, row)}>{row.name}</Link>,
          },
          { header: 'Kind', sort: (row) => row.kind, cell: (row) => KINDS[row.kind] },
          {
            header: 'Schedule',
            cell: (row) => (row.kind === 'database' ? 'Continuous' : describeSchedule(row.policy)),
          },
          { header: 'Retain', cell: (row) => describeRetention(row.policy) },
          {
            header: 'Last backup',
            sort: (row) => row.last_backup?.started_at ?? '',
            cell: ({ last_backup }) => (last_backup ? <Time value={last_backup.started_at} /> : 'Never'),
          },
          { header: 'Last drill', cell: (row) => <LastDrill drill={row.last_drill} /> },
          {
            header: 'Problem',
            sort: (row) => row.problem?.code ?? '',
            cell: ({ problem }) =>
              problem ? (
                <>
                  <Status value={problem.code} tone={WARNINGS.includes(problem.code) ? 'warn' : 'bad'} />
                  <div class="muted">{capitalize(problem.message)}</div>
                </>
              ) : (
                '–'
              ),
          },
          { header: '', cell: (row) => row.kind !== 'database' && <Actions row={row} /> },
        ]}
        empty={
          <Empty icon="shield" title="Nothing to back up">
            Volumes, VMs and sites appear here with their backup policy.
          </Empty>
        }
      />
    </Page>
  );
}

function href(org: Membership, { kind, id, name }: Row): string {
  if (kind === 'database') return orgHref(org, `/databases/${id}`);
  if (kind === 'vm') return clusterHref('vms', name, '/backups');
  if (kind === 'volume') return orgHref(org, `/volumes/${encodeURIComponent(name)}`);
  return orgHref(org, `/sites/${name.includes('/') ? name : `${name}/production`}/backups`);
}

function LastDrill({ drill }: { drill: Row['last_drill'] }) {
  if (!drill) return <>Never</>;
  return (
    <>
      <Status value={drill.status === 'running' ? 'in_progress' : drill.status} /> <Time value={drill.started_at} />
    </>
  );
}

function Actions({ row }: { row: Row }) {
  const { org_id, name: org } = useOrg();
  const { kind, id, name, policy } = row;
  const needs = kind === 'vm' ? 'operator' : 'developer';
  const command = (verb: string) => ['vt', `${kind}s`, 'backups', verb, name, ...(kind === 'vm' ? [] : ['--org', org])];
  const [vm, volume, site] = [{ vm_id: id }, { org_id, volume_id: id }, { org_id, site_env_id: id }];
  return (
    <>
      <Action
        small
        label="Drill"
        title={`Test the newest backup of ${name}`}
        description="Reads the whole backup from the store and verifies it. The original is not affected."
        needs={needs}
        disabled={!row.last_backup && 'There is no backup yet'}
        command={() => command('drill')}
        run={(_, key) => {
          const options = { body: {}, key };
          if (kind === 'vm') return send('post', '/v1/vms/{vm_id}/backup-drills', vm, options);
          return kind === 'volume'
            ? send('post', '/v1/orgs/{org_id}/volumes/{volume_id}/backup-drills', volume, options)
            : send('post', '/v1/orgs/{org_id}/site-envs/{site_env_id}/backup-drills', site, options);
        }}
      />
      <Action
        small
        label="Edit policy"
        title={`Backup policy of ${name}`}
        description="Clear a field to use its default."
        submitLabel="Save"
        needs={needs}
        fields={policyFields(policy)}
        command={(values) => [...command('policy'), ...policyFlags(values, policy)]}
        run={(values, key) => {
          const options = { body: policyPatch(values, policy), key };
          if (kind === 'vm') return send('patch', '/v1/vms/{vm_id}/backup-policy', vm, options);
          return kind === 'volume'
            ? send('patch', '/v1/orgs/{org_id}/volumes/{volume_id}/backup-policy', volume, options)
            : send('patch', '/v1/orgs/{org_id}/site-envs/{site_env_id}/backup-policy', site, options);
        }}
      />
    </>
  );
}
