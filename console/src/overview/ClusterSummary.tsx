import { useQueries } from '@tanstack/preact-query';
import { Link } from 'wouter-preact';
import { getQuery, useGet, useList, type Result, type Schema } from '../api';
import {
  capitalize,
  Chart,
  formatBytes,
  formatDuration,
  Loaded,
  plural,
  Section,
  Stat,
  Time,
  type Loadable,
} from '../ui';

/** Whether a node or edge is expected to be running. */
function inService({ state }: Schema<'Node'> | Schema<'Edge'>): boolean {
  return state === 'active' || state === 'draining';
}

export function ClusterSummary({ nodes }: { nodes: Loadable<Schema<'Node'>[]> }) {
  const cluster = useGet('/v1/cluster', {});
  const edges = useList('/v1/edges', {});
  const backups = useList('/v1/cluster/backups', {}, { query: { order: 'desc' }, max: 1 });
  const data = cluster.data &&
    nodes.data &&
    edges.data &&
    backups.data && { cluster: cluster.data, nodes: nodes.data, edges: edges.data, lastBackup: backups.data[0] };
  return (
    <Section title="Cluster" actions={<Link href="/cluster/nodes">All nodes</Link>}>
      <Loaded query={{ data, error: cluster.error ?? nodes.error ?? edges.error ?? backups.error }}>
        {(facts) => <Figures {...facts} />}
      </Loaded>
    </Section>
  );
}

interface Facts {
  cluster: Result<'get', '/v1/cluster'>;
  nodes: Schema<'Node'>[];
  edges: Schema<'Edge'>[];
  lastBackup: Schema<'ClusterBackup'> | undefined;
}

function Figures({ cluster, nodes, edges, lastBackup }: Facts) {
  const continuous = useGet('/v1/cluster/continuous-backup', {}).data;
  const online = nodes.filter((node) => inService(node) && node.health === 'online');
  const expectedEdges = edges.filter(inService);
  const total = (resource: 'cpu_millis' | 'memory_bytes') =>
    online.reduce((sum, node) => sum + node.allocatable[resource], 0);
  return (
    <>
      <div class="grid">
        <Stat label="Nodes online" value={`${online.length} of ${nodes.filter(inService).length}`}>
          {`${expectedEdges.filter((edge) => edge.connected).length} of ${plural(expectedEdges.length, 'edge')} connected`}
        </Stat>
        <Stat label="Allocatable memory" value={formatBytes(total('memory_bytes'))}>
          {plural(total('cpu_millis') / 1000, 'CPU')}
        </Stat>
        <Stat label="Control plane" value={cluster.mode === 'raft' ? 'Raft' : 'Single server'}>
          {`Latest event ${cluster.head_event_id.toLocaleString('en')}`}
        </Stat>
        {continuous && continuous.state !== 'off' ? (
          <Stat label="Continuous backup" value={capitalize(continuous.state)}>
            <Link href="/cluster/recovery">{`${formatDuration(continuous.lag_seconds)} behind`}</Link>
          </Stat>
        ) : (
          <Stat label="Last state backup" value={lastBackup ? <Time value={lastBackup.created_at} /> : 'None'}>
            {lastBackup ? `Status: ${lastBackup.status}` : <code>vt backups setup</code>}
          </Stat>
        )}
      </div>
      <NodeUsage nodes={online} />
    </>
  );
}

/** More lines than this are not readable in one chart. */
const MAX_CHARTED_NODES = 6;

function NodeUsage({ nodes }: { nodes: Schema<'Node'>[] }) {
  const histories = useQueries({
    queries: nodes
      .slice(0, MAX_CHARTED_NODES)
      .map(({ id }) => getQuery('/v1/nodes/{node_id}/metrics', { node_id: id }, { query: { window: '1h' } })),
  });
  const series = histories.flatMap(({ data }) => data?.series ?? []).filter(({ kind }) => kind === 'node');
  if (series.length === 0) return null;
  const lines = (field: 'cpu_millis' | 'memory_bytes') =>
    series.map(({ name, points }) => ({
      name,
      points: points.map((point) => ({ time: point.time, value: point[field] })),
    }));
  const scope = nodes.length > MAX_CHARTED_NODES ? `, first ${MAX_CHARTED_NODES} nodes` : '';
  return (
    <div class="grid wide">
      <Chart
        title={`CPU in cores${scope}`}
        series={lines('cpu_millis')}
        format={(millis) => String(Math.round(millis) / 1000)}
      />
      <Chart title={`Memory used${scope}`} series={lines('memory_bytes')} format={formatBytes} binary />
    </div>
  );
}
