import type { StreamMessage } from '../api';
import { stripAnsi } from '../lib/ansi';
import { plural } from '../lib/format';

export interface LogLine {
  time: string;
  source: string;
  /** May contain ANSI colour codes. */
  text: string;
  kind: 'stdout' | 'stderr' | 'system';
}

const MAX_LINES = 50_000;
const MAX_CHARACTERS = 32_000_000;

/** Retains the newest lines of a log, and the subset that matches a filter. */
export class LogBuffer {
  private lines: LogLine[] = [];
  private characters = 0;
  private needle = '';
  matching: LogLine[] = [];
  /** The number of matching lines that were evicted; `dropped + index` identifies a line across evictions. */
  dropped = 0;

  constructor(private readonly maxLines = MAX_LINES) {}

  append(lines: LogLine[]) {
    for (const line of lines) {
      this.lines.push(line);
      this.characters += line.text.length;
      if (this.matches(line)) this.matching.push(line);
    }
    // Evicting a tenth at a time keeps the cost per line constant.
    while (this.lines.length > this.maxLines || this.characters > MAX_CHARACTERS) {
      const evicted = this.lines.splice(0, Math.ceil(this.lines.length / 10));
      this.characters -= evicted.reduce((sum, line) => sum + line.text.length, 0);
      this.dropped += this.matching.splice(0, evicted.filter((line) => this.matches(line)).length).length;
    }
  }

  setFilter(filter: string) {
    const needle = filter.toLowerCase();
    if (needle === this.needle) return;
    this.needle = needle;
    this.matching = this.lines.filter((line) => this.matches(line));
    this.dropped = 0;
  }

  toText(): string {
    return this.matching
      .map(({ time, source, text }) => `${[time, source, stripAnsi(text)].filter(Boolean).join(' ')}\n`)
      .join('');
  }

  private matches({ source, text }: LogLine): boolean {
    return (
      !this.needle || stripAnsi(text).toLowerCase().includes(this.needle) || source.toLowerCase().includes(this.needle)
    );
  }
}

/** Converts a message of a log stream to a line; heartbeats and end markers produce none. */
export function toLogLines(message: StreamMessage): LogLine[] {
  const field = (name: string) => (typeof message[name] === 'string' ? message[name] : '');
  const source = [field('process_type'), field('instance_id').slice(-6)].filter(Boolean).join('.');
  const line = (kind: LogLine['kind'], text: string) => [{ time: field('ts'), source, text, kind }];
  switch (message.type) {
    case 'log': {
      const stream = field('stream');
      const text = field('encoding') === 'base64' ? decodeBase64(field('line')) : field('line');
      return line(
        stream === 'stderr' || stream === 'system' ? stream : 'stdout',
        message.truncated ? `${text}…` : text,
      );
    }
    case 'gap': {
      const lost = typeof message.count === 'number' ? plural(message.count, 'line') : 'lines';
      return line('system', `${lost} lost${field('reason') && ` (${field('reason')})`}`);
    }
    case 'partial':
      return line(
        'system',
        `node ${field('node_id')} ${message.ended ? 'is responding again' : 'is not responding; its lines are missing'}`,
      );
    default:
      return [];
  }
}

function decodeBase64(encoded: string): string {
  return new TextDecoder().decode(Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0)));
}
