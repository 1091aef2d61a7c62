/** The emulator parses about 9 MB/s, so a batch of this size blocks the page for about 30 ms. */
export const MAX_BATCH_BYTES = 256 * 1024;

/**
 * Collects output and writes it once per animation frame.
 *
 * A WebSocket cannot be paused, but the browser stops reading from the network while a message handler runs. A full
 * batch is therefore written immediately, inside the handler. That slows the sender to the emulator's speed, and it
 * bounds the buffer in a hidden tab, which gets no animation frames.
 */
export class OutputBatcher {
  private chunks: Uint8Array[] = [];
  private length = 0;
  private frame: number | undefined;

  constructor(private readonly write: (batch: Uint8Array) => void) {}

  push(bytes: Uint8Array) {
    if (bytes.length === 0) return;
    this.chunks.push(bytes);
    this.length += bytes.length;
    if (this.length >= MAX_BATCH_BYTES) this.flush();
    else this.frame ??= requestAnimationFrame(() => this.flush());
  }

  /** Discards the pending output. */
  clear() {
    if (this.frame !== undefined) cancelAnimationFrame(this.frame);
    this.frame = undefined;
    this.chunks = [];
    this.length = 0;
  }

  private flush() {
    const batch = new Uint8Array(this.length);
    let offset = 0;
    for (const chunk of this.chunks) {
      batch.set(chunk, offset);
      offset += chunk.length;
    }
    this.clear();
    this.write(batch);
  }
}

/** The response to DA1: a VT220 with ANSI colours. */
export const DEVICE_ATTRIBUTES = '\x1b[?62;22c';

/** Finds primary device attribute queries (DA1: `ESC [ c` or `ESC [ 0 c`), which ghostty-web does not answer. */
export class DeviceQueryScanner {
  /** The part of a query that has been read; it may span batches. */
  private state: 'text' | 'escape' | 'csi' = 'text';

  /** Returns the number of queries that end in these bytes. */
  count(bytes: Uint8Array): number {
    let queries = 0;
    for (const byte of bytes) {
      if (byte === 0x1b) this.state = 'escape';
      else if (this.state === 'escape') this.state = byte === 0x5b ? 'csi' : 'text';
      else if (this.state === 'csi' && byte !== 0x30) {
        if (byte === 0x63) queries++;
        this.state = 'text';
      }
    }
    return queries;
  }
}
