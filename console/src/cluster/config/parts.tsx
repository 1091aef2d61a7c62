import { useGet, type Schema } from '../../api';
import { Changes, Loaded, Notice } from '../../ui';

export const TABS = [
  { label: 'Settings', href: '/cluster/config' },
  { label: 'History', href: '/cluster/config/history' },
];

export const COMMENT_FIELD = { label: 'Comment', hint: 'Stored with the revision.' };

export function ConfigChanges({ changes }: { changes: Schema<'ConfigChange'>[] }) {
  return <Changes changes={changes.map((change) => ({ path: change.path, before: change.old, after: change.new }))} />;
}

/** The changes between two revisions; revision 0 is the defaults. */
export function RevisionDiff({ from, to }: { from: number; to: number }) {
  const diff = useGet('/v1/cluster/config/diff', {}, { query: { from, to }, poll: false });
  return <Loaded query={diff}>{({ changes }) => <ConfigChanges changes={changes} />}</Loaded>;
}

export function Advice({ advice }: { advice: Schema<'ConfigAdvice'>[] }) {
  return (
    <>
      {advice.map(({ code, path, message }) => (
        <Notice key={code + path} tone="warn">
          <code>{path}</code>: {message}
        </Notice>
      ))}
    </>
  );
}
