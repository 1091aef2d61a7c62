import { lazy } from 'preact/compat';
import { list, type Membership } from '../api';
import type { Area, SearchItem, SearchSource } from '../shell/area';
import { envHref, envLabel, hostHref, jobHref, jobTitle, siteHref } from './names';

const RECENT_JOBS = 20;

const page = (name: keyof typeof import('./pages')) => lazy(async () => ({ default: (await import('./pages'))[name] }));

const inOrg =
  (source: (org: Membership, path: { org_id: string }) => Promise<SearchItem[]>): SearchSource =>
  ({ org }) =>
    org ? source(org, { org_id: org.org_id }) : Promise.resolve([]);

const sitesAndEnvironments = inOrg(async (org, path) =>
  (await list('/v1/orgs/{org_id}/site-envs', path)).map((env) => ({
    label: envLabel(env),
    detail: env.url,
    ...(env.kind === 'production'
      ? { kind: 'Site', id: env.site_id, href: siteHref(org, env.site_name) }
      : { kind: 'Site environment', id: env.id, href: envHref(org, env) }),
  })),
);

const hosts = inOrg(async (org, path) =>
  (await list('/v1/orgs/{org_id}/site-hosts', path)).map(({ id, name, address }) => ({
    kind: 'Site host',
    id,
    label: name,
    detail: address,
    href: hostHref(org, id),
  })),
);

const jobs = inOrg(async (org, path) =>
  (await list('/v1/orgs/{org_id}/jobs', path, { order: 'desc' }, { max: RECENT_JOBS })).map((job) => ({
    kind: 'Job',
    id: job.id,
    label: jobTitle(job.type),
    detail: `${job.target}, ${job.status}`,
    href: jobHref(org, job.id),
  })),
);

export default {
  routes: [
    { path: '/orgs/:org/sites', page: page('Sites') },
    { path: '/orgs/:org/sites/:site', page: page('SitePage') },
    { path: '/orgs/:org/sites/:site/:env/:tab?', page: page('EnvPages') },
    { path: '/orgs/:org/site-updates', page: page('FleetUpdates') },
    { path: '/orgs/:org/site-updates/:id', page: page('RunPage') },
    { path: '/orgs/:org/site-hosts', page: page('Hosts') },
    { path: '/orgs/:org/site-hosts/:id', page: page('HostPage') },
    { path: '/orgs/:org/jobs', page: page('Jobs') },
    { path: '/orgs/:org/jobs/:id', page: page('JobPage') },
    { path: '/orgs/:org/site-settings', page: page('OrgSettings') },
  ],
  nav: [
    { group: 'WordPress', label: 'Sites', icon: 'globe', href: '/orgs/:org/sites', grants: 'sites', order: 10 },
    { group: 'WordPress', label: 'Updates', icon: 'download', href: '/orgs/:org/site-updates', order: 15 },
    { group: 'WordPress', label: 'Site hosts', icon: 'server', href: '/orgs/:org/site-hosts', order: 20 },
    { group: 'WordPress', label: 'Jobs', icon: 'clock', href: '/orgs/:org/jobs', grants: 'sites', order: 30 },
    { group: 'WordPress', label: 'Site settings', icon: 'settings', href: '/orgs/:org/site-settings', order: 40 },
  ],
  search: [sitesAndEnvironments, hosts, jobs],
} satisfies Area;
