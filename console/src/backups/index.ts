import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

export default {
  routes: [{ path: '/orgs/:org/backups', page: lazy(() => import('./Backups')) }],
  nav: [{ group: 'Org', label: 'Backups', icon: 'shield', href: '/orgs/:org/backups', grants: 'any', order: 16 }],
} satisfies Area;
