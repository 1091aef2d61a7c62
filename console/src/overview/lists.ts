// Interprets the server's lists of problems and of running operations.
import type { Schema } from '../api';
import { orgHref } from '../api/environments';
import { clusterHref } from '../cluster/hrefs';

type Target = Schema<'OverviewTarget'>;

type Coverage = Pick<Schema<'ProblemList'>, 'checked' | 'unreadable'>;

/** Whether an empty list proves that there is nothing: the latest request succeeded, and every source was read. */
export function isComplete({ data, error }: { data: Coverage | undefined; error: Error | null }): boolean {
  return data !== undefined && !error && data.unreadable.length === 0 && data.checked.length > 0;
}

/** Returns the page that shows a resource. */
export function targetHref({ kind, id = '', name, org = '', project = '', app = '', env = '' }: Target): string {
  const inOrg = (...parts: string[]) => orgHref({ name: org }, `/${parts.map(encodeURIComponent).join('/')}`);
  switch (kind) {
    case 'cluster':
      return '/cluster/health';
    case 'node':
    case 'vm':
      return clusterHref(`${kind}s`, name);
    case 'region':
      return `/cluster/regions?impact=${encodeURIComponent(name)}`;
    case 'server':
    case 'edge':
    case 'pool':
    case 'disk':
    case 'template':
      return `/cluster/${kind}s`;
    case 'env':
      return inOrg('apps', project, app, env);
    case 'volume':
      return inOrg('volumes', id);
    case 'alert_channel':
      return org ? inOrg('alerts') : '/cluster/alerts';
    case 'budget':
      return inOrg('billing');
    case 'database':
      return inOrg('databases', id);
    case 'site_host':
      return inOrg('site-hosts', id);
    case 'sites':
      return inOrg('site-updates');
    case 'site_env':
      return inOrg('sites', ...name.split('/'));
  }
}

const ENV_TABS: [RegExp, string][] = [
  [/^deploy_/, '/deploys'],
  [/^instances_failing$/, '/logs'],
  [/^scheduled_task_/, '/tasks'],
  [/^(certificate|route)_/, '/routes'],
];

export function problemHref({ code, target }: Pick<Schema<'ActiveProblem'>, 'code' | 'target'>): string {
  if (/^(recovery_in_progress|orphans_found|doctor_backups)$/.test(code)) return '/cluster/recovery';
  if (code.startsWith('site_update_')) return targetHref({ ...target, kind: 'sites' });
  if (code === 'cluster_backup_failed') return '/cluster/servers';
  if (code === 'doctor_nodes' && target.kind === 'cluster') return '/cluster/nodes';
  const tab = target.kind === 'env' ? ENV_TABS.find(([codes]) => codes.test(code))?.[1] : undefined;
  return targetHref(target) + (tab ?? '');
}

export function operationHref({
  id,
  kind,
  target,
}: Pick<Schema<'RunningOperation'>, 'id' | 'kind' | 'target'>): string {
  if (kind === 'site_update_run') return `${targetHref(target)}/${id}`;
  if (kind === 'site_job') return orgHref({ name: target.org ?? '' }, `/jobs/${id}`);
  if (target.kind === 'cluster') return '/cluster/servers';
  return targetHref(target) + (kind === 'deploy' || kind === 'task' ? `/${kind}s/${id}` : '');
}
