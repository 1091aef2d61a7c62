import { orgHref, type Membership, type Schema } from '../api';
import { humanize } from '../lib/format';

export type Env = Schema<'SiteEnv'>;

/** Returns the name of an environment on the command line. */
export const envLabel = (env: Env) => (env.kind === 'production' ? env.site_name : `${env.site_name}/${env.name}`);

export const siteHref = (org: Membership, name: string) => orgHref(org, `/sites/${encodeURIComponent(name)}`);
export const envHref = (org: Membership, env: Env, tab = '') =>
  `${siteHref(org, env.site_name)}/${env.name}${tab && `/${tab}`}`;
export const hostHref = (org: Membership, id: string) => orgHref(org, `/site-hosts/${id}`);
export const runHref = (org: Membership, id: string) => orgHref(org, `/site-updates/${id}`);
export const jobHref = (org: Membership, id: string) => orgHref(org, `/jobs/${id}`);

/** Names a type of job by what it does: "env_create" becomes "Create environment". */
export function jobTitle(type: string): string {
  const [noun = '', verb = ''] = type.split(/_(.*)/);
  return humanize(`${verb} ${noun === 'env' ? 'environment' : noun}`.trim()).replace(/^Rollback/, 'Roll back');
}
