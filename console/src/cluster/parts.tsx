import type { ComponentChildren } from 'preact';
import { capitalize, formatBytes, humanize, Meter, Tag } from '../ui';
import { labelWords, type Labels } from './labels';

export function LabelTags({ labels }: { labels: Labels }) {
  const words = labelWords(labels);
  if (words.length === 0) return <span class="muted">–</span>;
  return (
    <span class="row">
      {words.map((word) => (
        <Tag key={word}>{word}</Tag>
      ))}
    </span>
  );
}

export function BytesMeter({ label, value, max }: { label: string; value: number; max: number }) {
  return <Meter {...{ label, value, max }}>{`${formatBytes(value)} of ${formatBytes(max)}`}</Meter>;
}

/** A value with an explanation below it. */
export function Explained({ reason, children }: { reason: string | null | undefined; children: ComponentChildren }) {
  return (
    <>
      {children}
      {reason && <div class="muted">{reason}</div>}
    </>
  );
}

export function reasonOf(resource: { reason_code?: string | null; detail?: string | null }): string | undefined {
  if (resource.detail) return capitalize(resource.detail);
  return resource.reason_code ? humanize(resource.reason_code) : undefined;
}

/** The server's advice, which is a command or a sentence. */
export function Fix({ text }: { text: string | undefined }) {
  if (!text) return <span class="muted">–</span>;
  return text.startsWith('vt ') ? <code>{text}</code> : <span>{capitalize(text)}</span>;
}

/** The column of a list of machines that shows their regions, if any has one. */
export function regionColumn<T extends { region?: string }>(machines: readonly T[] = []) {
  const region = (machine: T) => machine.region ?? '–';
  return machines.some((machine) => machine.region) && { header: 'Region', sort: region, cell: region };
}
