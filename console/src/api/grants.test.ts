import { expect, it } from 'vitest';
import { grantsAllow } from './grants';

const adminOn = (resource_path: string) => ({
  grants: [{ role: 'admin', resource: '', resource_path, scopes: ['orgs:admin', 'deploys:write'] }],
});

it.each([
  ['project/web', '/orgs/acme/apps/web/shop/prod/logs', true],
  ['project/web', '/orgs/acme/apps/website/shop/prod', false],
  ['env/web/shop/staging', '/orgs/acme/apps/web/shop/prod', false],
  ['site/web', '/orgs/acme/sites/web/production', true],
  ['site/web', '/orgs/acme/apps/web/shop/prod', false],
  ['project/web', '/orgs/acme/volumes/vol_1', true],
  ['project/web', '/orgs/acme/members', false],
])('a grant on %s applies to %s: %s', (resource, url, allowed) => {
  expect(grantsAllow('admin', adminOn(resource), url)).toBe(allowed);
});
