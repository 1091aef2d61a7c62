import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { diffLines, type DiffLine } from '../lib/diff';
import { plural } from '../lib/format';
import type { Tone } from './Status';
import { Time } from './Time';

/** Labelled values. An entry whose value is undefined or false is omitted; null and '' are shown as a dash. */
export function KeyValues({ items }: { items: Record<string, ComponentChildren> }) {
  return (
    <dl class="card key-values">
      {Object.entries(items)
        .filter(([, value]) => value !== undefined && value !== false)
        .map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value === null || value === '' ? <span class="muted">–</span> : value}</dd>
          </div>
        ))}
    </dl>
  );
}

export interface TimelineEntry {
  key: string | number;
  title: ComponentChildren;
  time?: string | null;
  detail?: ComponentChildren;
  tone?: Tone;
}

export function Timeline({ entries }: { entries: TimelineEntry[] }) {
  return (
    <ol class="timeline">
      {entries.map(({ key, title, time, detail, tone = 'neutral' }) => (
        <li key={key} class={tone}>
          <div>
            <div>{title}</div>
            {detail && <div class="muted">{detail}</div>}
          </div>
          {time && <Time value={time} />}
        </li>
      ))}
    </ol>
  );
}

const CONTEXT_LINES = 3;
const SIGNS = { same: ' ', added: '+', removed: '-' };

/** The line-by-line difference between two texts, with long unchanged runs folded. */
export function Diff({ before, after }: { before: string; after: string }) {
  const lines = useMemo(() => fold(diffLines(before, after)), [before, after]);
  if (before === after) return <p class="muted">No differences.</p>;
  return (
    <div class="diff">
      {lines.map((line, index) =>
        typeof line === 'number' ? (
          <div key={index} class="muted">{`  … ${plural(line, 'unchanged line')}`}</div>
        ) : (
          <div key={index} class={line.kind}>{`${SIGNS[line.kind]} ${line.text}`}</div>
        ),
      )}
    </div>
  );
}

/** A list of changed settings, as the API's diff endpoints return them. A missing side means added or removed. */
export function Changes({ changes }: { changes: { path: string; before?: unknown; after?: unknown }[] }) {
  if (changes.length === 0) return <p class="muted">No differences.</p>;
  const line = (kind: 'added' | 'removed', path: string, value: unknown) =>
    value !== undefined &&
    value !== null && <div class={kind}>{`${SIGNS[kind]} ${path} = ${JSON.stringify(value)}`}</div>;
  return (
    <div class="diff">
      {changes.map(({ path, before, after }) => (
        <div key={path}>
          {line('removed', path, before)}
          {line('added', path, after)}
        </div>
      ))}
    </div>
  );
}

/** Replaces each run of lines that are far from any change with its length. */
function fold(lines: DiffLine[]): (DiffLine | number)[] {
  const folded: (DiffLine | number)[] = [];
  lines.forEach((line, index) => {
    const nearby = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1);
    const last = folded.at(-1);
    if (nearby.some(({ kind }) => kind !== 'same')) folded.push(line);
    else if (typeof last === 'number') folded[folded.length - 1] = last + 1;
    else folded.push(1);
  });
  return folded;
}
