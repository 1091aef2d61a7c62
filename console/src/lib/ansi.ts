export interface Span {
  text: string;
  /** One of the eight basic colours; bright variants map to the same index, so that both themes keep their contrast. */
  color: number | undefined;
  bold: boolean;
}

// Matches a CSI sequence, an OSC sequence, or any other control character except the tab.
// eslint-disable-next-line no-control-regex
const CONTROL = /\x1b\[([0-?]*)[ -/]*([@-~])|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?|[\x00-\x08\x0a-\x1f\x7f]/g;

export function stripAnsi(line: string): string {
  return line.replace(CONTROL, '');
}

/** Splits a line at its colour codes and drops all other escape sequences. */
export function parseAnsi(line: string): Span[] {
  const spans: Span[] = [];
  const style: Omit<Span, 'text'> = { color: undefined, bold: false };
  let start = 0;
  for (const match of line.matchAll(CONTROL)) {
    if (match.index > start) spans.push({ text: line.slice(start, match.index), ...style });
    start = match.index + match[0].length;
    if (match[2] === 'm') applyCodes(style, (match[1] ?? '').split(';').map(Number));
  }
  if (start < line.length) spans.push({ text: line.slice(start), ...style });
  return spans;
}

function applyCodes(style: Omit<Span, 'text'>, codes: number[]) {
  for (let code = codes.shift(); code !== undefined; code = codes.shift()) {
    if (code === 0 || code === 39) style.color = undefined;
    if (code === 0 || code === 1 || code === 22) style.bold = code === 1;
    if ((code >= 30 && code <= 37) || (code >= 90 && code <= 97)) style.color = code % 10;
    if (code === 38 || code === 48) {
      // Extended colours are "5;index" or "2;red;green;blue".
      const [mode, index = 16] = codes.splice(0, codes[0] === 5 ? 2 : 4);
      if (code === 38) style.color = mode === 5 && index < 16 ? index % 8 : undefined;
    }
  }
}
