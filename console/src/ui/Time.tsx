import { formatRelative } from '../lib/format';
import { Store, useStore } from '../lib/store';

const ticks = new Store(0);
setInterval(() => ticks.set(ticks.get() + 1), 10_000);

const exact = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

/** A relative time that stays current, with the exact time as its tooltip. */
export function Time({ value, absolute }: { value: string | null | undefined; absolute?: boolean }) {
  useStore(ticks);
  if (!value || Number.isNaN(Date.parse(value))) return <span class="muted">–</span>;
  const [relative, full] = [formatRelative(value), exact.format(new Date(value))];
  return (
    <time dateTime={value} title={absolute ? relative : full}>
      {absolute ? full : relative}
    </time>
  );
}
