import { hasGrantIn, hasOnlyParts, orgHref, useSession } from '../api';
import type { Area, NavEntry } from './area';

export const areas = Object.values(
  import.meta.glob<Area>(['../*/index.{ts,tsx}', '!../api/*', '!../ui/*'], { eager: true, import: 'default' }),
);

/** Returns the navigation entries that apply to the user, with their final URLs. */
export function useNavEntries(): NavEntry[] {
  const { caller, org } = useSession();
  return areas
    .flatMap((area) => area.nav ?? [])
    .filter((entry) => (caller.operator || !entry.operator) && (org !== undefined || !entry.href.includes(':org')))
    .filter(
      ({ href, grants }) =>
        !hasOnlyParts(org) || !href.includes(':org') || grants === 'any' || (grants && hasGrantIn(org, grants)),
    )
    .map((entry) => ({ ...entry, href: org ? entry.href.replace('/orgs/:org', orgHref(org)) : entry.href }))
    .sort((a, b) => a.order - b.order);
}
