import { useQueries } from '@tanstack/preact-query';
import { getQuery, listQuery, useEnvironments, useSession, type EnvContext, type Schema } from '../api';
import type { Loadable } from '../ui';

/** Each environment costs two requests; this keeps the page within the default limit of 1,000 reads a minute. */
export const MAX_ENVIRONMENTS = 150;

export interface AppRow {
  context: EnvContext;
  status: Loadable<Schema<'EnvStatus'>> | undefined;
  lastDeploy: Schema<'Deploy'> | undefined;
}

/** Reads the environments of the current org, each with its status and its latest deploy. */
export function useApps() {
  const { org } = useSession();
  const environments = useEnvironments(org);
  const contexts = (environments.data ?? []).slice(0, MAX_ENVIRONMENTS);
  const paths = contexts.map(({ env }) => ({ org_id: org?.org_id ?? '', env_id: env.id }));
  const statuses = useQueries({
    queries: paths.map((path) => getQuery('/v1/orgs/{org_id}/envs/{env_id}/status', path, { poll: 60_000 })),
  });
  const deploys = useQueries({
    queries: paths.map((path) =>
      listQuery('/v1/orgs/{org_id}/envs/{env_id}/deploys', path, { query: { order: 'desc' }, max: 1, poll: 300_000 }),
    ),
  });
  const rows = contexts.map((context, index): AppRow => ({
    context,
    status: statuses[index],
    lastDeploy: deploys[index]?.data?.[0],
  }));
  return {
    rows: { data: environments.data && rows, error: environments.error },
    truncated: (environments.data?.length ?? 0) > MAX_ENVIRONMENTS,
  };
}
