/** What an action requires: a minimum role in the current org, the org's permission to run commands, or the operator flag. */
export type Requirement = 'developer' | 'admin' | 'owner' | 'exec' | 'operator';

export interface Grants {
  operator: boolean;
  role: string | undefined;
  developersMayExec: boolean;
}

const ROLES = ['readonly', 'developer', 'admin', 'owner'];

/** Returns why the user cannot perform an action, or undefined if they can. The server enforces the same rules. */
export function denial(needs: Requirement, { operator, role, developersMayExec }: Grants): string | undefined {
  if (needs === 'operator') return operator ? undefined : 'Requires a cluster operator';
  const minimum = needs !== 'exec' ? needs : developersMayExec ? 'developer' : 'admin';
  return ROLES.indexOf(role ?? '') >= ROLES.indexOf(minimum) ? undefined : `Requires the ${minimum} role`;
}
