const WORD = /\s*((?:[^\s'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+)/gsy;
const QUOTING = /\\(.)|'([^']*)'|"((?:[^"\\]|\\.)*)"/gs;

/** Splits a command line at spaces, with a shell's quoting but no expansion. Returns undefined for an unclosed quote. */
export function splitCommand(line: string): string[] | undefined {
  const words = [...line.matchAll(WORD)];
  const consumed = words.reduce((length, [match]) => length + match.length, 0);
  if (line.slice(consumed).trim() !== '') return undefined;
  return words.map(([, word = '']) =>
    word.replace(
      QUOTING,
      (_, escaped: string | undefined, single: string | undefined, double: string | undefined) =>
        escaped ?? single ?? (double ?? '').replace(/\\(["\\$`])/g, '$1'),
    ),
  );
}
