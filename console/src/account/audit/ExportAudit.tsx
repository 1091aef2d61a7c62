import { apiUrl, transport, type Membership } from '../../api';
import { Action, download, type Words } from '../../ui';
import { isComplete } from './completeness';

export const logFlags = (org: Membership | undefined): Words => (org ? ['--org', org.name] : ['--cluster']);

export function ExportAudit({ org }: { org?: Membership }) {
  return (
    <Action
      label="Export"
      title="Export the audit log"
      description="Downloads the records with their hash chain as JSON lines. The filters of the page do not apply."
      icon="download"
      fields={{
        after_event_id: { label: 'After event', type: 'number', min: 0, placeholder: 'The start of the log' },
        until_event_id: { label: 'Up to event', type: 'number', min: 0, placeholder: 'The latest event' },
      }}
      command={({ after_event_id: after, until_event_id: until }) => [
        'vt',
        'audit',
        'export',
        logFlags(org),
        after && ['--after', after],
        until && ['--until', until],
      ]}
      run={async (range) => {
        const url = org
          ? apiUrl('/v1/orgs/{org_id}/audit/export', { org_id: org.org_id }, range)
          : apiUrl('/v1/audit/export', {}, range);
        const response = await transport(new Request(url, { headers: { Accept: 'application/x-ndjson' } }));
        const text = await response.text();
        if (!isComplete(text)) throw new Error('the export was interrupted; try again, or export a smaller range');
        download(`vt-audit-${org?.name ?? 'cluster'}.ndjson`, text);
      }}
    />
  );
}
