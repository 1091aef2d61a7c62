import { describe, expect, it } from 'vitest';
import { isComplete, operationHref, problemHref, targetHref } from './lists';

const env = { kind: 'env', name: 'shop/prod', org: 'acme', project: 'web', app: 'shop', env: 'prod' } as const;

describe('an empty list', () => {
  const data = { checked: ['deploys'], unreadable: [] };

  it('is complete if every source was read', () => {
    expect(isComplete({ data, error: null })).toBe(true);
  });

  it('proves nothing while it loads, after a failed reload, or without all sources', () => {
    expect(isComplete({ data: undefined, error: null })).toBe(false);
    expect(isComplete({ data, error: new Error('unreachable') })).toBe(false);
    expect(isComplete({ data: { ...data, unreadable: ['pools'] }, error: null })).toBe(false);
    expect(isComplete({ data: { ...data, checked: [] }, error: null })).toBe(false);
  });
});

describe('links', () => {
  it('lead to the resource', () => {
    expect(targetHref({ kind: 'vm', name: 'db' })).toBe('/cluster/vms/db');
    expect(targetHref({ kind: 'volume', id: 'vol_1', name: 'data', org: 'acme' })).toBe('/orgs/acme/volumes/vol_1');
    expect(targetHref({ kind: 'site_env', name: 'blog/staging', org: 'acme' })).toBe('/orgs/acme/sites/blog/staging');
  });

  it('lead to the tab that explains a problem', () => {
    expect(problemHref({ code: 'certificate_failed', target: env })).toBe('/orgs/acme/apps/web/shop/prod/routes');
    expect(problemHref({ code: 'of_a_newer_server', target: env })).toBe('/orgs/acme/apps/web/shop/prod');
  });

  it('lead to the page of an operation', () => {
    expect(operationHref({ id: 'dep_1', kind: 'deploy', target: env })).toBe(
      '/orgs/acme/apps/web/shop/prod/deploys/dep_1',
    );
    const site = { kind: 'site_env', name: 'blog', org: 'acme' } as const;
    expect(operationHref({ id: 'job_1', kind: 'site_job', target: site })).toBe('/orgs/acme/jobs/job_1');
  });
});
