export interface DiffLine {
  kind: 'same' | 'added' | 'removed';
  text: string;
}

/** Bounds the memory of the comparison table; larger changes are shown as one removal and one addition. */
const MAX_CELLS = 4_000_000;

const split = (text: string) => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
const mark = (kind: DiffLine['kind'], lines: string[]) => lines.map((text) => ({ kind, text }));

/** Compares two texts line by line, using their longest common subsequence. */
export function diffLines(before: string, after: string): DiffLine[] {
  const [a, b] = [split(before), split(after)];
  const width = b.length + 1;
  if (a.length * width > MAX_CELLS) return [...mark('removed', a), ...mark('added', b)];

  const table = new Uint16Array((a.length + 1) * width);
  const common = (i: number, j: number) => table[i * width + j] ?? 0;
  for (let i = a.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      table[i * width + j] = a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }

  const lines: DiffLine[] = [];
  let [i, j] = [0, 0];
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) {
      lines.push({ kind: 'same', text: a[i++] ?? '' });
      j++;
    } else if (common(i + 1, j) >= common(i, j + 1)) {
      lines.push({ kind: 'removed', text: a[i++] ?? '' });
    } else {
      lines.push({ kind: 'added', text: b[j++] ?? '' });
    }
  }
  return [...lines, ...mark('removed', a.slice(i)), ...mark('added', b.slice(j))];
}
