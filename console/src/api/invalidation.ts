import { isRecord } from '../lib/guards';

/** The part of an event that determines which queries it can affect. */
export type EventScope = Partial<Record<'aggregate_type' | 'org_id' | 'app_id' | 'env_id', unknown>>;

/** Paths that depend on only a few aggregate types, by their last segment. Any other path depends on all types. */
const DEPENDENCIES: Record<string, string[] | undefined> = {
  whoami: ['user', 'org', 'org_member', 'grant', 'role'],
  '{org_id}': ['org'],
  projects: ['project'],
  apps: ['app'],
  envs: ['env'],
  deploys: ['deploy'],
  routes: ['route'],
  members: ['org_member', 'user'],
  users: ['user'],
  certificates: ['route', 'hostname'],
  preview: ['org_policy'],
  metrics: [],
  activity: [],
  validate: [],
  capabilities: ['node', 'config'],
  'backup-store': ['config'],
  version: [],
  // A reviewer signs the report that they read, so it must not change on the screen.
  'access-report': [],
  doctor: ['node', 'server', 'config'],
  // These two connect to a site host.
  updates: ['site_release'],
  'deploy-key': [],
};

/** Returns whether an event may have changed the result of a query, whose key is `[path template, parameters]`. */
export function affects(event: EventScope, [template, parameters]: readonly unknown[]): boolean {
  // Some reads are audited, so reloading after an audit event would never stop.
  if (event.aggregate_type === 'audit') return false;
  const types = DEPENDENCIES[String(template).split('/').pop() ?? ''];
  if (types && !types.includes(String(event.aggregate_type))) return false;
  if (!isRecord(parameters)) return true;
  return (['org_id', 'app_id', 'env_id'] as const).every(
    (id) => !event[id] || !parameters[id] || event[id] === parameters[id],
  );
}
