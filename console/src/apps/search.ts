import { envHref, list, listQuery, orgHref, queryClient, withParents } from '../api';
import type { SearchSource } from '../shell/area';

/** Uses the queries of the environment switcher, which the event stream keeps current. */
export const searchEnvironments: SearchSource = async ({ org }) => {
  if (!org) return [];
  const { org_id } = org;
  const [projects, apps, envs] = await Promise.all([
    queryClient.ensureQueryData(listQuery('/v1/orgs/{org_id}/projects', { org_id })),
    queryClient.ensureQueryData(listQuery('/v1/orgs/{org_id}/apps', { org_id })),
    queryClient.ensureQueryData(listQuery('/v1/orgs/{org_id}/envs', { org_id })),
  ]);
  return withParents(org, projects, apps, envs).map((context) => ({
    kind: 'App',
    label: `${context.app.name} / ${context.env.name}`,
    detail: context.project.name,
    id: context.env.id,
    href: envHref(context),
  }));
};

export const searchVolumes: SearchSource = async ({ org }) => {
  if (!org) return [];
  const volumes = await list('/v1/orgs/{org_id}/volumes', { org_id: org.org_id });
  return volumes.map(({ id, name }) => ({ kind: 'Volume', label: name, id, href: orgHref(org, `/volumes/${id}`) }));
};
