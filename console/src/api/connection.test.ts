import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { searchEnvironments } from '../apps/search';
import { list, send } from './client';
import type { Caller, Membership } from './session';
import { followStream, type StreamState } from './stream';
import { sessionHooks } from './transport';

let requests: Request[];

/** Answers requests with the given responses in order, and whoami with a session. */
function serve(...responses: Response[]) {
  vi.stubGlobal('fetch', (request: Request) => {
    if (request.url.endsWith('/whoami')) return Promise.resolve(Response.json({ session: { csrf_token: 'csrf' } }));
    requests.push(request);
    const response = responses.shift();
    return response ? Promise.resolve(response) : Promise.reject(new TypeError('connection refused'));
  });
}

const problem = (status: number, code: string) => Response.json({ code, detail: code }, { status });

beforeEach(() => {
  requests = [];
  vi.stubGlobal('location', { origin: 'http://127.0.0.1' });
  vi.stubGlobal('document', new EventTarget());
});
afterEach(() => vi.unstubAllGlobals());

describe('the environments of an org', () => {
  it('cost three requests, however many apps there are', async () => {
    const names = ['b', 'c', 'a'];
    serve(
      Response.json({ items: [{ id: 'prj', name: 'web' }] }),
      Response.json({ items: names.map((name) => ({ id: `app_${name}`, project_id: 'prj', name })) }),
      Response.json({ items: [...names, 'unknown'].map((name) => ({ app_id: `app_${name}`, name: 'prod' })) }),
    );
    const found = await searchEnvironments({ caller: {} as Caller, org: { org_id: 'org', name: 'dev' } as Membership });
    expect(found.map(({ href }) => href)).toEqual(['a', 'b', 'c'].map((app) => `/orgs/dev/apps/web/${app}/prod`));
    expect(requests).toHaveLength(3);
  });
});

describe('send', () => {
  const create = () => send('post', '/v1/users', {}, { body: { email: 'a@example.com' }, key: 'key' });

  it('repeats the same request after step-up authentication', async () => {
    serve(problem(403, 'step_up_required'), Response.json({}));
    sessionHooks.stepUp = () => Promise.resolve(true);
    await create();
    expect(requests.map(({ headers }) => [headers.get('Idempotency-Key'), headers.get('X-CSRF-Token')])).toEqual([
      ['key', 'csrf'],
      ['key', 'csrf'],
    ]);
    expect(await requests[1]?.json()).toEqual({ email: 'a@example.com' });
  });

  it('fails if the user cancels step-up authentication', async () => {
    serve(problem(403, 'step_up_required'));
    sessionHooks.stepUp = () => Promise.resolve(false);
    await expect(create()).rejects.toMatchObject({ code: 'step_up_required' });
  });

  it('retries a rejected CSRF token only once', async () => {
    serve(problem(403, 'csrf_failed'), problem(403, 'csrf_failed'), Response.json({}));
    await expect(create()).rejects.toMatchObject({ code: 'csrf_failed' });
    expect(requests).toHaveLength(2);
  });
});

describe('list', () => {
  it('follows the cursor to the last page', async () => {
    serve(Response.json({ items: [1], next_cursor: 'next' }), Response.json({ items: [2], next_cursor: null }));
    expect(await list('/v1/users', {})).toEqual([1, 2]);
    expect(requests[1]?.url).toContain('cursor=next');
  });
});

describe('followStream', () => {
  it('resumes from its cursor and stops at a permanent error', async () => {
    serve(new Response('{"cursor":"7"}\n{"cursor":"8"'), problem(503, 'unavailable'), problem(404, 'not_found'));
    const received: unknown[] = [];
    const last = await new Promise<StreamState>((resolve) =>
      followStream('http://127.0.0.1/stream', {
        onMessages: (messages) => received.push(...messages),
        onState: (state) => typeof state !== 'string' && resolve(state),
      }),
    );
    expect(received).toEqual([{ cursor: '7' }]);
    expect(requests.map(({ headers }) => headers.get('Last-Event-ID'))).toEqual([null, '7', '7']);
    expect(last).toMatchObject({ code: 'not_found' });
  }, 30_000);
});
