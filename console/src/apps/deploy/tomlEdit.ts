// Reads and changes single values of a TOML text line by line, so that its comments and order survive.

const KEY = String.raw`(?:[\w-]+|"[^"]*"|'[^']*')`;
const PATH = String.raw`${KEY}(?:\s*\.\s*${KEY})*`;
const HEADER = new RegExp(String.raw`^\s*(\[\[?)\s*(${PATH})\s*\]\]?\s*(?:#.*)?$`);
const ASSIGNMENT = new RegExp(String.raw`^(\s*(${PATH})\s*=\s*)(.*)$`);
const SCALAR = /^("(?:[^"\\]|\\.)*"|'[^']*'|[\w.+-]+)(\s*(?:#.*)?)$/;

interface Entry {
  line: number;
  table: string[];
  /** The table followed by the key. A header has none. */
  path?: string[];
}

const split = (path: string) => (path.match(new RegExp(KEY, 'g')) ?? []).map((key) => key.replace(/^["']|["']$/g, ''));
const startsWith = (path: string[], prefix: string[]) => prefix.every((key, index) => path[index] === key);
const equal = (a: string[], b: string[]) => a.length === b.length && startsWith(a, b);

/** Lists the headers and assignments. Of an array of tables, only the first element is listed. */
function scan(lines: string[]): Entry[] {
  const entries: Entry[] = [];
  let table: string[] | undefined = [];
  let inString = false;
  for (const [line, text] of lines.entries()) {
    const header = inString ? null : HEADER.exec(text);
    const assignment = inString ? null : ASSIGNMENT.exec(text);
    if ((text.match(/"""|'''/g) ?? []).length % 2 === 1) inString = !inString;
    if (header) {
      const name = split(header[2] ?? '');
      table = entries.some((entry) => !entry.path && equal(entry.table, name)) ? undefined : name;
      if (table) entries.push({ line, table });
    } else if (assignment && table) {
      entries.push({ line, table, path: [...table, ...split(assignment[2] ?? '')] });
    }
  }
  return entries;
}

/** Returns the names of the tables and keys directly below a table. */
export function children(toml: string, table: string[]): string[] {
  const paths = scan(toml.split('\n')).map((entry) => entry.path ?? entry.table);
  return [...new Set(paths.filter((path) => startsWith(path, table)).flatMap((path) => path[table.length] ?? []))];
}

export function hasTable(toml: string, table: string[]): boolean {
  return scan(toml.split('\n')).some((entry) => !entry.path && equal(entry.table, table));
}

/** Returns a value as text, '' if it is absent, or undefined if it cannot be edited safely, as in an inline table. */
export function readValue(toml: string, path: string[]): string | undefined {
  const lines = toml.split('\n');
  const entries = scan(lines);
  const own = entries.find((entry) => entry.path && equal(entry.path, path));
  if (!own) {
    const table = path.slice(0, -1);
    const definedByKey = entries.some(
      (entry) =>
        entry.path &&
        entry.table.length < table.length &&
        (startsWith(table, entry.path) || startsWith(entry.path, table)),
    );
    return definedByKey ? undefined : '';
  }
  const literal = SCALAR.exec(ASSIGNMENT.exec(lines[own.line] ?? '')?.[3] ?? '')?.[1];
  if (!literal?.startsWith('"')) return literal?.replace(/^'|'$/g, '');
  try {
    return String(JSON.parse(literal));
  } catch {
    return undefined;
  }
}

/** Sets a key that {@link readValue} can read to a TOML literal, or removes it. */
export function writeValue(toml: string, path: string[], literal: string | undefined): string {
  const lines = toml.split('\n');
  const entries = scan(lines);
  const table = path.slice(0, -1);
  const own = entries.find((entry) => entry.path && equal(entry.path, path));
  if (own) {
    const [, prefix = '', , rest = ''] = ASSIGNMENT.exec(lines[own.line] ?? '') ?? [];
    lines.splice(own.line, 1, ...(literal === undefined ? [] : [prefix + literal + (SCALAR.exec(rest)?.[2] ?? '')]));
    return lines.join('\n');
  }
  if (literal === undefined) return toml;
  const assignment = `${path[path.length - 1] ?? ''} = ${literal}`;
  const header = entries.find((entry) => !entry.path && equal(entry.table, table));
  if (!header) return `${toml.trimEnd()}\n\n[${table.join('.')}]\n${assignment}\n`;
  lines.splice(header.line + 1, 0, assignment);
  return lines.join('\n');
}
