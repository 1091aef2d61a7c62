import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

const OrgAlerts = lazy(() => import('./Alerts').then((pages) => ({ default: pages.OrgAlerts })));
const ClusterAlerts = lazy(() => import('./Alerts').then((pages) => ({ default: pages.ClusterAlerts })));

export default {
  routes: [
    { path: '/orgs/:org/alerts', page: OrgAlerts },
    { path: '/cluster/alerts', page: ClusterAlerts, operator: true },
  ],
  nav: [
    { group: 'Org', label: 'Alerts', icon: 'alert', href: '/orgs/:org/alerts', order: 7 },
    { group: 'Cluster', label: 'Cluster alerts', icon: 'alert', href: '/cluster/alerts', order: 7, operator: true },
  ],
} satisfies Area;
