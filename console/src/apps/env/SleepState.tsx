import type { Schema } from '../../api';
import { Status, Time } from '../../ui';

type Sleep = Schema<'InstanceSleep'>;

const REASONS: Record<NonNullable<Sleep['reason']>, string> = {
  connection: 'Kept awake by connections',
  session: 'Kept awake by a shell or a forwarded port',
  keep_awake_file: 'Kept awake by /tmp/vt-keep-awake',
  cpu: 'Kept awake by its CPU usage',
  network: 'Kept awake by its network traffic',
  guest_unresponsive: 'Could not sleep: the guest did not report its activity',
  suspend_failed: 'Could not sleep: see the log of the node’s agent',
  sleep_pool_full: 'Could not wake: the node’s sleep pool is full',
};

/** The status of a ready instance that sleeps when it is idle. */
export function SleepState({ sleep }: { sleep: Sleep }) {
  const { state, reason, last_wake: wake } = sleep;
  const idle = state === 'awake' && `Sleeps after ${sleep.after_seconds} s without activity`;
  const note = reason ? REASONS[reason] : idle;
  return (
    <>
      <Status value={state === 'awake' ? 'ready' : state} />
      {note && <p class="reason muted">{note}</p>}
      {wake && (
        <p class="reason muted" title={wake.cause.address}>
          Woken <Time value={wake.at} /> by{' '}
          {wake.cause.port ? `an ${wake.cause.source} on port ${wake.cause.port}` : 'a session'}, in {wake.duration_ms}{' '}
          ms
        </p>
      )}
    </>
  );
}
