import type { ComponentChildren } from 'preact';
import { humanize } from '../lib/format';

export type Tone = 'good' | 'warn' | 'bad' | 'info' | 'neutral';

const WORDS: Record<Exclude<Tone, 'neutral'>, string> = {
  good: 'active allowed applied attached available completed connected converged healthy issued leader ok online ready running serving succeeded valid',
  info: 'booting creating deleting deploying in_progress issuing migrating pending progressing provisioning queued restoring rolling scheduled starting stopping',
  warn: 'cordoned degraded draining expiring paused rolled_back rolling_back stale suspect unknown unschedulable waiting',
  bad: 'crashed denied error expired failed failing fenced halted lost offline unavailable unhealthy unreachable',
};

const TONES = new Map(
  (['good', 'info', 'warn', 'bad'] as const).flatMap((tone) =>
    WORDS[tone].split(' ').map((word) => [word, tone] as const),
  ),
);

export function toneOf(status: string): Tone {
  return TONES.get(status) ?? 'neutral';
}

/** A status word of the API as a coloured badge. */
export function Status({
  value,
  tone = toneOf(value),
  children,
}: {
  value: string;
  tone?: Tone;
  children?: ComponentChildren;
}) {
  return <span class={`status ${tone}`}>{children ?? humanize(value)}</span>;
}

/** A neutral label, such as a role or a kind. */
export function Tag({ children }: { children: ComponentChildren }) {
  return <span class="tag">{children}</span>;
}

/** A bar that shows how much of a capacity is used. */
export function Meter({
  label,
  value,
  max,
  progress,
  children,
}: {
  label: string;
  value: number;
  max: number;
  /** A full bar is the goal and not a warning. */
  progress?: boolean;
  children?: ComponentChildren;
}) {
  const percent = max > 0 ? Math.min(100, Math.round((100 * value) / max)) : 0;
  return (
    <div class="meter">
      {children && <span>{children}</span>}
      <div role="meter" aria-label={label} aria-valuenow={percent} aria-valuemin={0} aria-valuemax={100}>
        <div class={percent >= 90 && !progress ? 'warn' : undefined} style={{ width: `${percent}%` }} />
      </div>
    </div>
  );
}

/** A headline figure; put several in `<div class="grid">`. */
export function Stat({
  label,
  value,
  children,
}: {
  label: string;
  value: ComponentChildren;
  children?: ComponentChildren;
}) {
  return (
    <div class="card stat">
      <span class="muted">{label}</span>
      <strong>{value}</strong>
      {children && <div class="muted">{children}</div>}
    </div>
  );
}
