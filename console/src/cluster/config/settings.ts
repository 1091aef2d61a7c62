import type { Schema } from '../../api';
import { formatBytes } from '../../lib/format';

export type Document = Schema<'ConfigDocument'>;

export interface Setting {
  /** SECTION.KEY */
  path: string;
  value: unknown;
}

export function settingsOf(document: Document): Setting[] {
  return Object.entries(document).flatMap(([section, keys]) =>
    Object.entries(keys).map(([key, value]) => ({ path: `${section}.${key}`, value })),
  );
}

export function withSettings(document: Document, settings: Setting[]): Document {
  return settings.reduce((changed, { path, value }) => {
    const [section = '', ...key] = path.split('.');
    return { ...changed, [section]: { ...changed[section], [key.join('.')]: value } };
  }, document);
}

/** Reads a value as `vt config set` does: as JSON if it is valid JSON, and otherwise as a string. */
export function parseValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** The inverse of {@link parseValue}. A string is quoted only if it would otherwise be read as JSON. */
export function valueText(value: unknown): string {
  return typeof value === 'string' && parseValue(value) === value ? value : JSON.stringify(value);
}

/** Returns a readable form of a size, which the document stores in bytes. */
export function readableSize({ path, value }: Setting): string | undefined {
  return path.endsWith('_bytes') && typeof value === 'number' && value >= 1024 ? formatBytes(value) : undefined;
}
