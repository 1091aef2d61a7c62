import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { useLocation } from 'wouter-preact';
import { get } from './client';
import { grantsAllow } from './grants';
import { queryClient, useGet } from './queries';
import { denial, type Requirement } from './roles';
import { isSessionError } from './transport';
import type { Schema } from './types';

export type Caller = Schema<'Caller'>;
export type Membership = Caller['orgs'][number];

/** Reads the signed-in user, or null if there is none. */
export const callerQuery = {
  queryKey: ['/v1/auth/whoami'],
  queryFn: () =>
    get('/v1/auth/whoami', {}).catch((error: unknown) => {
      if (isSessionError(error)) return null;
      throw error;
    }),
};

/** Reloads the user after a sign-in or sign-out, and drops the data of the previous session. */
export async function sessionChanged() {
  queryClient.removeQueries({ type: 'inactive' });
  await queryClient.refetchQueries();
}

export const SessionContext = createContext<{ caller: Caller; org: Membership | undefined } | undefined>(undefined);

/** Returns the signed-in user and the current org: the one in the URL, or else the one last visited. */
export function useSession() {
  const session = useContext(SessionContext);
  if (!session) throw new Error('useSession requires a signed-in user');
  return session;
}

/** Returns the current org, on pages below `/orgs/:org`. */
export function useOrg(): Membership {
  const { org } = useSession();
  if (!org) throw new Error('useOrg requires an org');
  return org;
}

/** Returns why the user cannot perform an action in the current org, or undefined if they can. */
export function useDenial(needs: Requirement | undefined): string | undefined {
  const session = useContext(SessionContext);
  const org = session?.org;
  const settings = useGet(
    '/v1/orgs/{org_id}',
    { org_id: org?.org_id ?? '' },
    { enabled: needs === 'exec' && org?.role === 'developer' },
  );
  const [url] = useLocation();
  if (needs && org && grantsAllow(needs, org, url)) return undefined;
  return (
    needs &&
    denial(needs, {
      operator: session?.caller.operator ?? false,
      role: org?.role,
      developersMayExec: settings.data?.developers_may_exec ?? false,
    })
  );
}
