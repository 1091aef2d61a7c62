import { isRecord } from '../lib/guards';

export interface FieldError {
  /** A JSON pointer into the request body, such as `/name`, or the name of a parameter. */
  path: string;
  message: string;
}

/** A failed request: the server's problem document, or a failure to reach the server (status 0). */
export class ApiError extends Error {
  readonly code: string;
  readonly hint: string | undefined;
  readonly requestId: string | undefined;
  readonly details: Record<string, unknown>;

  constructor(
    readonly status: number,
    problem: unknown,
  ) {
    const document = isRecord(problem) ? problem : {};
    const text = (name: string) => (typeof document[name] === 'string' ? document[name] : undefined);
    super(text('detail') ?? `the server responded with status ${status}`);
    this.code = text('code') ?? 'unknown';
    this.hint = text('hint');
    this.requestId = text('request_id');
    this.details = isRecord(document.details) ? document.details : {};
  }

  /** Whether the same request may succeed later. */
  get transient(): boolean {
    return this.status === 0 || this.status === 429 || this.status >= 502;
  }

  get fieldErrors(): FieldError[] {
    const errors: unknown[] = Array.isArray(this.details.errors) ? this.details.errors : [];
    return errors.flatMap((error) =>
      isRecord(error) && typeof error.message === 'string'
        ? [{ path: typeof error.path === 'string' ? error.path : '', message: error.message }]
        : [],
    );
  }
}

/** Creates an error that a form shows at a field, for checks that the browser does itself. */
export function invalidField(path: string, message: string): ApiError {
  return new ApiError(400, { code: 'invalid_argument', detail: message, details: { errors: [{ path, message }] } });
}

export function hasCode(error: unknown, ...codes: string[]): error is ApiError {
  return error instanceof ApiError && codes.includes(error.code);
}
