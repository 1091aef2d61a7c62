import type { Schema } from '../../api';
import { plural } from '../../lib/format';

export type Entry = Schema<'SiteUpdateRunEntry'>;

export const RUNS = '/v1/orgs/{org_id}/site-update-runs';

const ORDER: Entry['status'][] = [
  'updated',
  'up_to_date',
  'reverted',
  'skipped',
  'failed',
  'cancelled',
  'updating',
  'waiting',
];

/** Returns, for example, "10 sites: 9 updated, 1 reverted". */
export function summarize(sites: Entry[]): string {
  const counts = ORDER.flatMap((status) => {
    const count = sites.filter((site) => site.status === status).length;
    return count > 0 ? [`${count} ${status.replaceAll('_', ' ')}`] : [];
  });
  return `${plural(sites.length, 'site')}: ${counts.join(', ')}`;
}

const describe = ({ kind, name, version, new_version }: Schema<'SiteUpdate'>) =>
  `${kind === 'core' ? 'WordPress' : name} ${version} → ${new_version}`;

/** Returns one line for each update of a site, with those that need attention first. */
export function details({ reverted = [], skipped = [], updated = [], error }: Entry): string[] {
  return [
    ...(error ? [error.fix ? `${error.message}. Fix: ${error.fix}` : error.message] : []),
    ...reverted.map(({ update, reason }) => `Reverted ${describe(update)}: ${reason}`),
    ...skipped.map(({ reason }) => `Skipped ${reason}`),
    ...updated.map((update) => `Updated ${describe(update)}`),
  ];
}
