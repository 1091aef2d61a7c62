import { useList, useSession } from '../api';
import { shortId } from '../ui';

/** Returns a function that names the users, principals, orgs, nodes and VMs that the caller can read, and shortens other ids. */
export function useActorNames(): (id: string) => string {
  const { caller, org } = useSession();
  const path = { org_id: org?.org_id ?? '' };
  const inOrg = { enabled: org !== undefined, poll: false, query: { include_deleted: true } } as const;
  const asOperator = { enabled: caller.operator, poll: false } as const;
  const users = useList('/v1/users', {}, asOperator);
  const nodes = useList('/v1/nodes', {}, asOperator);
  const vms = useList('/v1/vms', {}, asOperator);
  const members = useList('/v1/orgs/{org_id}/members', path, inOrg);
  const principals = useList('/v1/orgs/{org_id}/service-principals', path, inOrg);
  const names = new Map<string | null, string>([
    ...caller.orgs.map(({ org_id, name }) => [org_id, name] as const),
    ...(members.data ?? []).flatMap(({ id, user_id, email }) => [[id, email] as const, [user_id, email] as const]),
    ...(users.data ?? []).map(({ id, email }) => [id, email] as const),
    ...[principals, nodes, vms]
      .flatMap(({ data }): { id: string; name: string }[] => data ?? [])
      .map(({ id, name }) => [id, name] as const),
  ]);
  return (id) => names.get(id) ?? shortId(id);
}
