import { lazy } from 'preact/compat';
import { ENV_ROUTE } from '../api';
import type { Area } from '../shell/area';
import { searchEnvironments, searchVolumes } from './search';

const page = (name: keyof typeof import('./pages')) => lazy(async () => ({ default: (await import('./pages'))[name] }));

export default {
  routes: [
    { path: '/orgs/:org/apps', page: page('Apps') },
    { path: '/orgs/:org/apps/launch', page: page('Launch') },
    { path: `${ENV_ROUTE}/*?`, page: page('EnvPages') },
    { path: '/orgs/:org/projects', page: page('Projects') },
    { path: '/orgs/:org/volumes', page: page('Volumes') },
    { path: '/orgs/:org/volumes/:volume', page: page('Volume') },
  ],
  nav: [
    { group: 'Org', label: 'Apps', icon: 'apps', href: '/orgs/:org/apps', grants: 'apps', order: 10 },
    { group: 'Org', label: 'Volumes', icon: 'disk', href: '/orgs/:org/volumes', grants: 'apps', order: 14 },
    { group: 'Org', label: 'Projects', icon: 'layers', href: '/orgs/:org/projects', grants: 'apps', order: 18 },
  ],
  search: [searchEnvironments, searchVolumes],
} satisfies Area;
