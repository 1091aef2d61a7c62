import { createFinalURL, createQuerySerializer, defaultPathSerializer } from 'openapi-fetch';
import { transport } from './transport';
import type { Body, Item, ListPath, Method, PathOf, PathParams, Query, Result } from './types';

const PAGE_SIZE = 200;
const DEFAULT_MAX_ITEMS = 5000;

const querySerializer = createQuerySerializer();

/** Returns the absolute URL of an API path. Query parameters that are undefined or empty are omitted. */
export function apiUrl<P extends string>(template: P, path: PathParams<P>, query: Query = {}): string {
  const given = Object.fromEntries(Object.entries(query).filter(([, value]) => value !== ''));
  return createFinalURL(template, {
    baseUrl: location.origin,
    params: { path, query: given },
    querySerializer,
    pathSerializer: defaultPathSerializer,
  });
}

/** The only place where a response is trusted to match the OpenAPI document; the server's tests check that it does. */
async function requestJson<T>(url: string, init: RequestInit): Promise<T> {
  const response = await transport(new Request(url, init));
  return (await response.json()) as T;
}

export function get<P extends PathOf<'get'>>(template: P, path: PathParams<P>, query?: Query, signal?: AbortSignal) {
  return requestJson<Result<'get', P>>(apiUrl(template, path, query), { signal });
}

/** Reads a list page by page, up to `max` items. */
export async function list<P extends ListPath>(
  template: P,
  path: PathParams<P>,
  query: Query = {},
  { max = DEFAULT_MAX_ITEMS, signal }: { max?: number; signal?: AbortSignal } = {},
): Promise<Item<P>[]> {
  const items: Item<P>[] = [];
  let cursor: string | undefined;
  do {
    const url = apiUrl(template, path, { limit: Math.min(PAGE_SIZE, max), ...query, cursor });
    const page = await requestJson<{ items: Item<P>[]; next_cursor?: string | null }>(url, { signal });
    items.push(...page.items);
    cursor = page.items.length > 0 ? (page.next_cursor ?? undefined) : undefined;
  } while (cursor && items.length < max);
  return items.slice(0, max);
}

interface SendOptions<B> {
  body?: B;
  query?: Query;
  /** The idempotency key. */
  key?: string;
  /** The `resource_version` that the change is based on. */
  ifMatch?: number;
}

/** Sends a mutation. */
export function send<M extends Exclude<Method, 'get'>, P extends PathOf<M>>(
  method: M,
  template: P,
  path: PathParams<P>,
  { body, query, key, ifMatch }: SendOptions<Body<M, P>> = {},
) {
  const headers = new Headers();
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  if (key !== undefined) headers.set('Idempotency-Key', key);
  if (ifMatch !== undefined) headers.set('If-Match', `"${ifMatch}"`);
  return requestJson<Result<M, P>>(apiUrl(template, path, query), {
    method: method.toUpperCase(),
    headers,
    body: body === undefined ? undefined : JSON.stringify(body),
  });
}
