import type { Schema } from '../api';
import { capitalize, Status, Time } from '../ui';

export interface DatabaseProps {
  database: Schema<'Database'>;
}

/** The status and the restore window change without events. */
export const POLL_MS = 5000;

export function DatabaseStatus({ database: { status, detail } }: DatabaseProps) {
  return (
    <>
      <Status value={status} tone={status === 'read_only' ? 'bad' : undefined} />
      {detail && <p class="muted">{capitalize(detail)}</p>}
    </>
  );
}

export function RunStatus({ run }: { run: Schema<'DatabaseRun'> }) {
  return (
    <>
      <Status value={run.status} tone={run.status === 'running' ? 'info' : undefined} /> <Time value={run.updated_at} />
      {run.detail && <p class="muted">{run.detail}</p>}
    </>
  );
}
