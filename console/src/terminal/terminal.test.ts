import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ApiError } from '../api/problem';
import { DeviceQueryScanner, MAX_BATCH_BYTES, OutputBatcher } from './output';
import { inputFrames } from './protocol';
import { RESUME_GRACE_SECONDS, TerminalSession, type Grant } from './session';

const encode = (text: string) => new TextEncoder().encode(text);
const decode = (bytes: Uint8Array) => new TextDecoder().decode(bytes);

class FakeSocket {
  static readonly OPEN = 1;
  static last: FakeSocket;
  readonly sent: string[] = [];
  readyState = 1;
  bufferedAmount = 0;
  onopen?: () => void;
  onclose?: (event: { reason: string }) => void;
  onmessage?: (event: { data: ArrayBufferLike }) => void;

  constructor() {
    FakeSocket.last = this;
    setTimeout(() => this.onopen?.());
  }
  send(frame: Uint8Array) {
    this.sent.push(decode(frame.subarray(1)));
  }
  close() {
    this.readyState = 3;
  }
  receive(...frames: string[]) {
    frames.forEach((frame) => this.onmessage?.({ data: encode(frame).buffer }));
  }
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => setTimeout(callback, 16));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
});
afterEach(() => void vi.useRealTimers());

async function connected(resume?: () => Promise<Grant>) {
  const session = new TerminalSession({ size: { cols: 80, rows: 24 }, write: () => {} });
  void session.run(() => Promise.resolve({ url: 'ws://console', token: 'first', resume }));
  await vi.advanceTimersByTimeAsync(1);
  FakeSocket.last.receive('\x10{"type":"welcome","missed_bytes":0}');
  return session;
}

test('output is written once per frame, and immediately when a batch is full', () => {
  const batches: Uint8Array[] = [];
  const batcher = new OutputBatcher((batch) => batches.push(batch));
  batcher.push(encode('a'));
  batcher.push(encode('b'));
  expect(batches).toEqual([]);
  vi.runAllTimers();
  expect(batches.map(decode)).toEqual(['ab']);
  batcher.push(new Uint8Array(MAX_BATCH_BYTES));
  expect(batches).toHaveLength(2);
});

test('DA1 is found across batches, and other sequences are not', () => {
  const scanner = new DeviceQueryScanner();
  expect(scanner.count(encode('c\x1bc\x1b[>c\x1b[?62c\x1b[0mc\x1b['))).toBe(0);
  expect(scanner.count(encode('c\x1b[0c'))).toBe(2);
});

test('a large paste is split into frames that the server accepts', () => {
  expect(inputFrames('é'.repeat(40_000)).map((frame) => frame.length)).toEqual([32_769, 32_769, 14_465]);
});

test('a dropped session resumes after the bytes that it has received', async () => {
  const session = await connected(() => Promise.resolve({ url: 'ws://console', token: 'second' }));
  FakeSocket.last.receive('\x02hello');
  FakeSocket.last.onclose?.({ reason: '' });
  await vi.advanceTimersByTimeAsync(2000);
  session.input('typed blind');
  expect(session.state.get().status).toBe('reconnecting');
  expect(FakeSocket.last.sent.map((text): unknown => JSON.parse(text))).toMatchObject([
    { type: 'hello', token: 'second', received_bytes: 5 },
  ]);
});

test('resuming stops after the grace period', async () => {
  const session = await connected(() => Promise.reject(new ApiError(0, {})));
  FakeSocket.last.onclose?.({ reason: '' });
  await vi.advanceTimersByTimeAsync((RESUME_GRACE_SECONDS - 2) * 1000);
  expect(session.state.get().status).toBe('reconnecting');
  await vi.advanceTimersByTimeAsync(4000);
  expect(session.state.get().status).toBe('failed');
});

test('a session that has exited is not resumed', async () => {
  const session = await connected(() => Promise.reject(new Error('resumed')));
  FakeSocket.last.receive('\x11{"reason":"exited","exit_code":3}');
  await vi.advanceTimersByTimeAsync(2000);
  expect(session.state.get()).toEqual({ status: 'ended', message: 'The process exited with code 3.' });
});
