import RFB from '@novnc/novnc';
import { TerminalSession, type Screen } from './session';

/** Presents an exec session to noVNC as an open WebSocket. */
class Channel {
  binaryType = 'arraybuffer';
  protocol = '';
  readyState: number = WebSocket.OPEN;
  onmessage: ((event: { data: ArrayBuffer }) => void) | null = null;
  onclose: ((event: { code: number }) => void) | null = null;
  onopen = null;
  onerror = null;

  constructor(private readonly session: TerminalSession) {}

  send(bytes: Uint8Array) {
    this.session.input(bytes);
  }

  close() {
    if (this.readyState === WebSocket.CLOSED) return;
    this.readyState = WebSocket.CLOSED;
    this.session.close();
    // noVNC expects the event after the call has returned.
    queueMicrotask(() => this.onclose?.({ code: 1000 }));
  }
}

/** A VM's screen, keyboard and pointer: noVNC on top of an exec session. */
export class Display implements Screen {
  /** The protocol requires a terminal size, which a display ignores. */
  readonly size = { cols: 80, rows: 24 };
  readonly session = new TerminalSession(this);
  private readonly channel = new Channel(this.session);
  private readonly rfb: RFB;
  private connected = true;

  constructor(target: HTMLElement) {
    this.rfb = new RFB(target, this.channel);
    this.rfb.scaleViewport = true;
    this.rfb.background = 'transparent';
    this.rfb.addEventListener('connect', () => this.focus());
    this.rfb.addEventListener('disconnect', () => (this.connected = false));
  }

  /** Text is a note for a terminal's user, and not part of the VNC stream. */
  write(output: Uint8Array | string) {
    if (typeof output !== 'string') this.channel.onmessage?.({ data: output.slice().buffer });
  }

  sendCtrlAltDel() {
    this.rfb.sendCtrlAltDel();
    this.focus();
  }

  focus() {
    this.rfb.focus({ preventScroll: true });
  }

  close() {
    if (this.connected) this.rfb.disconnect();
    this.connected = false;
  }
}
