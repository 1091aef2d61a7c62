// What a user's grants allow on the current page. This only enables buttons; the server decides each request.
import type { Requirement } from './roles';
import type { Schema } from './types';

type Access = Pick<Schema<'Caller'>['orgs'][number], 'scopes' | 'grants'>;

/** Whether the user has access only to parts of the org. */
export const hasOnlyParts = (org: Access | undefined) => org?.scopes?.length === 0;

/** Returns the scopes that the user has anywhere in the org. */
export const scopesAnywhere = ({ scopes = [], grants = [] }: Access) => [
  ...scopes,
  ...grants.flatMap((grant) => grant.scopes),
];

/** Whether the user has a grant on a site, or on a project, app or environment. */
export const hasGrantIn = (org: Access | undefined, area: 'sites' | 'apps') =>
  org?.grants?.some((grant) => grant.resource_path.startsWith('site/') === (area === 'sites')) ?? false;

/** The pages whose URL does not show which grant contains their resource. */
const UNRESOLVED = /^\/(orgs\/[^/]+(\/(apps(\/launch)?|backups|(volumes|databases|jobs)(\/.*)?))?$|terminal\/)/;

function contains(resourcePath: string, url: string): boolean {
  const [kind, ...names] = resourcePath.split('/');
  const page = url.split('/').slice(3);
  return kind === 'org' || [kind === 'site' ? 'sites' : 'apps', ...names].every((name, index) => page[index] === name);
}

export function grantsAllow(needs: Requirement, { grants = [] }: Access, url: string): boolean {
  const scopes = grants
    .filter((grant) => contains(grant.resource_path, url) || UNRESOLVED.test(url))
    .flatMap((grant) => grant.scopes);
  switch (needs) {
    case 'developer':
      return scopes.some((scope) => scope.endsWith(':write'));
    case 'exec':
      return scopes.includes('exec:write') || scopes.includes('sites:login');
    case 'admin':
      return scopes.includes('orgs:admin');
    case 'owner':
    case 'operator':
      return false;
  }
}
