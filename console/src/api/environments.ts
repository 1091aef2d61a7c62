import { useMemo } from 'preact/hooks';
import type { Words } from '../lib/shell';
import { useList } from './queries';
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
  const envs = useList('/v1/orgs/{org_id}/envs', { org_id }, options);
  const data = useMemo(
    () => (org ? projects.data && apps.data && envs.data && withParents(org, projects.data, apps.data, envs.data) : []),
    [org, projects.data, apps.data, envs.data],
  );
  return { data, error: projects.error ?? apps.error ?? envs.error };
}

/** Sorts environments by app and name. One whose app or project is not loaded yet is left out. */
export function withParents(
  org: Membership,
  projects: Schema<'Project'>[],
  apps: Schema<'App'>[],
  envs: Schema<'Env'>[],
): EnvContext[] {
  const projectsById = new Map(projects.map((project) => [project.id, project]));
  const appsById = new Map(apps.map((app) => [app.id, app]));
  return envs
    .flatMap((env) => {
      const app = appsById.get(env.app_id);
      const project = app && projectsById.get(app.project_id);
      return app && project ? [{ org, project, app, env }] : [];
    })
    .sort((a, b) => a.app.name.localeCompare(b.app.name) || a.env.name.localeCompare(b.env.name));
}
