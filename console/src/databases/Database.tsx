import { Link, useParams } from 'wouter-preact';
import { envHref, orgHref, useEnvironments, useGet, useOrg } from '../api';
import { Command, formatBytes, KeyValues, Loaded, Meter, Notice, Page, Section, Status, Table, Time } from '../ui';
import { Attach, Delete, Detach, Drill, Import, Resize, Restore, Upgrade } from './actions';
import { Activity } from './Activity';
import { DatabaseStatus, POLL_MS, RunStatus, type DatabaseProps } from './parts';
import { Standby } from './Standby';

export default function Database() {
  const { org_id } = useOrg();
  const { database: database_id } = useParams<{ database: string }>();
  const query = useGet('/v1/orgs/{org_id}/databases/{database_id}', { org_id, database_id }, { poll: POLL_MS });
  return <Loaded query={query}>{(database) => <DatabasePage key={database.id} database={database} />}</Loaded>;
}

function DatabasePage({ database }: DatabaseProps) {
  const org = useOrg();
  const environments = useEnvironments(org).data ?? [];
  const { status, disk_bytes, free_bytes, restored_from, last_import } = database;
  const exists = status !== 'deleting' && status !== 'deleted';
  const usable = exists && status !== 'failed';
  const own = environments.find(({ app }) => exists && app.name === database.server_app);
  const attached = environments.flatMap((context) =>
    database.attachments.filter(({ env_id }) => env_id === context.env.id).map((each) => ({ ...each, context })),
  );
  return (
    <Page
      title={database.name}
      crumbs={[{ label: 'Databases', href: orgHref(org, '/databases') }]}
      actions={
        <>
          {usable && <Resize database={database} />}
          {usable && <Upgrade database={database} />}
          {usable && <Import database={database} />}
          {exists && <Delete database={database} />}
        </>
      }
    >
      <Section title="Details">
        <KeyValues
          items={{
            Status: <DatabaseStatus database={database} />,
            Version: database.version,
            Image: <span class="mono">{database.image}</span>,
            Host: <span class="mono">{database.host}</span>,
            Node: database.node,
            Region: database.region,
            Memory: formatBytes(database.memory_bytes),
            Disk:
              free_bytes === undefined ? (
                formatBytes(disk_bytes)
              ) : (
                <Meter label="Disk" value={disk_bytes - free_bytes} max={disk_bytes}>
                  {`${formatBytes(free_bytes)} of ${formatBytes(disk_bytes)} free`}
                </Meter>
              ),
            Settings:
              database.settings &&
              Object.entries(database.settings).map((pair) => <div key={pair[0]}>{pair.join('=')}</div>),
            Reverted: database.upgrade_error ?? database.settings_error,
            'Restored from': restored_from && (
              <Link href={orgHref(org, `/databases/${restored_from.database_id}`)}>
                <Time absolute value={restored_from.time} />
              </Link>
            ),
            'Last import': last_import && <RunStatus run={last_import} />,
            'Logs and metrics': own && <Link href={envHref(own, '/logs')}>{database.server_app}</Link>,
            Connect: usable && <Command words={['vt', 'postgres', 'connect', database.name, '--org', org.name]} />,
          }}
        />
      </Section>
      {usable && <Standby database={database} />}
      <Backups database={database} usable={usable} />
      {usable && (
        <Section title="Attached environments" actions={<Attach database={database} environments={environments} />}>
          <Table
            label="Attached environments"
            rows={attached}
            rowKey={({ env_id }) => env_id}
            columns={[
              {
                header: 'Environment',
                cell: ({ context }) => (
                  <Link href={envHref(context)}>{`${context.app.name} / ${context.env.name}`}</Link>
                ),
              },
              { header: 'Secret', cell: ({ variable }) => <span class="mono">{variable}</span> },
              { header: 'Role', cell: ({ ready }) => <Status value={ready ? 'ready' : 'pending'} /> },
              { header: 'Actions', cell: ({ context }) => <Detach database={database} context={context} /> },
            ]}
            empty={<p class="muted">No environment can reach this database.</p>}
          />
        </Section>
      )}
      {database.version && <Activity database={database} />}
    </Page>
  );
}

function Backups({ database, usable }: DatabaseProps & { usable: boolean }) {
  const { backup, last_drill } = database;
  const actions = backup.restorable_since && (
    <>
      {usable && <Drill database={database} />}
      <Restore database={database} />
    </>
  );
  return (
    <Section title="Backups" actions={actions}>
      {backup.error && <Notice tone="bad">{backup.error}</Notice>}
      <KeyValues
        items={{
          Store: backup.store ?? 'None; the database is not backed up',
          'Restorable since': backup.restorable_since && <Time absolute value={backup.restorable_since} />,
          'Restorable until': backup.restorable_until && <Time absolute value={backup.restorable_until} />,
          'Except between': backup.gaps?.map(({ since, until }) => (
            <div key={since}>
              <Time absolute value={since} /> and <Time absolute value={until} />
            </div>
          )),
          'WAL not stored yet': backup.pending_wal_bytes ? formatBytes(backup.pending_wal_bytes) : undefined,
          'Last drill': last_drill && <RunStatus run={last_drill} />,
        }}
      />
    </Section>
  );
}
