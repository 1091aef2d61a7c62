// Queries and rules that the pages of an environment share.
import { useGet, useList, type EnvContext, type Requirement, type Schema } from '../api';

export interface EnvProps {
  context: EnvContext;
}

/** Edges report on routes without events. */
const ENDPOINT_POLL_MS = 5000;
const MAX_DEPLOYS = 200;
/** Instances sleep and wake without events. */
const SLEEP_POLL_MS = 10_000;
const MAX_RELEASES = 1000;

export function envPath({ org, env }: EnvContext) {
  return { org_id: org.org_id, env_id: env.id };
}

/** The role for a change that a protected environment reserves for admins. */
export function guarded({ env }: EnvContext, otherwise: Requirement = 'developer'): Requirement {
  return env.protected ? 'admin' : otherwise;
}

export function useStatus(context: EnvContext) {
  return useGet('/v1/orgs/{org_id}/envs/{env_id}/status', envPath(context), { poll: SLEEP_POLL_MS });
}

/** Reads the names of the process types, with the likeliest choice first: `web`, then others that are not scheduled. */
export function useProcessTypes(context: EnvContext | undefined): string[] {
  const path = context ? envPath(context) : { org_id: '', env_id: '' };
  const { data } = useGet('/v1/orgs/{org_id}/envs/{env_id}/status', path, { enabled: context !== undefined });
  const rank = ({ process_type, schedule }: Schema<'Process'>) => (schedule ? 2 : process_type === 'web' ? 0 : 1);
  return [...(data?.processes ?? [])].sort((a, b) => rank(a) - rank(b)).map((process) => process.process_type);
}

export function useEndpoints(context: EnvContext) {
  return useList('/v1/orgs/{org_id}/envs/{env_id}/endpoints', envPath(context), { poll: ENDPOINT_POLL_MS });
}

/** Reads the instances that run or should run, and leaves out those that were replaced or scaled down. */
export function useInstances(context: EnvContext) {
  const { data, error } = useList('/v1/orgs/{org_id}/envs/{env_id}/instances', envPath(context), {
    query: { order: 'desc' },
    poll: SLEEP_POLL_MS,
  });
  return { data: data?.filter(({ status, desired }) => status !== 'stopped' || desired.state === 'running'), error };
}

/** Reads the latest deploys, newest first. */
export function useDeploys(context: EnvContext) {
  return useList('/v1/orgs/{org_id}/envs/{env_id}/deploys', envPath(context), {
    query: { order: 'desc' },
    max: MAX_DEPLOYS,
  });
}

/** Reads the app's latest releases, newest first. */
export function useReleases({ org, app, env }: EnvContext) {
  return useList(
    '/v1/orgs/{org_id}/apps/{app_id}/releases',
    { org_id: org.org_id, app_id: app.id },
    { query: { order: 'desc', env_id: env.id }, max: MAX_RELEASES },
  );
}

export function useRelease({ org }: EnvContext, id: string | null | undefined) {
  return useGet(
    '/v1/orgs/{org_id}/releases/{release_id}',
    { org_id: org.org_id, release_id: id ?? '' },
    { enabled: Boolean(id), poll: false },
  );
}

export function useSecrets(context: EnvContext) {
  return useGet('/v1/orgs/{org_id}/envs/{env_id}/secrets', envPath(context));
}

export function isActive({ status }: Schema<'Deploy'>): boolean {
  return status === 'queued' || status === 'rolling';
}
