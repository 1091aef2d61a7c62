// The browser's part of a sign-in at an identity provider.
import { send, type Schema } from '../api';

export interface SsoRequest {
  provider: string;
  /** The path to open afterwards. */
  next: string;
  /** Links the identity to the signed-in user. */
  link?: boolean;
  invitation?: string;
  reauthenticate?: boolean;
}

const STORAGE_KEY = 'vt.sso';

/** A step-up runs in a second tab, which passes the provider's response to the first one through this channel. */
export const STEP_UP_CHANNEL = 'vt.sso';

export async function startFlow(provider: string, reauthenticate = false) {
  const flow = await send('post', '/v1/auth/sso/start', {}, { body: { provider, reauthenticate } });
  const { origin } = new URL(flow.redirect_uri);
  if (origin !== location.origin) throw new Error(`single sign-on works only at ${origin}; open the console there`);
  return flow;
}

export async function goToProvider(request: SsoRequest) {
  const flow = await startFlow(request.provider, request.reauthenticate);
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ ...request, ...flow }));
  location.assign(flow.url);
}

/** Whether the provider's redirect belongs to the flow. */
export function answers(response: URL, flow: Schema<'SsoFlow'>): boolean {
  return response.searchParams.get('state') === flow.state && response.pathname === new URL(flow.redirect_uri).pathname;
}

export function codeOf({ searchParams }: URL): string {
  const code = searchParams.get('code');
  if (code) return code;
  throw new Error(
    `the provider reported: ${searchParams.get('error_description') ?? searchParams.get('error') ?? 'no code'}`,
  );
}

/** Completes the flow that this tab started and returns the path to open, or undefined if it started none. */
export async function finishFlow(response: URL): Promise<string | undefined> {
  const pending = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null') as (SsoRequest & Schema<'SsoFlow'>) | null;
  if (!pending || !answers(response, pending)) return undefined;
  sessionStorage.removeItem(STORAGE_KEY);
  const { provider, flow, invitation, link, next } = pending;
  const body = { provider, flow, invitation, code: codeOf(response) };
  await send('post', link ? '/v1/auth/sso/link' : '/v1/auth/sso/login', {}, { body });
  return next;
}
