import { isRecord } from '../lib/guards';
import { ApiError, hasCode } from './problem';
import { fetchOrThrow, isSessionError } from './transport';

export type StreamMessage = Record<string, unknown>;
export type StreamState = 'connecting' | 'open' | 'reconnecting' | 'ended' | ApiError;

export interface StreamOptions {
  /** Receives the messages of one network read. */
  onMessages: (messages: StreamMessage[]) => void;
  onState?: (state: StreamState) => void;
  /** Whether an `end` message is final. By default the stream is resumed, until a `done` message ends it. */
  isFinal?: (end: StreamMessage) => boolean;
  /** Reconnects after this many milliseconds without data; for streams that send heartbeats. */
  idleTimeout?: number;
}

const MIN_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 4000;

/**
 * Follows an NDJSON stream and resumes it from its last cursor after a disconnect. Returns a function that stops it.
 *
 * A hidden tab closes its streams until it is visible again, because a browser allows only six HTTP/1.1 connections to
 * a server across all tabs.
 */
export function followStream(url: string, { onMessages, onState, isFinal, idleTimeout }: StreamOptions): () => void {
  let cursor: string | undefined;
  let backoff = MIN_BACKOFF_MS;
  let connection: AbortController | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function disconnect() {
    clearTimeout(timer);
    connection?.abort();
  }

  function stop() {
    disconnect();
    document.removeEventListener('visibilitychange', connect);
  }

  function retry() {
    disconnect();
    onState?.('reconnecting');
    timer = setTimeout(connect, backoff);
    backoff = Math.min(MAX_BACKOFF_MS, backoff * 2);
  }

  function expectData() {
    clearTimeout(timer);
    if (idleTimeout) timer = setTimeout(retry, idleTimeout);
  }

  async function read(signal: AbortSignal) {
    const headers = { Accept: 'application/x-ndjson', ...(cursor ? { 'Last-Event-ID': cursor } : {}) };
    expectData();
    const response = await fetchOrThrow(new Request(url, { headers, signal }));
    onState?.('open');
    for await (const messages of batches(response)) {
      if (signal.aborted) return;
      expectData();
      for (const message of messages) {
        if (typeof message.cursor === 'string') cursor = message.cursor;
        if (message.type !== 'end') backoff = MIN_BACKOFF_MS;
      }
      onMessages(messages);
      if (messages.some((message) => message.type === 'done' || (message.type === 'end' && isFinal?.(message)))) {
        stop();
        onState?.('ended');
      }
    }
  }

  function fail(error: unknown) {
    if (cursor && hasCode(error, 'cursor_ahead', 'cursor_invalid', 'cursor_expired')) {
      cursor = undefined;
    } else if (error instanceof ApiError && error.status < 500 && !error.transient && !isSessionError(error)) {
      stop();
      onState?.(error);
    }
  }

  function connect() {
    disconnect();
    if (document.hidden) return;
    const { signal } = (connection = new AbortController());
    void read(signal)
      .catch(fail)
      .then(() => signal.aborted || retry());
  }

  document.addEventListener('visibilitychange', connect);
  onState?.('connecting');
  connect();
  return stop;
}

async function* batches(response: Response): AsyncGenerator<StreamMessage[]> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let partial = '';
  for (let chunk = await reader?.read(); chunk && !chunk.done; chunk = await reader?.read()) {
    const lines = (partial + chunk.value).split('\n');
    partial = lines.pop() ?? '';
    yield lines
      .filter((line) => line.trim() !== '')
      .map((line): unknown => JSON.parse(line))
      .filter(isRecord);
  }
}
