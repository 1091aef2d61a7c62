import type { Schema } from '../../api';

export type Vm = Schema<'Vm'>;

const DISK_VERBS = ['snapshot', 'clone', 'revert', 'migrate'] as const;

export type Verb =
  | 'start'
  | 'stop'
  | 'reboot'
  | 'pause'
  | 'resume'
  | 'resize'
  | 'change_disks'
  | 'change_guest'
  | (typeof DISK_VERBS)[number];

/** What each status allows. The server enforces the same table. */
const ALLOWED: Record<Vm['status'], Verb[]> = {
  creating: [],
  stopped: ['start', 'resize', 'change_disks', 'change_guest', 'snapshot', 'clone', 'revert', 'migrate'],
  scheduling: ['stop'],
  starting: ['stop'],
  running: ['stop', 'reboot', 'pause', 'snapshot', 'clone', 'migrate'],
  paused: ['resume', 'reboot', 'stop', 'snapshot', 'clone'],
  stopping: ['stop'],
  error: ['start', 'stop'],
  deleting: [],
  unknown: ['stop'],
};

export function statusAllows({ status }: Pick<Vm, 'status'>, verb: Verb): boolean {
  return ALLOWED[status].includes(verb);
}

/** Returns why an action is not possible now, or undefined if it is. */
export function obstacle(vm: Pick<Vm, 'status' | 'operation' | 'node_id'>, verb: Verb): string | undefined {
  if (vm.operation) return `Wait for the ${vm.operation.kind} operation to finish`;
  if (!statusAllows(vm, verb)) {
    return statusAllows(vm, 'stop') && ALLOWED.stopped.includes(verb) && !ALLOWED.running.includes(verb)
      ? 'Stop the VM first'
      : `Not possible while the VM's status is ${vm.status}`;
  }
  if (!vm.node_id && DISK_VERBS.some((other) => other === verb)) return 'The VM has no disk until its first start';
  return undefined;
}
