import { lazy } from 'preact/compat';
import { ENV_ROUTE } from '../api';
import type { Area } from '../shell/area';
import { searchEnvironments, searchVolumes } from './search';

export default {
  routes: [
    { path: '/orgs/:org/apps', page: lazy(() => import('./Apps')) },
    { path: '/orgs/:org/apps/launch', page: lazy(() => import('./deploy/Launch')) },
    { path: `${ENV_ROUTE}/*?`, page: lazy(() => import('./env/EnvPages')) },
    { path: '/orgs/:org/projects', page: lazy(() => import('./Projects')) },
    { path: '/orgs/:org/volumes', page: lazy(() => import('./storage/Volumes')) },
    { path: '/orgs/:org/volumes/:volume', page: lazy(() => import('./storage/Volume')) },
  ],
  nav: [
    { group: 'Org', label: 'Apps', icon: 'apps', href: '/orgs/:org/apps', grants: 'apps', order: 10 },
    { group: 'Org', label: 'Volumes', icon: 'disk', href: '/orgs/:org/volumes', grants: 'apps', order: 14 },
    { group: 'Org', label: 'Projects', icon: 'layers', href: '/orgs/:org/projects', grants: 'apps', order: 18 },
  ],
  search: [searchEnvironments, searchVolumes],
} satisfies Area;
