// The rows and columns that the tables of all environments share.
import { Link } from 'wouter-preact';
import { envHref, useEnvironments, useList, type EnvContext, type Membership, type Schema } from '../api';
import { Status, Tag, type Column } from '../ui';
import { envHealth, readyCount } from './health';

/** Instances sleep and wake without events. */
const POLL_MS = 10_000;

export interface EnvRow extends EnvContext {
  /** The placeholder to show while there is no status. */
  status: Schema<'EnvStatus'> | 'Loading…' | 'Unknown';
}

/** Reads the environments of an org, except those of databases, with their statuses, in one request for each 200. */
export function useEnvRows(org: Membership | undefined) {
  const { data, error } = useEnvironments(org);
  const statuses = useList(
    '/v1/orgs/{org_id}/env-statuses',
    { org_id: org?.org_id ?? '' },
    { enabled: org !== undefined, poll: POLL_MS },
  );
  const byId = new Map(statuses.data?.map((status) => [status.id, status]));
  const missing = statuses.error ? 'Unknown' : 'Loading…';
  const enabled = data?.some(({ app }) => app.name.startsWith('pg-')) ?? false;
  const databases = useList('/v1/orgs/{org_id}/databases', { org_id: org?.org_id ?? '' }, { enabled }).data ?? [];
  const rows = data
    ?.filter(({ app }) => !databases.some((each) => each.server_app === app.name))
    .map((context): EnvRow => ({ ...context, status: byId.get(context.env.id) ?? missing }));
  return { data: rows, error };
}

export const ENV_COLUMNS: Column<EnvRow>[] = [
  { header: 'App', cell: (row) => <Link href={envHref(row)}>{row.app.name}</Link>, sort: (row) => row.app.name },
  { header: 'Environment', cell: ({ env }) => <Tag>{env.name}</Tag>, sort: ({ env }) => env.name },
  {
    header: 'Status',
    cell: ({ status }) => {
      if (typeof status === 'string') return <span class="muted">{status}</span>;
      const { label, tone } = envHealth(status.processes);
      return <Status value={label} tone={tone} />;
    },
  },
  {
    header: 'Instances',
    cell: ({ status }) =>
      typeof status === 'string' || status.processes.length === 0 ? (
        <span class="muted">–</span>
      ) : (
        readyCount(status.processes)
      ),
  },
];
