import { ApiError } from '../api/problem';
import { capitalize } from '../lib/format';

export type Option = string | { value: string; label: string };

interface Common {
  label: string;
  hint?: string;
  required?: boolean;
  hidden?: boolean;
  /** The JSON pointer, or pointers, whose errors belong to this field. Defaults to `/` and the field's name. */
  path?: string | readonly string[];
  /** Error codes that belong to this field, such as `name_taken`. */
  codes?: readonly string[];
}

interface TextField extends Common {
  type?: 'text' | 'email' | 'password' | 'number' | 'textarea';
  initial?: string;
  placeholder?: string;
  autocomplete?: string;
  mono?: boolean;
  rows?: number;
  min?: number;
  max?: number;
}

export type Field =
  | TextField
  | (Common & { type: 'select'; options: readonly Option[]; initial?: string })
  | (Common & { type: 'checkbox'; initial?: boolean })
  | (Common & { type: 'checkboxes'; options: readonly Option[]; initial?: readonly string[] });

export type Fields = Record<string, Field>;
export type Value = string | boolean | string[];

/** The values of a form: a boolean for a checkbox, an array for checkboxes, and a string for every other field. */
export type Values<F extends Fields> = {
  [Name in keyof F]: F[Name] extends { type: 'checkbox' }
    ? boolean
    : F[Name] extends { type: 'checkboxes' }
      ? string[]
      : string;
};

export function normalizeOption(option: Option): { value: string; label: string } {
  return typeof option === 'string' ? { value: option, label: option } : option;
}

export function initialValue(field: Field): Value {
  switch (field.type) {
    case 'checkbox':
      return field.initial ?? false;
    case 'checkboxes':
      return [...(field.initial ?? [])];
    case 'select':
      return field.initial ?? normalizeOption(field.options[0] ?? '').value;
    default:
      return field.initial ?? '';
  }
}

export interface PlacedErrors {
  byField: Record<string, string>;
  /** The error, if any part of it belongs to no visible field. */
  general?: unknown;
}

/** Assigns the parts of a problem document to the fields that caused them. */
export function placeErrors(fields: Fields, error: unknown): PlacedErrors {
  if (!(error instanceof ApiError)) return { byField: {}, general: error };
  const visible = Object.entries(fields).filter(([, field]) => !field.hidden);
  const byField: Record<string, string> = {};
  let unplaced = error.fieldErrors.length === 0;
  for (const { path, message } of error.fieldErrors) {
    const pointer = path.startsWith('/') ? path : `/${path}`;
    const owner = visible.find(([name, field]) =>
      [field.path ?? `/${name}`].flat().some((own) => `${pointer}/`.startsWith(`${own}/`)),
    );
    if (owner) byField[owner[0]] ??= /^(is|must) /.test(message) ? `${owner[1].label} ${message}` : capitalize(message);
    else unplaced = true;
  }
  if (!unplaced) return { byField };
  const owner = visible.find(([, field]) => field.codes?.includes(error.code));
  if (!owner) return { byField, general: error };
  const details =
    error.fieldErrors.length > 1 ? error.fieldErrors.map(({ path, message }) => `${path} ${message}`) : [error.message];
  byField[owner[0]] = [...details, error.hint ?? ''].filter(Boolean).map(capitalize).join('. ');
  return { byField };
}
