import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';
import { Overview } from './Overview';

const Running = lazy(() => import('./Running'));

export default {
  routes: [
    { path: '/', page: Overview },
    { path: '/orgs/:org', page: Overview },
    { path: '/orgs/:org/running', page: Running },
    { path: '/running', page: Running },
  ],
  nav: [
    { group: 'Org', label: 'Overview', icon: 'home', href: '/orgs/:org', grants: 'any', order: 0 },
    { group: 'Org', label: 'Running operations', icon: 'clock', href: '/orgs/:org/running', grants: 'any', order: 5 },
  ],
} satisfies Area;
