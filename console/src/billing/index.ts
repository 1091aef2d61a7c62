import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

const OrgBilling = lazy(() => import('./Billing').then((pages) => ({ default: pages.OrgBilling })));
const ClusterBilling = lazy(() => import('./Billing').then((pages) => ({ default: pages.ClusterBilling })));

export default {
  routes: [
    { path: '/orgs/:org/billing', page: OrgBilling },
    { path: '/cluster/billing', page: ClusterBilling, operator: true },
  ],
  nav: [
    { group: 'Org', label: 'Billing', icon: 'list', href: '/orgs/:org/billing', order: 85 },
    { group: 'Cluster', label: 'Cluster billing', icon: 'list', href: '/cluster/billing', order: 65, operator: true },
  ],
} satisfies Area;
