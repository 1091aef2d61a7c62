import { lazy } from 'preact/compat';
import { get, list } from '../api';
import type { Area, SearchItem, SearchSource } from '../shell/area';
import { clusterHref } from './hrefs';

const forOperators =
  (source: () => Promise<SearchItem[]>): SearchSource =>
  ({ caller }) =>
    caller.operator ? source() : Promise.resolve([]);

const named = (
  kind: string,
  path:
    | '/v1/vms'
    | '/v1/templates'
    | '/v1/networks'
    | '/v1/nodes'
    | '/v1/edges'
    | '/v1/servers'
    | '/v1/disks'
    | '/v1/placement-policies',
  href: (name: string) => string,
) =>
  forOperators(async () => (await list(path, {})).map(({ id, name }) => ({ kind, id, label: name, href: href(name) })));

const configurationKeys = forOperators(async () => {
  const [{ document }, { settingsOf }] = await Promise.all([
    get('/v1/cluster/config', {}),
    import('./config/settings'),
  ]);
  return settingsOf(document).map(({ path }) => ({ kind: 'Setting', label: path, href: `/cluster/config?q=${path}` }));
});

const pools = forOperators(async () =>
  (await get('/v1/pools', {})).items.map(({ id, name, node_name }) => ({
    kind: 'Pool',
    id,
    label: name,
    detail: node_name,
    href: '/cluster/pools',
  })),
);

/** The sections that no navigation entry names. */
const sections = forOperators(() =>
  Promise.resolve(
    Object.entries({
      Doctor: 'health',
      'Gossip members': 'health',
      'Gossip keys': 'health',
      Policies: 'placement',
      'Rebalance plan': 'placement',
      'Continuous backup': 'recovery',
      Orphans: 'recovery',
    }).map(([label, page]) => ({ kind: 'Section', label, href: `/cluster/${page}` })),
  ),
);

const page = (name: keyof typeof import('./pages')) => lazy(async () => ({ default: (await import('./pages'))[name] }));

export default {
  routes: [
    { path: '/cluster/vms', page: page('Vms') },
    { path: '/cluster/vms/:name/:tab?', page: page('VmPage') },
    { path: '/cluster/templates', page: page('Templates') },
    { path: '/cluster/disks', page: page('Disks') },
    { path: '/cluster/vm-backups', page: page('VmBackups') },
    { path: '/cluster/placement', page: page('Placement') },
    { path: '/cluster/health', page: page('Health') },
    { path: '/cluster/recovery', page: page('Recovery') },
    { path: '/cluster/networks', page: page('Networks') },
    { path: '/cluster/networks/:name', page: page('NetworkPage') },
    { path: '/cluster/nodes', page: page('Nodes') },
    { path: '/cluster/nodes/:name', page: page('NodePage') },
    { path: '/cluster/edges', page: page('Edges') },
    { path: '/cluster/regions', page: page('Regions') },
    { path: '/cluster/pools', page: page('Pools') },
    { path: '/cluster/servers', page: page('Servers') },
    { path: '/cluster/config', page: page('Configuration') },
    { path: '/cluster/config/history', page: page('History') },
  ].map((route) => ({ ...route, operator: true })),
  nav: (
    [
      { group: 'Compute', label: 'VMs', icon: 'vm', href: '/cluster/vms', order: 10 },
      { group: 'Compute', label: 'Templates', icon: 'copy', href: '/cluster/templates', order: 20 },
      { group: 'Compute', label: 'Disks', icon: 'disk', href: '/cluster/disks', order: 22 },
      { group: 'Compute', label: 'Networks', icon: 'network', href: '/cluster/networks', order: 30 },
      { group: 'Compute', label: 'Placement', icon: 'layers', href: '/cluster/placement', order: 40 },
      { group: 'Cluster', label: 'Health', icon: 'check', href: '/cluster/health', order: 5 },
      { group: 'Cluster', label: 'Nodes', icon: 'node', href: '/cluster/nodes', order: 10 },
      { group: 'Cluster', label: 'Servers', icon: 'server', href: '/cluster/servers', order: 20 },
      { group: 'Cluster', label: 'Edges', icon: 'globe', href: '/cluster/edges', order: 30 },
      { group: 'Cluster', label: 'Regions', icon: 'network', href: '/cluster/regions', order: 35 },
      { group: 'Cluster', label: 'Pools', icon: 'disk', href: '/cluster/pools', order: 40 },
      { group: 'Cluster', label: 'Recovery', icon: 'shield', href: '/cluster/recovery', order: 45 },
      { group: 'Cluster', label: 'Configuration', icon: 'settings', href: '/cluster/config', order: 50 },
    ] as const
  ).map((entry) => ({ ...entry, operator: true })),
  search: [
    named('VM', '/v1/vms', (name) => clusterHref('vms', name)),
    named('Template', '/v1/templates', () => '/cluster/templates'),
    named('Network', '/v1/networks', (name) => clusterHref('networks', name)),
    named('Node', '/v1/nodes', (name) => clusterHref('nodes', name)),
    named('Edge', '/v1/edges', () => '/cluster/edges'),
    named('Server', '/v1/servers', () => '/cluster/servers'),
    named('Disk', '/v1/disks', () => '/cluster/disks'),
    named('Policy', '/v1/placement-policies', () => '/cluster/placement'),
    pools,
    sections,
    configurationKeys,
  ],
} satisfies Area;
