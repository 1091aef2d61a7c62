import { lazy } from 'preact/compat';
import { list, orgHref } from '../api';
import type { Area } from '../shell/area';

const page = (name: keyof typeof import('./pages')) => lazy(async () => ({ default: (await import('./pages'))[name] }));

export default {
  routes: [
    { path: '/orgs/:org/members', page: page('Members') },
    { path: '/orgs/:org/members/review', page: page('AccessReview') },
    { path: '/orgs/:org/service-principals', page: page('Principals') },
    { path: '/orgs/:org/audit', page: page('OrgAudit') },
    { path: '/cluster/users', page: page('Users'), operator: true },
    { path: '/cluster/audit', page: page('ClusterAudit'), operator: true },
    { path: '/orgs/:org/security', page: page('Policy') },
    { path: '/cluster/sso', page: page('Providers'), operator: true },
    { path: '/account/profile', page: page('Profile') },
    { path: '/account/tokens', page: page('Tokens') },
  ],
  nav: [
    { group: 'Org', label: 'Members', icon: 'users', href: '/orgs/:org/members', order: 70 },
    { group: 'Org', label: 'Service principals', icon: 'key', href: '/orgs/:org/service-principals', order: 80 },
    { group: 'Org', label: 'Audit log', icon: 'shield', href: '/orgs/:org/audit', order: 90 },
    { group: 'Cluster', label: 'Users', icon: 'users', href: '/cluster/users', order: 60, operator: true },
    { group: 'Cluster', label: 'Cluster audit log', icon: 'shield', href: '/cluster/audit', order: 70, operator: true },
    { group: 'Cluster', label: 'Single sign-on', icon: 'key', href: '/cluster/sso', order: 65, operator: true },
    { group: 'Org', label: 'Security', icon: 'shield', href: '/orgs/:org/security', order: 85 },
    { group: 'Account', label: 'Profile', icon: 'user', href: '/account/profile', order: 10 },
    { group: 'Account', label: 'Tokens', icon: 'key', href: '/account/tokens', order: 20 },
  ],
  search: [
    async ({ caller }) =>
      (caller.operator ? await list('/v1/users', {}) : []).map(({ id, email, display_name }) => ({
        kind: 'User',
        id,
        label: email,
        detail: display_name,
        href: '/cluster/users',
      })),
    async ({ org }) =>
      org
        ? (await list('/v1/orgs/{org_id}/members', { org_id: org.org_id })).map(({ id, email, role }) => ({
            kind: 'Member',
            id,
            label: email,
            detail: role,
            href: orgHref(org, '/members'),
          }))
        : [],
    async ({ org }) =>
      org
        ? (await list('/v1/orgs/{org_id}/service-principals', { org_id: org.org_id })).map(({ id, name }) => ({
            kind: 'Service principal',
            id,
            label: name,
            href: orgHref(org, '/service-principals'),
          }))
        : [],
  ],
} satisfies Area;
