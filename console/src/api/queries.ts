import { QueryClient, useQuery } from '@tanstack/preact-query';
import { get, list } from './client';
import { ApiError } from './problem';
import type { ListPath, PathOf, PathParams, Query } from './types';

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      // The event stream invalidates queries. The interval covers state that has no events, such as heartbeats.
      staleTime: 10_000,
      refetchInterval: 30_000,
      networkMode: 'always',
      retry: (failures, error) => failures < 2 && error instanceof ApiError && error.transient,
    },
  },
});

export interface ReadOptions {
  query?: Query;
  enabled?: boolean;
  /** Milliseconds between reloads, for state that changes without events; false disables them. */
  poll?: number | false;
}

const timing = ({ enabled = true, poll }: ReadOptions) => ({
  enabled,
  ...(poll === undefined ? {} : { refetchInterval: poll }),
});

/** The options of {@link useGet}, for `useQueries` and `queryClient.fetchQuery`. */
export function getQuery<P extends PathOf<'get'>>(template: P, path: PathParams<P>, options: ReadOptions = {}) {
  return {
    queryKey: [template, { ...options.query, ...path }],
    queryFn: ({ signal }: { signal: AbortSignal }) => get(template, path, options.query, signal),
    ...timing(options),
  };
}

/** The options of {@link useList}, for `useQueries` and `queryClient.fetchQuery`. */
export function listQuery<P extends ListPath>(
  template: P,
  path: PathParams<P>,
  options: ReadOptions & { max?: number } = {},
) {
  return {
    queryKey: [template, { ...options.query, ...path }, 'list', options.max],
    queryFn: ({ signal }: { signal: AbortSignal }) => list(template, path, options.query, { max: options.max, signal }),
    ...timing(options),
  };
}

/** Reads one document and reloads it when an event may have changed it. */
export function useGet<P extends PathOf<'get'>>(template: P, path: PathParams<P>, options?: ReadOptions) {
  return useQuery(getQuery(template, path, options));
}

/** Reads all pages of a list, up to `max` items, and reloads it when an event may have changed it. */
export function useList<P extends ListPath>(
  template: P,
  path: PathParams<P>,
  options?: ReadOptions & { max?: number },
) {
  return useQuery(listQuery(template, path, options));
}
