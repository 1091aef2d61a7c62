import { useQueries } from '@tanstack/preact-query';
import { Link } from 'wouter-preact';
import { getQuery, useGet, type Schema } from '../api';
import { capitalize, Chart, formatBytes, formatDuration, plural, Section, Stat, Time } from '../ui';
import { inService, type ClusterFacts } from './clusterProblems';

export function ClusterSummary({ facts: { cluster, nodes, edges, lastBackup } }: { facts: ClusterFacts }) {
  const continuous = useGet('/v1/cluster/continuous-backup', {}).data;
  if (!cluster || !nodes || !edges) return null;
  const online = nodes.filter((node) => inService(node) && node.health === 'online');
  const total = (resource: 'cpu_millis' | 'memory_bytes') =>
    online.reduce((sum, node) => sum + node.allocatable[resource], 0);
  return (
    <Section title="Cluster" actions={<Link href="/cluster/nodes">All nodes</Link>}>
      <div class="grid">
        <Stat label="Nodes online" value={`${online.length} of ${nodes.filter(inService).length}`}>
          {plural(edges.filter(inService).length, 'edge')} in service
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
            {lastBackup ? `Status: ${lastBackup.status}` : <code>vt cluster backups create</code>}
          </Stat>
        )}
      </div>
      <NodeUsage nodes={online} />
    </Section>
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
      <Chart title={`Memory${scope}`} series={lines('memory_bytes')} format={formatBytes} binary />
    </div>
  );
}
