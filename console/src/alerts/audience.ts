/** Whose alerts and channels a page shows. An org and the cluster have the same endpoints, under different paths. */
export interface Audience {
  base: '/v1/orgs/{org_id}' | '/v1/cluster';
  path: { org_id: string };
  /** The flags that select it in a command. */
  flags: string[];
  /** What changing a channel requires. */
  needs: 'admin' | 'operator';
}

export const CLUSTER: Audience = { base: '/v1/cluster', path: { org_id: '' }, flags: ['--cluster'], needs: 'operator' };

export function orgAudience({ org_id, name }: { org_id: string; name: string }): Audience {
  return { base: '/v1/orgs/{org_id}', path: { org_id }, flags: ['--org', name], needs: 'admin' };
}
