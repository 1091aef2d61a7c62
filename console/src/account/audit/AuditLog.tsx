import { useQuery } from '@tanstack/preact-query';
import { useState } from 'preact/hooks';
import { list, type Membership, type Schema } from '../../api';
import {
  Button,
  Command,
  Dialog,
  Empty,
  KeyValues,
  Page,
  Select,
  showDialog,
  Status,
  Table,
  Time,
  useSearchParam,
} from '../../ui';
import { Scopes } from '../access/grants';
import { useActorNames } from '../actors';
import './audit.css';
import { ExportAudit, logFlags } from './ExportAudit';

type AuditRecord = Schema<'AuditRecord'>;

const BATCH = 200;
const MAX_RECORDS = 2000;
/** Audit events invalidate no query, so the log is polled. */
const POLL_MS = 2000;

const DECISIONS = [
  { value: '', label: 'All decisions' },
  { value: 'allow', label: 'Allowed' },
  { value: 'deny', label: 'Denied' },
];

/** The audit log of an org or, without one, of the cluster. */
export function AuditLog({ org }: { org?: Membership }) {
  const [action, setAction] = useSearchParam('action');
  const [actor, setActor] = useSearchParam('actor');
  const [resource, setResource] = useSearchParam('resource');
  const [decision, setDecision] = useSearchParam('decision');
  const [max, setMax] = useState(BATCH);
  const nameOf = useActorNames();

  const query = { action, actor_id: actor, resource, decision, order: 'desc' };
  const records = useQuery({
    queryKey: ['audit', { ...query, org_id: org?.org_id, max }],
    queryFn: ({ signal }) =>
      org
        ? list('/v1/orgs/{org_id}/audit', { org_id: org.org_id }, query, { max, signal })
        : list('/v1/audit', {}, query, { max, signal }),
    refetchInterval: (POLL_MS * max) / BATCH,
    placeholderData: (previous) => previous,
  });
  const filtered = Boolean(action || actor || resource || decision);
  const clear = () => [setAction, setActor, setResource, setDecision].forEach((set) => set(''));

  return (
    <Page
      title={org ? 'Audit log' : 'Cluster audit log'}
      description="Security-relevant actions and denied requests, newest first. Select a value to filter by it."
      actions={<ExportAudit org={org} />}
    >
      <div class="stack tight">
        <div class="row">
          <Filter label="Action" value={action} onChange={setAction} />
          <Filter label="Actor ID" value={actor} onChange={setActor} />
          <Filter label="Resource ID" value={resource} onChange={setResource} />
          <Select label="Decision" value={decision} options={DECISIONS} onChange={setDecision} />
          {filtered && <Button onClick={clear}>Clear</Button>}
        </div>
        <Table
          key={[action, actor, resource, decision].join()}
          label="Audit records"
          rows={records}
          rowKey={(record) => record.id}
          columns={[
            { header: 'Time', cell: (record) => <Time value={record.at} /> },
            {
              header: 'Actor',
              cell: ({ actor_id }) => <Pick text={nameOf(actor_id)} onClick={() => setActor(actor_id)} />,
            },
            {
              header: 'Action',
              cell: (record) => <Pick text={record.action} onClick={() => setAction(record.action)} />,
            },
            {
              header: 'Resource',
              cell: (record) => <Pick text={nameOf(record.resource)} onClick={() => setResource(record.resource)} />,
            },
            {
              header: 'Decision',
              cell: (record) => <Status value={record.decision === 'allow' ? 'allowed' : 'denied'} />,
            },
            { header: 'Result', cell: (record) => record.result },
            {
              header: '',
              cell: (record) => (
                <Button small onClick={() => showRecord(record)}>
                  Details
                </Button>
              ),
            },
          ]}
          empty={
            <Empty icon="shield" title={filtered ? 'No records match the filters' : 'No records yet'}>
              {filtered && 'A filter must match the whole value.'}
            </Empty>
          }
        />
        {records.data?.length === max && (
          <div class="row end">
            <Button
              small
              disabled={max >= MAX_RECORDS && 'Use a filter or export the log to see more'}
              onClick={() => setMax(max + BATCH)}
            >
              Load older records
            </Button>
          </div>
        )}
      </div>
      <Command
        words={[
          'vt',
          'audit',
          'query',
          logFlags(org),
          action && ['--action', action],
          actor && ['--actor', actor],
          resource && ['--resource', resource],
          decision && ['--decision', decision],
        ]}
      />
    </Page>
  );
}

/** A filter that applies on Enter or when it loses the focus, because a partial value matches nothing. */
function Filter({ label, value, onChange }: { label: string; value: string; onChange: (value: string) => void }) {
  const [draft, setDraft] = useState<string>();
  const apply = () => {
    if (draft !== undefined) onChange(draft.trim());
    setDraft(undefined);
  };
  return (
    <input
      type="search"
      class="filter audit-filter"
      aria-label={label}
      placeholder={label}
      value={draft ?? value}
      onInput={(event) => setDraft(event.currentTarget.value)}
      onBlur={apply}
      onKeyDown={(event) => event.key === 'Enter' && apply()}
    />
  );
}

function Pick({ text, onClick }: { text: string; onClick: () => void }) {
  if (!text) return <span class="muted">–</span>;
  return (
    <button type="button" class="audit-value" title="Filter by this value" onClick={onClick}>
      {text}
    </button>
  );
}

function showRecord(record: AuditRecord) {
  showDialog((close) => (
    <Dialog title={record.action} wide onClose={close}>
      <KeyValues
        items={{
          Time: <Time value={record.at} absolute />,
          Event: record.event_id,
          Actor: <span class="mono">{record.actor_id}</span>,
          'Actor type': record.actor_type,
          Resource: <span class="mono">{record.resource}</span>,
          Org: record.org_id && <span class="mono">{record.org_id}</span>,
          Decision: record.decision,
          Result: record.result,
          'Similar records omitted': record.suppressed_count,
          'Source network': record.source_net,
          'User agent': record.user_agent,
          Request: <span class="mono">{record.request_id}</span>,
          Scopes: <Scopes scopes={record.scopes} />,
        }}
      />
    </Dialog>
  ));
}
