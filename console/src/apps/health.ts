// Explains the gap between the desired and the actual state.
import type { Schema } from '../api';
import { capitalize, humanize, plural } from '../lib/format';
import type { Tone } from '../ui';

type Counts = Pick<
  Schema<'Process'>,
  | 'wanted'
  | 'ready'
  | 'unknown'
  | 'completed'
  | 'sleeping'
  | 'old'
  | 'starting'
  | 'blocked'
  | 'failure'
  | 'reason_code'
  | 'detail'
  | 'schedule'
>;

export interface Health {
  label: string;
  tone: Tone;
}

/** Joins a reason code and its detail; empty if there is neither. */
export function reasonOf({ reason_code, detail }: { reason_code?: string | null; detail?: string | null }): string {
  return capitalize([reason_code && humanize(reason_code), detail].filter(Boolean).join(': '));
}

function isConverged({ wanted, ready, completed = 0, old }: Counts): boolean {
  return ready + completed === wanted && old === 0;
}

export function processHealth(process: Counts): Health {
  if (process.failure || process.reason_code === 'rollout_stalled') return { label: 'Failing', tone: 'bad' };
  if (process.blocked) return { label: 'Blocked', tone: 'warn' };
  if (process.unknown && !isConverged(process)) return { label: 'Unknown', tone: 'warn' };
  if (!isConverged(process)) return { label: 'Progressing', tone: 'info' };
  if (process.schedule) return { label: 'Scheduled', tone: 'neutral' };
  if (process.wanted === 0) return { label: 'Stopped', tone: 'neutral' };
  if (process.sleeping === process.ready) return { label: 'Sleeping', tone: 'neutral' };
  return process.ready > 0 ? { label: 'Running', tone: 'good' } : { label: 'Completed', tone: 'neutral' };
}

const WORST_FIRST: Tone[] = ['bad', 'warn', 'info', 'good', 'neutral'];

/** Returns the health of the process that most needs attention. */
export function envHealth(processes: Counts[]): Health {
  // A stopped service says more about the environment than a scheduled job does.
  const rank = ({ tone, label }: Health) => WORST_FIRST.indexOf(tone) + Number(label === 'Scheduled');
  const sorted = processes.map(processHealth).sort((a, b) => rank(a) - rank(b));
  return sorted[0] ?? { label: 'Not deployed', tone: 'neutral' };
}

/** Returns why a process is not in its desired state; empty if it is. */
export function processGap(process: Counts): string {
  const reported = reasonOf(process.failure ?? process);
  if (reported || isConverged(process)) return reported;
  if (process.starting > 0) return `${plural(process.starting, 'instance')} starting`;
  if (process.old > 0) return `${plural(process.old, 'old instance')} still running`;
  return process.ready > process.wanted ? 'Scaling down' : 'Waiting for instances';
}

/** Returns the release that `vt rollback` selects: the latest successful one other than the current one. */
export function previousReleaseId(newestFirst: Pick<Schema<'Deploy'>, 'status' | 'release_id'>[]): string | undefined {
  const current = newestFirst[0]?.release_id;
  return newestFirst.find(({ status, release_id }) => status === 'succeeded' && release_id !== current)?.release_id;
}

/** Counts the instances of an environment: "1 of 3 ready, 2 unknown". */
export function readyCount(processes: Counts[]): string {
  const sum = (field: 'ready' | 'wanted' | 'unknown') =>
    processes.reduce((total, process) => total + (process[field] ?? 0), 0);
  return `${sum('ready')} of ${sum('wanted')} ready${sum('unknown') > 0 ? `, ${sum('unknown')} unknown` : ''}`;
}
