import { useGet, useList, type Schema } from '../../api';
import { humanize, KeyValues, Loaded, Notice, Page, Section, shortId, Status, Table, Tag } from '../../ui';
import { AddMachine, JoinTokens } from '../fleet/JoinTokens';
import { HEARTBEAT_MS } from '../fleet/observed';
import { Explained, regionColumn } from '../parts';
import { Backups } from './Backups';
import { ServerActions, VerifyCluster, type Cluster } from './ServerActions';

type Server = Schema<'Server'>;

export default function Servers() {
  const cluster = useGet('/v1/cluster', {}, { poll: HEARTBEAT_MS });
  const servers = useList('/v1/servers', {}, { poll: HEARTBEAT_MS });
  const nameOf = (id: string) => shortId(servers.data?.find((server) => server.id === id)?.name ?? id);
  return (
    <Page
      title="Servers"
      description="The control plane, which stores the event log and serves the API."
      actions={
        <>
          <VerifyCluster />
          <AddMachine
            kind="server"
            disabled={cluster.data?.mode === 'direct' && 'Servers can join only in Raft mode'}
          />
        </>
      }
    >
      <Loaded query={cluster}>
        {(data) => (
          <>
            {data.conditions.map(({ code, detail, server_id, resource_id }) => (
              <Notice
                key={code + (resource_id ?? server_id)}
                tone="bad"
              >{`${humanize(code)}${resource_id === undefined ? ` on ${nameOf(server_id)}` : ''}: ${detail}`}</Notice>
            ))}
            <div class="columns">
              <KeyValues
                items={{
                  Cluster: data.name,
                  Mode: data.mode === 'raft' ? 'Raft' : 'Direct (no replication)',
                  Leader: nameOf(data.leader_id),
                }}
              />
              <KeyValues
                items={{
                  'Leader epoch': data.leader_epoch,
                  Quorum: data.mode === 'raft' && servers.data && quorum(servers.data),
                  'Latest event': data.head_event_id.toLocaleString('en'),
                  'Feature level': data.feature_level,
                  Restores: data.recovery_epoch > 0 && data.recovery_epoch,
                  'Overlay prefix': <span class="mono">{data.ipv6_prefix}</span>,
                }}
              />
            </div>
            <Section title="Members">
              <Table
                label="Servers"
                rows={servers}
                rowKey={(server) => server.id}
                columns={[
                  {
                    header: 'Name',
                    cell: ({ id, name, addresses }) => (
                      <Explained reason={addresses.join(', ')}>
                        {shortId(name)} {id === data.server_id && <Tag>This server</Tag>}
                      </Explained>
                    ),
                  },
                  { header: 'Role', cell: (server) => role(server, data) },
                  {
                    header: 'State',
                    cell: ({ state, conditions }) => (
                      <Explained reason={conditions.map(({ code }) => humanize(code)).join(', ')}>
                        <Status value={state} />
                      </Explained>
                    ),
                  },
                  regionColumn(servers.data),
                  { header: 'Zone', cell: (server) => server.zone || '–' },
                  { header: 'Version', cell: (server) => server.version },
                  { header: '', cell: (server) => <ServerActions server={server} cluster={data} /> },
                ]}
              />
            </Section>
            <JoinTokens kind="server" />
            <Backups serverId={data.server_id} serverName={nameOf} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function quorum(servers: Server[]): string {
  const voters = servers.filter(({ member }) => member === 'voter');
  const online = voters.filter(({ state }) => state === 'online').length;
  return `${online} of ${voters.length} voters online, ${Math.floor(voters.length / 2) + 1} required`;
}

function role({ id, member, voter_eligible }: Server, { leader_id, mode }: Cluster): string {
  if (id === leader_id) return 'Leader';
  if (mode === 'direct') return 'Standby';
  return humanize(member) + (voter_eligible ? '' : ' (not eligible to vote)');
}
