import type { Query } from '@tanstack/preact-query';
import { useEffect, useState } from 'preact/hooks';
import { affects } from './invalidation';
import { queryClient } from './queries';
import { followStream, type StreamState } from './stream';

const BATCH_MS = 700;
/** The server sends a heartbeat every 10 seconds. */
const IDLE_TIMEOUT_MS = 35_000;

/** Follows the tab's event stream and reloads the queries that its events affect. */
export function useLiveUpdates(url: string | undefined): StreamState {
  const [state, setState] = useState<StreamState>('connecting');

  useEffect(() => {
    if (!url) return;
    const outdated = new Set<Query>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    let interrupted = false;

    function flush() {
      timer = undefined;
      if (outdated.size === 0) return;
      // A request in flight may predate the event. It is left to finish, and its query is reloaded in a later batch.
      const idle = new Set([...outdated].filter((query) => query.state.fetchStatus === 'idle'));
      idle.forEach((query) => outdated.delete(query));
      void queryClient.invalidateQueries({ predicate: (query) => idle.has(query) });
      timer = setTimeout(flush, BATCH_MS);
    }

    const stop = followStream(url, {
      idleTimeout: IDLE_TIMEOUT_MS,
      onMessages(messages) {
        const events = messages.filter((message) => message.type === 'event');
        for (const query of queryClient.getQueryCache().getAll()) {
          if (events.some((event) => affects(event, query.queryKey))) outdated.add(query);
        }
        timer ??= setTimeout(flush, 50);
      },
      onState(next) {
        // Queries may have failed while the server was unreachable.
        if (next === 'open' && interrupted) void queryClient.invalidateQueries();
        interrupted = next === 'reconnecting';
        setState(next);
      },
    });
    return () => {
      stop();
      clearTimeout(timer);
      setState('connecting');
    };
  }, [url]);

  return state;
}
