import { ApiError } from '../api/problem';
import { formatBytes, humanize } from '../lib/format';
import { Store } from '../lib/store';
import {
  controlFrame,
  decodeFrame,
  describeReason,
  inputFrames,
  SUBPROTOCOL,
  type ControlMessage,
  type Size,
} from './protocol';

/** How long a resumable session waits for a disconnected browser. */
export const RESUME_GRACE_SECONDS = 60;

const RETRY_MS = 1000;
/** The server sends a ping every 15 seconds. */
const SILENCE_LIMIT_MS = 50_000;
const MAX_UNSENT_BYTES = 4 * 1024 * 1024;

/** A single-use permission to connect. */
export interface Grant {
  url: string;
  token: string;
  /** Environment variables for the hello message. */
  env?: Record<string, string | undefined>;
  /** Requests another grant for the same session. Undefined if the session cannot be resumed. */
  resume?: () => Promise<Grant>;
}

export type SessionState =
  | { status: 'connecting' | 'connected' | 'reconnecting' }
  | { status: 'ended'; message: string }
  | { status: 'failed'; error: unknown };

export interface Screen {
  readonly size: Size;
  write(output: Uint8Array | string): void;
}

/** Why a connection closed, and whether the server reported the end of the session. */
interface Closure {
  message: string;
  exited: boolean;
}

/** Connects a screen to one remote process, and resumes the session after a lost connection. */
export class TerminalSession {
  readonly state = new Store<SessionState>({ status: 'connecting' });
  private socket: WebSocket | undefined;
  /** The node replays the output after this offset on a resume. */
  private receivedBytes = 0;
  private resumeDeadline = 0;
  private closed = false;

  constructor(private readonly screen: Screen) {}

  /** Runs the session to its end, which `state` reports. */
  async run(requestGrant: (size: Size) => Promise<Grant>) {
    try {
      let grant = await requestGrant(this.screen.size);
      for (;;) {
        const { message, exited } = await this.connect(grant);
        if (exited || this.closed) return this.state.set({ status: 'ended', message });
        if (this.state.get().status === 'connected') this.resumeDeadline = Date.now() + RESUME_GRACE_SECONDS * 1000;
        if (!grant.resume || Date.now() >= this.resumeDeadline) throw new Error(message);
        this.state.set({ status: 'reconnecting' });
        grant = await this.retry(grant.resume);
      }
    } catch (error) {
      this.state.set({ status: 'failed', error });
    }
  }

  /** Sends keyboard input. Input is discarded while there is no connection, so that it cannot run unseen later. */
  input(data: Uint8Array | string) {
    if (this.state.get().status !== 'connected' || !this.socket) return;
    if (this.socket.bufferedAmount + data.length > MAX_UNSENT_BYTES) return this.note('input discarded: too much data');
    for (const frame of inputFrames(data)) this.socket.send(frame);
  }

  resize() {
    this.control({ type: 'resize', ...this.screen.size });
  }

  /** Terminates the remote process. */
  close() {
    this.closed = true;
    this.control({ type: 'close' });
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.close();
  }

  private async retry(resume: () => Promise<Grant>): Promise<Grant> {
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
      try {
        return await resume();
      } catch (error) {
        const transient = error instanceof ApiError && error.transient;
        if (!transient || this.closed || Date.now() >= this.resumeDeadline) throw error;
      }
    }
  }

  private connect({ url, token, env }: Grant): Promise<Closure> {
    return new Promise((resolve) => {
      const socket = new WebSocket(url, SUBPROTOCOL);
      const finish = (closure: Closure) => {
        clearTimeout(silence);
        socket.onmessage = socket.onclose = null;
        socket.close();
        resolve(closure);
      };
      const watchSilence = () =>
        setTimeout(() => finish({ message: 'The server stopped responding.', exited: false }), SILENCE_LIMIT_MS);
      let silence = watchSilence();

      this.socket = socket;
      socket.binaryType = 'arraybuffer';
      socket.onopen = () => {
        this.control({ type: 'hello', v: 1, token, env, received_bytes: this.receivedBytes, ...this.screen.size });
        // An unused grant would count against the session limits until it expires.
        if (this.closed) this.close();
      };
      socket.onclose = ({ reason }) => finish({ message: describeReason(reason), exited: false });
      socket.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
        clearTimeout(silence);
        silence = watchSilence();
        const frame = decodeFrame(new Uint8Array(data));
        if (!frame) return;
        switch (frame.type) {
          case 'output':
            this.receivedBytes += frame.bytes.length;
            return this.screen.write(frame.bytes);
          case 'welcome':
            this.receivedBytes += frame.missedBytes;
            if (frame.missedBytes > 0) this.note(`${formatBytes(frame.missedBytes)} of output were lost`);
            return this.state.set({ status: 'connected' });
          case 'warning':
            return this.note(`warning: ${humanize(frame.code)}`);
          case 'ping':
            return this.control({ type: 'pong' });
          case 'exit':
            return finish({ message: frame.message, exited: true });
        }
      };
    });
  }

  private control(message: ControlMessage) {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(controlFrame(message));
  }

  private note(text: string) {
    this.screen.write(`\r\n[${text}]\r\n`);
  }
}
