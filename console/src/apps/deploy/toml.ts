import { isRecord } from '../../lib/guards';

export type Table = Record<string, unknown>;

/** JSON strings are valid TOML strings, except that TOML also requires DEL to be escaped. */
const quote = (text: string) => JSON.stringify(text).replaceAll('\x7f', '\\u007f');
const key = (name: string) => (/^[\w-]+$/.test(name) ? name : quote(name));

function literal(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  return typeof value === 'string' ? quote(value) : JSON.stringify(value);
}

function subtables(value: unknown): Table[] {
  return (Array.isArray(value) ? value : [value]).filter(isRecord);
}

function sections(table: Table, path: string[], inArray: boolean): string[] {
  const entries = Object.entries(table).filter(([, value]) => value !== undefined && value !== null);
  const lines = entries
    .filter(([, value]) => subtables(value).length === 0)
    .map(([name, value]) => `${key(name)} = ${literal(value)}`);
  const name = path.map(key).join('.');
  if (inArray) lines.unshift(`[[${name}]]`);
  else if (name && lines.length > 0) lines.unshift(`[${name}]`);
  const nested = entries.flatMap(([child, value]) =>
    subtables(value).flatMap((subtable) => sections(subtable, [...path, child], Array.isArray(value))),
  );
  return lines.length > 0 ? [lines.join('\n'), ...nested] : nested;
}

/** Writes JSON data as TOML. Empty tables and undefined values are omitted. */
export function toToml(document: Table): string {
  return `${sections(document, [], false).join('\n\n')}\n`;
}
