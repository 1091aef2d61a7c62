import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

const page = (name: keyof typeof import('./pages')) => lazy(async () => ({ default: (await import('./pages'))[name] }));

export default {
  routes: [
    { path: '/orgs/:org/databases', page: page('Databases') },
    { path: '/orgs/:org/databases/:database', page: page('Database') },
  ],
  nav: [{ group: 'Org', label: 'Databases', icon: 'server', href: '/orgs/:org/databases', grants: 'apps', order: 14 }],
} satisfies Area;
