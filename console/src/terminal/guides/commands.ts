// The API calls behind the steps of the guides. Each returns the text that its step prints.
import { get, list, send, type EnvContext } from '../../api';
import { formatBytes, formatRelative } from '../../ui';

const envPath = ({ org, env }: EnvContext) => ({ org_id: org.org_id, env_id: env.id });

/** Aligns rows in columns below a header, or returns `empty` if there are none. */
function table(header: string[], rows: string[][], empty: string): string {
  if (rows.length === 0) return empty;
  const all = [header, ...rows];
  const widths = header.map((_, column) => Math.max(...all.map((row) => row[column]?.length ?? 0)));
  const line = (row: string[]) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ');
  return all.map((row) => line(row).trimEnd()).join('\n');
}

async function recentDeploys(context: EnvContext, limit: number) {
  return (await get('/v1/orgs/{org_id}/envs/{env_id}/deploys', envPath(context), { limit, order: 'desc' })).items;
}

async function releaseName({ org }: EnvContext, release_id: string): Promise<string> {
  return `v${(await get('/v1/orgs/{org_id}/releases/{release_id}', { org_id: org.org_id, release_id })).number}`;
}

export async function listApps(org_id: string): Promise<string> {
  const apps = await list('/v1/orgs/{org_id}/apps', { org_id });
  const rows = apps.map(({ id, name, created_at }) => [id, name, formatRelative(created_at)]);
  return table(['ID', 'NAME', 'CREATED'], rows, 'This org has no apps yet.');
}

export async function status(context: EnvContext): Promise<string> {
  const [[latest], processes] = await Promise.all([
    recentDeploys(context, 1),
    list('/v1/orgs/{org_id}/envs/{env_id}/processes', envPath(context)),
  ]);
  if (!latest) return 'This environment was never deployed.';
  const rows = processes.map(({ process_type, desired, actual }) => [
    process_type,
    `${actual.ready}/${desired.wanted}`,
  ]);
  return [
    `Latest ${latest.kind}: ${await releaseName(context, latest.release_id)}, ${latest.status}`,
    table(['PROCESS', 'READY'], rows, 'No processes.'),
  ].join('\n\n');
}

export async function listInstances(context: EnvContext): Promise<string> {
  const instances = await list('/v1/orgs/{org_id}/envs/{env_id}/instances', envPath(context));
  const rows = instances.map((it) => [it.id, it.process_type, it.status, `${it.restart_count}`, it.reason_code ?? '']);
  return table(['ID', 'PROCESS', 'STATUS', 'RESTARTS', 'REASON'], rows, 'No instances.');
}

export async function logs(context: EnvContext, limit: number, grep?: string): Promise<string> {
  const { items } = await get('/v1/orgs/{org_id}/envs/{env_id}/logs', envPath(context), { limit, grep });
  const lines = items.map((record) => {
    if (record.type === 'log') return `${record.ts} ${record.process_type} ${record.line}`;
    return record.type === 'gap' ? `[${record.count} lines were lost]` : `[node ${record.node_id} did not respond]`;
  });
  return lines.join('\n') || 'No log lines.';
}

export async function listDeploys(context: EnvContext): Promise<string> {
  const rows = await Promise.all(
    (await recentDeploys(context, 10)).map(async (deploy) => [
      deploy.id,
      deploy.kind,
      await releaseName(context, deploy.release_id),
      deploy.status,
      formatRelative(deploy.created_at),
    ]),
  );
  return table(['ID', 'KIND', 'RELEASE', 'STATUS', 'CREATED'], rows, 'This environment was never deployed.');
}

/** Chooses the release as `vt rollback` does: the latest one that was deployed successfully and is not the current one. */
export async function rollBack(context: EnvContext, key: string): Promise<string> {
  const deploys = await recentDeploys(context, 200);
  const [latest] = deploys;
  const previous = deploys.find((deploy) => deploy.status === 'succeeded' && deploy.release_id !== latest?.release_id);
  if (!latest || !previous) throw new Error('there is no earlier release to roll back to');
  const name = await releaseName(context, previous.release_id);
  await send(
    'post',
    '/v1/orgs/{org_id}/deploys/{deploy_id}/rollbacks',
    { org_id: context.org.org_id, deploy_id: latest.id },
    { body: { release_id: previous.release_id }, key },
  );
  return `Started the rollback to ${name}.`;
}

export async function listSecrets(context: EnvContext): Promise<string> {
  const { keys } = await get('/v1/orgs/{org_id}/envs/{env_id}/secrets', envPath(context));
  const rows = keys.map(({ name, size_bytes }) => [name, size_bytes === null ? '' : formatBytes(size_bytes)]);
  return table(['KEY', 'SIZE'], rows, 'This environment has no secrets.');
}

export async function setSecret(context: EnvContext, name: string, value: string, key: string): Promise<string> {
  const base64 = btoa(Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join(''));
  const options = { body: { set: { [name]: { base64 } } }, key };
  const { receipt } = await send('patch', '/v1/orgs/{org_id}/envs/{env_id}/secrets', envPath(context), options);
  return receipt.status === 'unchanged' ? `${name} already has this value.` : `Set ${name}.`;
}
