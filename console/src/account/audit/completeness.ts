import { isRecord } from '../../lib/guards';

/** Returns whether an export ends with the `head` object, which the server sends only after the last record. */
export function isComplete(ndjson: string): boolean {
  return ndjson
    .trimEnd()
    .split('\n')
    .slice(-2)
    .some((line) => {
      try {
        const message: unknown = JSON.parse(line);
        return isRecord(message) && message.type === 'head';
      } catch {
        return false;
      }
    });
}
