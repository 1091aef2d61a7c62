import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

export default {
  routes: [
    { path: '/orgs/:org/databases', page: lazy(() => import('./Databases')) },
    { path: '/orgs/:org/databases/:database', page: lazy(() => import('./Database')) },
  ],
  nav: [{ group: 'Org', label: 'Databases', icon: 'server', href: '/orgs/:org/databases', grants: 'apps', order: 14 }],
} satisfies Area;
