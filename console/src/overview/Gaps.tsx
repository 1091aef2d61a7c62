import type { Schema } from '../api';
import { ErrorNotice, Notice } from '../ui';

interface Props {
  data: Pick<Schema<'ProblemList'>, 'omitted' | 'checked' | 'unreadable'>;
  error: Error | null;
}

/** Explains why a list may be incomplete or out of date. */
export function Gaps({ data: { omitted, checked, unreadable }, error }: Props) {
  return (
    <>
      {error && <ErrorNotice error={error} />}
      {unreadable.length > 0 && (
        <Notice tone="bad">
          This list may be incomplete. The server could not read: {unreadable.join('; ')}. Its log has the cause.
        </Notice>
      )}
      {checked.length + unreadable.length === 0 && (
        <Notice>Nothing was checked, because you have access to no resources.</Notice>
      )}
      {omitted > 0 && <Notice tone="warn">{omitted} more are not shown.</Notice>}
    </>
  );
}
