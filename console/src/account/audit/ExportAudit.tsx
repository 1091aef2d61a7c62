import { apiUrl, transport, useGet, type Membership } from '../../api';
import { Action, Command, download, Loaded, type Words } from '../../ui';
import { isComplete } from './completeness';

export const logFlags = (org: Membership | undefined): Words => (org ? ['--org', org.name] : ['--cluster']);

function Verification({ file }: { file: string }) {
  return (
    <Loaded query={useGet('/v1/audit/key', {})}>
      {({ public_key }) => (
        <div class="stack tight">
          <p class="muted">This command checks the file offline. Store its key separately from the file.</p>
          <Command words={['vt', 'audit', 'verify', file, '--key', public_key]} />
        </div>
      )}
    </Loaded>
  );
}

export function ExportAudit({ org }: { org?: Membership }) {
  const file = `vt-audit-${org?.name ?? 'cluster'}.ndjson`;
  return (
    <Action
      label="Export"
      title="Export the audit log"
      description="Downloads the records as signed JSON lines. The filters of the page do not apply."
      icon="download"
      preview={() => <Verification file={file} />}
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
        download(file, text);
      }}
    />
  );
}
