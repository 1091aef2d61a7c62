import { useDenial, useOrg } from '../../api';
import { Empty, Page } from '../../ui';
import { AuditLog } from './AuditLog';

export default function OrgAudit() {
  const org = useOrg();
  const denial = useDenial('admin');
  if (!denial) return <AuditLog org={org} />;
  return (
    <Page title="Audit log">
      <Empty icon="shield" title={denial}>
        Ask an admin or an owner of the org for access.
      </Empty>
    </Page>
  );
}
