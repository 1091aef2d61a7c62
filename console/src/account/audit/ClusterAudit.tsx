import { AuditLog } from './AuditLog';

export default function ClusterAudit() {
  return <AuditLog />;
}
