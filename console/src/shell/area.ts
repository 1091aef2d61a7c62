import type { ComponentType } from 'preact';
import type { Caller, Membership } from '../api';
import type { IconName } from '../ui';

export interface AreaRoute {
  /** A wouter pattern. The shell resolves `/orgs/:org` before it renders the page; read other parameters with `useParams`. */
  path: string;
  /** The page; wrap it in `lazy` from preact/compat to load it on demand. */
  page: ComponentType;
  operator?: boolean;
}

export const NAV_GROUPS = ['Org', 'WordPress', 'Compute', 'Cluster', 'Tools', 'Account'] as const;

export interface NavEntry {
  group: (typeof NAV_GROUPS)[number];
  label: string;
  icon: IconName;
  /** `:org` is replaced with the current org's name. */
  href: string;
  /** The position within the group; lower comes first. */
  order: number;
  /** Shows an org's page also to users who have only grants of this kind. */
  grants?: 'apps' | 'sites' | 'any';
  operator?: boolean;
}

export interface SearchItem {
  /** The resource type, such as "Node". */
  kind: string;
  label: string;
  /** Secondary text, which is also searched. */
  detail?: string;
  /** Lets users find the resource by pasting its id. */
  id?: string;
  href: string;
}

/** Lists resources for Ctrl+K. It is called each time the palette opens. */
export type SearchSource = (session: { caller: Caller; org: Membership | undefined }) => Promise<SearchItem[]>;

/** A part of the console. Each `src/<area>/index.ts` exports one as its default. */
export interface Area {
  routes: AreaRoute[];
  nav?: NavEntry[];
  search?: SearchSource[];
}
