import { describe, expect, it } from 'vitest';
import { affects } from './invalidation';
import { denial } from './roles';

describe('affects', () => {
  const event = { aggregate_type: 'instance', org_id: 'o1', app_id: 'a1', env_id: 'e1' };
  const status = (env_id: string) => ['/v1/orgs/{org_id}/envs/{env_id}/status', { org_id: 'o1', env_id }];

  it("reloads the event's environment and no other", () => {
    expect([affects(event, status('e1')), affects(event, status('e2'))]).toEqual([true, false]);
  });

  it('reloads every environment for an event without an owner', () => {
    expect(affects({ aggregate_type: 'node' }, status('e2'))).toBe(true);
  });

  it('reloads the list of apps only for app events', () => {
    const apps = ['/v1/orgs/{org_id}/apps', { org_id: 'o1' }];
    expect([affects(event, apps), affects({ ...event, aggregate_type: 'app' }, apps)]).toEqual([false, true]);
  });

  it('ignores audit events, which reads cause', () => {
    expect(affects({ aggregate_type: 'audit' }, ['/v1/audit', {}])).toBe(false);
  });
});

describe('denial', () => {
  const developer = { operator: false, role: 'developer', developersMayExec: false };

  it('names the lowest role that is allowed', () => {
    expect(denial('developer', developer)).toBeUndefined();
    expect(denial('admin', developer)).toBe('Requires the admin role');
  });

  it('lets developers run commands only if the org allows it', () => {
    expect(denial('exec', developer)).toBe('Requires the admin role');
    expect(denial('exec', { ...developer, developersMayExec: true })).toBeUndefined();
  });

  it('keeps org roles and the operator flag independent', () => {
    expect(denial('operator', { ...developer, role: 'owner' })).toBeDefined();
    expect(denial('developer', { ...developer, operator: true, role: undefined })).toBeDefined();
  });
});
