import { hasOnlyParts, useGet, useList, useOrg } from '../api';
import type { Env } from './names';

export interface EnvProps {
  env: Env;
}

export const ENV = '/v1/orgs/{org_id}/site-envs/{site_env_id}';

export const envPath = (env: Env) => ({ org_id: env.org_id, site_env_id: env.id });

const KINDS: Env['kind'][] = ['production', 'staging', 'clone'];

/** Reads the environments of the org's sites, or of one site, with production first. */
export function useEnvs(site_name?: string) {
  const { data, error } = useList('/v1/orgs/{org_id}/site-envs', { org_id: useOrg().org_id }, { query: { site_name } });
  return { data: data && [...data].sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind)), error };
}

export function useHosts() {
  const org = useOrg();
  return useList('/v1/orgs/{org_id}/site-hosts', { org_id: org.org_id }, { enabled: !hasOnlyParts(org) });
}

export function useSiteSettings() {
  const org = useOrg();
  return useGet('/v1/orgs/{org_id}/site-settings', { org_id: org.org_id }, { enabled: !hasOnlyParts(org) });
}

/** Reads the newest releases of an environment. */
export function useReleases(env: Env) {
  return useList(`${ENV}/releases`, envPath(env), { query: { order: 'desc' }, max: 50 });
}

/** Returns why an environment accepts no work on its content, or false if it does. */
export const notInstalled = (env: Env) => !env.current_release_id && 'WordPress is not installed yet';
