// The scopes of a token or a service principal, and the resource that it is restricted to.
import { scopesAnywhere, useEnvironments, useSession } from '../../api';
import { plural, shortId, type Words } from '../../ui';

const MAX_SCOPES_SHOWN = 3;

/** Returns the projects, apps and environments of the current org, labelled by their paths. */
export function useResources() {
  const { org } = useSession();
  const environments = useEnvironments(org).data ?? [];
  const labels = new Map<string, string>([
    ...(org ? [[org.org_id, `Org ${org.name}`] as const] : []),
    ...environments.map(({ project }) => [project.id, `Project ${project.name}`] as const),
    ...environments.map(({ project, app }) => [app.id, `App ${project.name}/${app.name}`] as const),
    ...environments.map(
      ({ project, app, env }) => [env.id, `Environment ${project.name}/${app.name}/${env.name}`] as const,
    ),
  ]);
  return {
    options: [...labels].map(([value, label]) => ({ value, label })),
    label: (id: string) => labels.get(id) ?? shortId(id),
  };
}

/** Returns the scopes that the user can pass on. */
export function useScopes(holder: 'token' | 'principal'): string[] {
  const { caller, org } = useSession();
  const held = holder === 'token' ? caller.orgs.flatMap(scopesAnywhere) : (org?.scopes ?? []);
  return caller.token.scopes.filter((scope) => held.includes(scope) || (holder === 'token' && caller.operator));
}

export function scopeFlags(scopes: string[]): Words {
  return (scopes.length > 0 ? scopes : ['SCOPE']).map((scope) => ['--scope', scope]);
}

export function Scopes({ scopes }: { scopes: string[] }) {
  const list = <span class="mono">{scopes.join(', ')}</span>;
  if (scopes.length <= MAX_SCOPES_SHOWN) return list;
  return (
    <details>
      <summary>{plural(scopes.length, 'scope')}</summary>
      {list}
    </details>
  );
}
