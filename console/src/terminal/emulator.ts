import { FitAddon, Ghostty, Terminal, type ITheme } from 'ghostty-web';
import wasmUrl from 'ghostty-web/ghostty-vt.wasm?url';
import { Store } from '../lib/store';
import { DEVICE_ATTRIBUTES, DeviceQueryScanner, OutputBatcher } from './output';
import type { Size } from './protocol';

const TEXT_INTERVAL_MS = 150;

/** Leaves the alternate screen and resets attributes, margins, cursor keys, cursor visibility and bracketed paste. */
const RESET_MODES = '\x1b[?1047l\x1b[0m\x1b7\x1b[r\x1b8\x1b[?1l\x1b[?25h\x1b[?2004l';

export interface EmulatorEvents {
  input(text: string): void;
  resize(): void;
  /** The user pressed Ctrl+] to move the focus out of the terminal. */
  leave(): void;
}

export interface ScreenLine {
  /** Counts from the start of the scrollback, so that a line keeps its number when the screen scrolls. */
  number: number;
  text: string;
}

/** A terminal emulator that draws on a canvas: libghostty-vt, compiled to WebAssembly. */
export class Emulator {
  /** The visible text, for assistive technology. */
  readonly lines = new Store<ScreenLine[]>([]);
  private readonly terminal: Terminal;
  private readonly queries = new DeviceQueryScanner();
  private readonly batcher = new OutputBatcher((batch) => this.writeBatch(batch));
  private textTimer: ReturnType<typeof setTimeout> | undefined;
  private used = false;

  /** Loads the engine. Each emulator needs its own, because the memory of a WebAssembly instance never shrinks. */
  static loadEngine(): Promise<Ghostty> {
    return Ghostty.load(wasmUrl);
  }

  constructor(
    ghostty: Ghostty,
    element: HTMLElement,
    private readonly events: EmulatorEvents,
  ) {
    const { fontFamily } = getComputedStyle(element);
    this.terminal = new Terminal({ ghostty, fontFamily, fontSize: 13, theme: readTheme(element) });
    this.terminal.open(element);
    this.terminal.textarea?.setAttribute('tabindex', '-1');
    const fit = new FitAddon();
    this.terminal.loadAddon(fit);
    fit.fit();
    fit.observeResize();
    this.terminal.onData((text) => events.input(text));
    this.terminal.onResize(() => {
      events.resize();
      queueMicrotask(() => this.hideScrollbar());
      this.publishText();
    });
    this.handleInput(element);
  }

  get size(): Size {
    return { cols: this.terminal.cols, rows: this.terminal.rows };
  }

  write(output: Uint8Array | string) {
    this.used = true;
    this.batcher.push(typeof output === 'string' ? new TextEncoder().encode(output) : output);
  }

  /** Prepares for a new process: keeps the text of the previous one, but not the modes that it set. */
  startSession() {
    if (this.used) this.write(`${RESET_MODES}\r\n`);
    this.terminal.focus();
  }

  dispose() {
    this.batcher.clear();
    clearTimeout(this.textTimer);
    this.terminal.dispose();
  }

  /** Adds the input that ghostty-web lacks: a key to leave, Shift+Tab, bracketed paste and on-screen keyboards. */
  private handleInput(element: HTMLElement) {
    this.terminal.attachCustomKeyEventHandler((event) => {
      if (event.ctrlKey && !event.altKey && (event.key === ']' || event.code === 'BracketRight')) this.events.leave();
      else if (event.shiftKey && event.key === 'Tab') this.events.input('\x1b[Z');
      else return false;
      return true;
    });
    const paste = (event: ClipboardEvent) => {
      event.preventDefault();
      event.stopImmediatePropagation();
      // An escape character could end a bracketed paste early and run the rest as commands.
      const text = event.clipboardData?.getData('text/plain').replaceAll('\x1b', '');
      if (text) this.terminal.paste(text.replace(/\r?\n/g, '\r'));
    };
    element.addEventListener('paste', paste, { capture: true });
    element.addEventListener('beforeinput', ({ inputType, data }) => {
      if (inputType === 'insertText' && data) this.events.input(data);
      else if (inputType === 'deleteContentBackward') this.events.input('\x7f');
    });
  }

  /** A resize draws the scrollbar over the last columns, and ghostty-web does not fade it out as it does after scrolling. */
  private hideScrollbar() {
    const { renderer, wasmTerm, viewportY } = this.terminal;
    if (wasmTerm) renderer?.render(wasmTerm, true, viewportY, this.terminal, 0);
  }

  private writeBatch(batch: Uint8Array) {
    this.terminal.write(batch);
    // Programs send DA1 last, to detect which of their other queries go unanswered, so it is answered last.
    const queries = this.queries.count(batch);
    if (queries > 0) this.events.input(DEVICE_ATTRIBUTES.repeat(queries));
    this.publishText();
  }

  private publishText() {
    this.textTimer ??= setTimeout(() => {
      this.textTimer = undefined;
      this.lines.set(this.readLines());
    }, TEXT_INTERVAL_MS);
  }

  private readLines(): ScreenLine[] {
    const screen = this.terminal.wasmTerm;
    if (!screen) return [];
    screen.update();
    const cells = screen.getViewport();
    const first = screen.getScrollbackLength();
    return Array.from({ length: screen.rows }, (_, row) => ({
      number: first + row,
      text: cells
        .slice(row * screen.cols, (row + 1) * screen.cols)
        .map(({ codepoint, width }) => (width === 0 ? '' : String.fromCodePoint(codepoint || 0x20)))
        .join('')
        .trimEnd(),
    })).filter(({ text }) => text);
  }
}

/** Resolves the design tokens to `rgb()` values, which the engine requires. */
function readTheme(element: HTMLElement): ITheme {
  const probe = element.appendChild(document.createElement('span'));
  const color = (token: string) => {
    probe.style.color = `var(--${token})`;
    return getComputedStyle(probe).color;
  };
  const theme: ITheme = {
    background: color('sunken'),
    foreground: color('text'),
    cursor: color('accent'),
    selectionBackground: color('accent-fill'),
    selectionForeground: color('text'),
    black: color('line'),
    brightBlack: color('ansi-0'),
  };
  (['Red', 'Green', 'Yellow', 'Blue', 'Magenta', 'Cyan', 'White'] as const).forEach((name, index) => {
    theme[name.toLowerCase() as Lowercase<typeof name>] = theme[`bright${name}`] = color(`ansi-${index + 1}`);
  });
  probe.remove();
  return theme;
}
