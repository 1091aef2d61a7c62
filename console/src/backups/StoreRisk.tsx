import { Link } from 'wouter-preact';
import { orgHref, useGet, useSession } from '../api';
import { capitalize, Notice } from '../ui';

/** Tells operators if the backups would not outlast the machines. */
export function StoreRisk({ withLink }: { withLink?: boolean }) {
  const { caller, org } = useSession();
  const risk = useGet('/v1/cluster/backup-store', {}, { enabled: caller.operator }).data?.risk;
  if (!risk) return null;
  return (
    <Notice tone="warn">
      {capitalize(risk.message)}.{' '}
      {withLink &&
        risk.code !== 'rehearsal' &&
        (org ? <Link href={orgHref(org, '/backups')}>Set up a store</Link> : <code>{risk.fix}</code>)}
    </Notice>
  );
}
