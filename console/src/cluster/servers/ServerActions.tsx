import { send, type Result, type Schema } from '../../api';
import { Action, capitalize, Notice, shortId } from '../../ui';
import { Verification } from './Verification';

export type Cluster = Result<'get', '/v1/cluster'>;

const EFFECTS = {
  promote: 'Makes the server eligible to vote. It becomes a voter when there are too few.',
  demote: 'Makes the server an observer, which replicates the log but does not vote.',
};

export function ServerActions({ server, cluster }: { server: Schema<'Server'>; cluster: Cluster }) {
  const { id, name } = server;
  const path = { server_id: id };
  const raft = cluster.mode === 'raft';
  const vote = server.voter_eligible ? 'demote' : 'promote';
  return (
    <>
      <Action
        small
        label="Set zone"
        description="Voters are spread across zones."
        fields={{
          zone: {
            label: 'Zone',
            initial: server.zone,
            placeholder: 'rack-1',
            hint: 'Leave it empty to clear the zone.',
          },
        }}
        command={({ zone }) =>
          zone
            ? ['vt', 'cluster', 'zone', name, zone]
            : ['vt', 'api', 'PATCH', `/v1/servers/${id}`, '--data', '{"zone":""}']
        }
        run={(body, key) => send('patch', '/v1/servers/{server_id}', path, { body, key })}
      />
      {raft && id !== cluster.leader_id && server.member === 'voter' && (
        <Action
          small
          label="Make leader"
          title={`Transfer leadership to ${shortId(name)}`}
          description="Writes wait until the transfer is complete."
          disabled={server.state !== 'online' && 'The server is unreachable'}
          command={() => ['vt', 'cluster', 'transfer-leadership', name]}
          run={(_, key) => send('post', '/v1/servers/{server_id}/transfer-leadership', path, { key })}
        />
      )}
      {raft && (
        <Action
          small
          label={capitalize(vote)}
          title={`${capitalize(vote)} ${shortId(name)}`}
          description={EFFECTS[vote]}
          command={() => ['vt', 'cluster', vote, name]}
          run={(_, key) => send('post', `/v1/servers/{server_id}/${vote}`, path, { key })}
        />
      )}
      {raft && id === cluster.server_id && (
        <Action
          small
          label="Snapshot"
          title="Take a Raft snapshot"
          description="Takes a snapshot on this server and truncates its Raft log."
          command={() => ['vt', 'cluster', 'snapshot']}
          run={() => send('post', '/v1/servers/{server_id}/snapshot', path)}
          result={({ raft_index }) => (
            <Notice tone="good">{`The snapshot includes the entries up to index ${raft_index}.`}</Notice>
          )}
        />
      )}
      {id !== cluster.server_id && (
        <Action
          small
          label="Remove"
          title={`Remove ${shortId(name)}`}
          description="The server can rejoin only with an empty data directory."
          confirm={name}
          command={() => ['vt', 'cluster', 'remove', name]}
          run={(_, key) => send('delete', '/v1/servers/{server_id}', path, { key })}
        />
      )}
    </>
  );
}

export function VerifyCluster() {
  return (
    <Action
      label="Verify"
      title="Verify the event log"
      description="Checks the hash chain, and compares this server's views with a replay of its log."
      command={() => ['vt', 'cluster', 'verify']}
      run={() => send('post', '/v1/cluster/verify', {})}
      result={(result) => (
        <Verification
          {...result}
          success={`The log and all views are consistent up to event ${result.head_event_id}.`}
        />
      )}
    />
  );
}
