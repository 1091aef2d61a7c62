import { useGet } from '../api';
import { formatBytes, Section, Table } from '../ui';
import { DATABASE, useTarget } from './actions';
import type { DatabaseProps } from './parts';

/** Each request queries the database. */
const POLL_MS = 15_000;

const QUERY = { header: 'Query', cell: ({ query }: { query: string }) => <span class="mono">{query}</span> };
const NONE = <p class="muted">None</p>;

export function Activity({ database }: DatabaseProps) {
  const { data, error } = useGet(`${DATABASE}/activity`, useTarget(database).path, { poll: POLL_MS });
  if (error || !data)
    return (
      <Section title="Activity">
        <p class="muted">{error?.message ?? 'Loading…'}</p>
      </Section>
    );
  return (
    <>
      <Section title={`Connections (${data.connections} of ${data.max_connections})`}>
        <Table
          label="Connections"
          rows={data.sessions}
          rowKey={(row) => String(row.pid)}
          columns={[
            { header: 'PID', cell: (row) => row.pid },
            { header: 'Application', cell: (row) => row.application },
            { header: 'State', cell: (row) => `${row.state}, ${row.seconds} s` },
            { header: 'Blocked by', cell: (row) => row.blocked_by.join(', ') },
            QUERY,
          ]}
          empty={NONE}
        />
      </Section>
      <Section title="Slowest queries">
        <Table
          label="Slowest queries"
          rows={data.slowest_queries ?? []}
          rowKey={(row) => JSON.stringify(row)}
          columns={[
            { header: 'Total', cell: (row) => `${row.total_ms} ms` },
            { header: 'Calls', cell: (row) => row.calls },
            { header: 'Mean', cell: (row) => `${row.mean_ms} ms` },
            QUERY,
          ]}
          empty={data.slowest_queries ? NONE : <p class="muted">Add pg_stat_statements to shared_preload_libraries.</p>}
        />
      </Section>
      <Section title="Largest tables">
        <Table
          label="Largest tables"
          rows={data.largest_tables}
          rowKey={(row) => row.name}
          columns={[
            { header: 'Table', cell: (row) => row.name },
            { header: 'Size', cell: (row) => formatBytes(row.size_bytes) },
            { header: 'Estimated rows', cell: (row) => row.estimated_rows },
          ]}
          empty={NONE}
        />
      </Section>
    </>
  );
}
