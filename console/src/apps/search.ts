import { envHref, list, listQuery, orgHref, queryClient } from '../api';
import type { SearchSource } from '../shell/area';

/** Uses the queries of the environment switcher, which the event stream keeps current. */
export const searchEnvironments: SearchSource = async ({ org }) => {
  if (!org) return [];
  const { org_id } = org;
  const [projects, apps] = await Promise.all([
    queryClient.ensureQueryData(listQuery('/v1/orgs/{org_id}/projects', { org_id })),
    queryClient.ensureQueryData(listQuery('/v1/orgs/{org_id}/apps', { org_id })),
  ]);
  const items = apps.map(async (app) => {
    const project = projects.find(({ id }) => id === app.project_id);
    if (!project) return [];
    const query = listQuery('/v1/orgs/{org_id}/apps/{app_id}/envs', { org_id, app_id: app.id });
    return (await queryClient.ensureQueryData(query)).map((env) => ({
      kind: 'App',
      label: `${app.name} / ${env.name}`,
      detail: project.name,
      id: env.id,
      href: envHref({ org, project, app, env }),
    }));
  });
  return (await Promise.all(items)).flat();
};

export const searchVolumes: SearchSource = async ({ org }) => {
  if (!org) return [];
  const volumes = await list('/v1/orgs/{org_id}/volumes', { org_id: org.org_id });
  return volumes.map(({ id, name }) => ({ kind: 'Volume', label: name, id, href: orgHref(org, `/volumes/${id}`) }));
};
