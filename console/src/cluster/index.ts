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
  path: '/v1/vms' | '/v1/templates' | '/v1/networks' | '/v1/nodes' | '/v1/edges' | '/v1/servers',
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

export default {
  routes: [
    { path: '/cluster/vms', page: lazy(() => import('./vms/Vms')) },
    { path: '/cluster/vms/:name/:tab?', page: lazy(() => import('./vms/VmPage')) },
    { path: '/cluster/templates', page: lazy(() => import('./vms/Templates')) },
    { path: '/cluster/networks', page: lazy(() => import('./networks/Networks')) },
    { path: '/cluster/networks/:name', page: lazy(() => import('./networks/NetworkPage')) },
    { path: '/cluster/nodes', page: lazy(() => import('./fleet/Nodes')) },
    { path: '/cluster/nodes/:name', page: lazy(() => import('./fleet/NodePage')) },
    { path: '/cluster/edges', page: lazy(() => import('./fleet/Edges')) },
    { path: '/cluster/pools', page: lazy(() => import('./fleet/Pools')) },
    { path: '/cluster/servers', page: lazy(() => import('./servers/Servers')) },
    { path: '/cluster/config', page: lazy(() => import('./config/Configuration')) },
    { path: '/cluster/config/history', page: lazy(() => import('./config/History')) },
  ].map((route) => ({ ...route, operator: true })),
  nav: (
    [
      { group: 'Compute', label: 'VMs', icon: 'vm', href: '/cluster/vms', order: 10 },
      { group: 'Compute', label: 'Templates', icon: 'copy', href: '/cluster/templates', order: 20 },
      { group: 'Compute', label: 'Networks', icon: 'network', href: '/cluster/networks', order: 30 },
      { group: 'Cluster', label: 'Nodes', icon: 'node', href: '/cluster/nodes', order: 10 },
      { group: 'Cluster', label: 'Servers', icon: 'server', href: '/cluster/servers', order: 20 },
      { group: 'Cluster', label: 'Edges', icon: 'globe', href: '/cluster/edges', order: 30 },
      { group: 'Cluster', label: 'Pools', icon: 'disk', href: '/cluster/pools', order: 40 },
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
    configurationKeys,
  ],
} satisfies Area;
