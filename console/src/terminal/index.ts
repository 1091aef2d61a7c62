import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

export default {
  routes: [
    { path: '/terminal/instance/:org/:instance', page: lazy(() => import('./InstanceShell')) },
    { path: '/terminal/vm/:vm', page: lazy(() => import('./VmConsole')), operator: true },
    { path: '/terminal/vm/:vm/display', page: lazy(() => import('./VmDisplay')), operator: true },
    { path: '/terminal/cli', page: lazy(() => import('./BrowserCli')) },
    { path: '/terminal/guides/:guide?', page: lazy(() => import('./guides/Guides')) },
  ],
  nav: [
    { group: 'Tools', label: 'CLI', icon: 'terminal', href: '/terminal/cli', order: 10 },
    { group: 'Tools', label: 'Guides', icon: 'book', href: '/terminal/guides', order: 20 },
  ],
} satisfies Area;
