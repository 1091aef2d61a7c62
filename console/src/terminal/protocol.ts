// The WebSocket protocol `vt.exec.v1`. Every message is binary, and its first byte is the frame type.
import { humanize } from '../lib/format';
import { isRecord } from '../lib/guards';

export const SUBPROTOCOL = 'vt.exec.v1';

const STDIN = 0x01;
const STDOUT = 0x02;
const STDERR = 0x03;
const CONTROL = 0x10;
const EXIT = 0x11;

/** The server accepts frames of up to 64 KiB. */
const MAX_INPUT_BYTES = 32 * 1024;

export interface Size {
  cols: number;
  rows: number;
}

export type ControlMessage =
  | ({ type: 'hello'; v: 1; token: string; env?: object; received_bytes: number } & Size)
  | ({ type: 'resize' } & Size)
  | { type: 'pong' | 'close' };

export type ServerFrame =
  | { type: 'output'; bytes: Uint8Array }
  | { type: 'welcome'; missedBytes: number }
  | { type: 'warning'; code: string }
  | { type: 'ping' }
  | { type: 'exit'; message: string };

function frame(type: number, payload: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(payload.length + 1);
  bytes[0] = type;
  bytes.set(payload, 1);
  return bytes;
}

export function controlFrame(message: ControlMessage): Uint8Array {
  return frame(CONTROL, new TextEncoder().encode(JSON.stringify(message)));
}

export function inputFrames(input: Uint8Array | string): Uint8Array[] {
  const bytes = typeof input === 'string' ? new TextEncoder().encode(input) : input;
  return Array.from({ length: Math.ceil(bytes.length / MAX_INPUT_BYTES) }, (_, index) =>
    frame(STDIN, bytes.subarray(index * MAX_INPUT_BYTES, (index + 1) * MAX_INPUT_BYTES)),
  );
}

/** Returns undefined for a frame that this client does not know. */
export function decodeFrame(bytes: Uint8Array): ServerFrame | undefined {
  const payload = bytes.subarray(1);
  if (bytes[0] === STDOUT || bytes[0] === STDERR) return { type: 'output', bytes: payload };
  if (bytes[0] !== CONTROL && bytes[0] !== EXIT) return undefined;
  const message: unknown = JSON.parse(new TextDecoder().decode(payload));
  if (!isRecord(message)) return undefined;
  if (bytes[0] === EXIT) return { type: 'exit', message: describeExit(message) };
  switch (message.type) {
    case 'welcome':
      return { type: 'welcome', missedBytes: Number(message.missed_bytes ?? 0) };
    case 'warning':
      return { type: 'warning', code: String(message.code) };
    case 'ping':
      return { type: 'ping' };
    default:
      return undefined;
  }
}

const REASONS = new Map(
  Object.entries({
    busy: 'Too many sessions are open. Close one and reconnect.',
    client_disconnect: 'The connection was lost.',
    idle: 'The session was idle for too long.',
    instance_stopped: 'The guest is not running.',
    killed: 'The process was killed.',
    no_display: 'An earlier release started this VM without a screen. Reboot it with vt to add one.',
    node_lost: 'The node is unreachable.',
    node_unreachable: 'The node is unreachable.',
    not_running: 'The guest is not running.',
    operator_revoked: 'The session was revoked.',
    stale_server: 'The server lost contact with the cluster.',
    timeout: 'The session reached its maximum duration.',
    token_expired: 'The credentials of the session have expired.',
    token_invalid: 'The server rejected the session token.',
    token_revoked: 'The credentials of the session were revoked.',
  }),
);

/** Describes the reason of an exit frame or of a WebSocket close frame. */
export function describeReason(reason: string): string {
  return reason ? (REASONS.get(reason) ?? `The session ended: ${humanize(reason)}.`) : 'The connection was lost.';
}

function describeExit({ reason, cause, detail, exit_code }: Record<string, unknown>): string {
  if (typeof detail === 'string') return detail;
  if (reason === 'exited' && typeof exit_code === 'number') return `The process exited with code ${exit_code}.`;
  return describeReason(String(cause ?? reason));
}
