/** The words of a command line. Falsy entries are dropped, so that optional flags can be written as `name && ['--name', name]`. */
export type Words = readonly (string | false | null | undefined | Words)[];

function quote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Joins words into a line that a POSIX shell splits back into the same words. */
export function shellLine(words: Words): string {
  return words
    .map((word) => (!word ? '' : typeof word === 'string' ? quote(word) : shellLine(word)))
    .filter(Boolean)
    .join(' ');
}
