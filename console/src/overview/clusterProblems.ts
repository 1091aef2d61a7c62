import type { Result, Schema } from '../api';
import { capitalize, formatRelative } from '../lib/format';
import { explain, type Problem } from './problems';

export interface ClusterFacts {
  cluster: Result<'get', '/v1/cluster'> | undefined;
  nodes: Schema<'Node'>[] | undefined;
  edges: Schema<'Edge'>[] | undefined;
  lastBackup: Schema<'ClusterBackup'> | undefined;
}

/** Whether a node or edge is expected to be running. */
export function inService({ state }: Schema<'Node'> | Schema<'Edge'>): boolean {
  return state === 'active' || state === 'draining';
}

export function clusterProblems({ cluster, nodes = [], edges = [], lastBackup }: ClusterFacts, now: number): Problem[] {
  const problems: Problem[] = [];
  for (const { code, detail, server_id } of cluster?.conditions ?? []) {
    problems.push({
      key: `${server_id}/${code}`,
      tone: 'bad',
      title: `A server reports ${code.replaceAll('_', ' ')}`,
      reason: capitalize(detail),
      next: { label: 'View servers', href: '/cluster/servers', command: ['vt', 'cluster', 'status'] },
    });
  }
  for (const node of nodes.filter((node) => inService(node) && node.health !== 'online')) {
    const heartbeat = node.observed_at
      ? `Its last heartbeat was ${formatRelative(node.observed_at, now)}.`
      : 'Its agent is not connected.';
    problems.push({
      key: node.id,
      tone: node.health === 'offline' ? 'bad' : 'warn',
      title: `Node ${node.name} is ${node.health}`,
      reason: explain(node, heartbeat),
      next: {
        label: 'View node',
        href: `/cluster/nodes/${encodeURIComponent(node.name)}`,
        command: ['vt', 'nodes', 'describe', node.name],
      },
    });
  }
  // In a Raft cluster an edge may be connected to another server, so `connected` proves nothing there.
  const disconnected = (edge: Schema<'Edge'>) => !edge.connected && cluster?.mode === 'direct';
  for (const edge of edges.filter((edge) => inService(edge) && (edge.rejected_reason || disconnected(edge)))) {
    problems.push({
      key: edge.id,
      tone: 'bad',
      title: `Edge ${edge.name} ${edge.rejected_reason ? 'rejected its routing table' : 'is disconnected'}`,
      reason: capitalize(edge.rejected_reason ?? 'it receives no route changes until it reconnects.'),
      next: { label: 'View edges', href: '/cluster/edges', command: ['vt', 'edges', 'describe', edge.name] },
    });
  }
  if (lastBackup?.status === 'failed') {
    problems.push({
      key: lastBackup.id,
      tone: 'warn',
      title: 'The last backup of the cluster state failed',
      reason: capitalize(lastBackup.reason ?? 'the server reported no reason.'),
      next: { label: 'View servers', href: '/cluster/servers', command: ['vt', 'cluster', 'backups', 'create'] },
    });
  }
  return problems;
}
