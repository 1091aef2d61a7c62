import { useQueries } from '@tanstack/preact-query';
import type { Words } from '../lib/shell';
import { listQuery, useList } from './queries';
import type { Membership } from './session';
import type { Schema } from './types';

/** An environment with its parents. */
export interface EnvContext {
  org: Membership;
  project: Schema<'Project'>;
  app: Schema<'App'>;
  env: Schema<'Env'>;
}

/** The route of an environment's pages; {@link envHref} builds its URLs. */
export const ENV_ROUTE = '/orgs/:org/apps/:project/:app/:env';

export function orgHref(org: { name: string }, page = ''): string {
  return `/orgs/${encodeURIComponent(org.name)}${page}`;
}

export function envHref({ org, project, app, env }: EnvContext, page = ''): string {
  return orgHref(org, `/apps/${[project.name, app.name, env.name].map(encodeURIComponent).join('/')}${page}`);
}

/** The flags that select an environment on the command line. */
export function envFlags({ org, project, app, env }: EnvContext): Words {
  return ['--org', org.name, '--project', project.name, '--app', app.name, '--env', env.name];
}

/** Reads all environments of an org, sorted by app and name. */
export function useEnvironments(org: Membership | undefined): { data: EnvContext[] | undefined; error: Error | null } {
  const org_id = org?.org_id ?? '';
  const options = { enabled: org !== undefined, poll: false as const };
  const projects = useList('/v1/orgs/{org_id}/projects', { org_id }, options);
  const apps = useList('/v1/orgs/{org_id}/apps', { org_id }, options);
  const envs = useQueries({
    queries: (apps.data ?? []).map((app) => ({
      ...listQuery('/v1/orgs/{org_id}/apps/{app_id}/envs', { org_id, app_id: app.id }, options),
      staleTime: Infinity,
    })),
  });
  const error = [projects, apps, ...envs].find((query) => query.error)?.error ?? null;
  if (!org) return { data: [], error: null };
  // A new app's environments load later; the list does not return to the loading state for them.
  if (!projects.data || !apps.data || (envs.length > 0 && envs.every((query) => !query.data)))
    return { data: undefined, error };

  const data = apps.data.flatMap((app, index) => {
    const project = projects.data.find(({ id }) => id === app.project_id);
    return project ? (envs[index]?.data ?? []).map((env) => ({ org, project, app, env })) : [];
  });
  data.sort((a, b) => a.app.name.localeCompare(b.app.name) || a.env.name.localeCompare(b.env.name));
  return { data, error };
}
