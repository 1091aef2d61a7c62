import { ApiError, type Schema } from '../../api';

const POLL_MS = 500;
const MAX_ATTEMPTS = 5;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Repeats a request that is safe to repeat after a transient failure. */
export async function retried<T>(request: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await request();
    } catch (error) {
      if (attempt === MAX_ATTEMPTS || !(error instanceof ApiError && error.transient)) throw error;
      await sleep(attempt * 2 * POLL_MS);
    }
  }
}

/** Reads a state until it is done. `done` may throw. */
export async function poll<T>(read: () => Promise<T>, done: (state: T) => boolean, signal?: AbortSignal): Promise<T> {
  for (;;) {
    signal?.throwIfAborted();
    const state = await retried(read);
    if (done(state)) return state;
    await sleep(POLL_MS);
  }
}

/** Throws the failure of an import or export, if it has one. */
export function throwFailure({ failure }: Pick<Schema<'DiskImport'>, 'failure'>) {
  if (failure) throw new ApiError(409, { code: failure.reason, detail: failure.detail, hint: failure.hint });
}
