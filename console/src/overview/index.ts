import type { Area } from '../shell/area';
import { Overview } from './Overview';

export default {
  routes: [
    { path: '/', page: Overview },
    { path: '/orgs/:org', page: Overview },
  ],
  nav: [{ group: 'Org', label: 'Overview', icon: 'home', href: '/orgs/:org', order: 0 }],
} satisfies Area;
