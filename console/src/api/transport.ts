import { isRecord } from '../lib/guards';
import { ApiError, hasCode } from './problem';

const TIMEOUT_MS = 120_000;

/** Operations that take credentials themselves; their `step_up_required` asks for an authenticator code in the same form. */
const TAKES_CREDENTIALS = /^\/v1\/auth\/(login|step-up|password|links\/redeem)$/;

/** Operations that need no session. */
const ANONYMOUS = /^\/v1\/(bootstrap|auth\/(login|invitations\/accept|links\/redeem|sso\/(start|login)))$/;

/** Callbacks into the user interface, set by the shell. */
export const sessionHooks = {
  /** Asks the user to authenticate again; resolves to false if they cancel. */
  stepUp: (): Promise<boolean> => Promise.resolve(false),
  /** Reports that the server rejected the session cookie. */
  rejected: () => {},
};

let cachedCsrfToken: string | undefined;

/** Returns the session's CSRF token. It is held only in memory. */
export async function csrfToken(): Promise<string> {
  if (cachedCsrfToken === undefined) {
    const caller: unknown = await (await transport(new Request(`${location.origin}/v1/auth/whoami`))).json();
    const token = isRecord(caller) && isRecord(caller.session) ? caller.session.csrf_token : undefined;
    cachedCsrfToken = typeof token === 'string' ? token : '';
  }
  return cachedCsrfToken;
}

export function isSessionError(error: unknown): boolean {
  return hasCode(error, 'unauthorized', 'token_expired', 'token_revoked', 'user_disabled');
}

/** Sends a request without a timeout and throws {@link ApiError} unless it succeeds. */
export async function fetchOrThrow(request: Request, signal = request.signal): Promise<Response> {
  const response = await fetch(request, { signal }).catch((cause: unknown) => {
    if (request.signal.aborted) throw cause;
    throw new ApiError(0, { code: 'unreachable', detail: 'the server is unreachable' });
  });
  if (response.ok) return response;
  const error = new ApiError(response.status, await response.json().catch(() => undefined));
  if (isSessionError(error) && !request.url.endsWith('/whoami')) sessionHooks.rejected();
  throw error;
}

/** Sends a request as the signed-in user. A write is retried once with a new CSRF token, and once after step-up authentication. */
export async function transport(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname;
  const attempt = async () => {
    const copy = request.clone();
    const write = request.method !== 'GET';
    if (write && !ANONYMOUS.test(path)) copy.headers.set('X-CSRF-Token', await csrfToken());
    const response = await fetchOrThrow(copy, AbortSignal.any([request.signal, AbortSignal.timeout(TIMEOUT_MS)]));
    // Most writes below /v1/auth replace the cookie, and with it the CSRF token.
    if (write && path.startsWith('/v1/auth/')) cachedCsrfToken = undefined;
    return response;
  };
  return attempt()
    .catch((error: unknown) => {
      // Another tab has replaced the cookie.
      if (!hasCode(error, 'csrf_failed')) throw error;
      cachedCsrfToken = undefined;
      return attempt();
    })
    .catch(async (error: unknown) => {
      const stepUp = hasCode(error, 'step_up_required') && !TAKES_CREDENTIALS.test(path);
      if (stepUp && (await sessionHooks.stepUp())) return attempt();
      throw error;
    });
}
