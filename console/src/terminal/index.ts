import { lazy } from 'preact/compat';
import type { Area } from '../shell/area';

export default {
  routes: [
    { path: '/terminal/instance/:org/:instance', page: lazy(() => import('./InstanceShell')) },
    { path: '/terminal/vm/:vm', page: lazy(() => import('./VmConsole')), operator: true },
  ],
} satisfies Area;
