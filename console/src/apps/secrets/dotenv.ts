// Parses .env text as `vt secrets import` does. Error messages never quote a line, because it may be a secret.

const BLANK = /[ \t\u00a0]*(?:#.*)?(?:\n|$)/y;
const HEAD = /[ \t\u00a0]*(?:export[ \t]+)?([A-Za-z_][\w.-]{0,127})[ \t\u00a0]*(?:=|:(?=[ \t]))([ \t\u00a0]*)/y;
const QUOTED = /"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'/sy;
const REST_OF_LINE = /[^\n]*\n?/y;
const REFERENCE = /\$\$(?:\{([A-Za-z_]\w*)\})?|\$\{([A-Za-z_][\w.-]*)\}/g;
const ESCAPE_OR_REFERENCE = new RegExp(`\\\\(?:0[0-3][0-7]{2}|[abfnrtv$"\\\\])|${REFERENCE.source}`, 'g');
const ESCAPES: Record<string, string | undefined> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** References can double a value on every line, so the server's limit is also applied here. */
const MAX_VALUE_LENGTH = 65_536;

export class DotenvError extends Error {}

export function parseDotenv(input: string): Map<string, string> {
  const text = input.replace(/^\ufeff/gm, '').replace(/\r\n?/g, '\n');
  const values = new Map<string, string>();
  let position = 0;
  let start = 0;

  function take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = position;
    const match = pattern.exec(text);
    if (match) position = pattern.lastIndex;
    return match;
  }

  function fail(cause: string): never {
    throw new DotenvError(`line ${text.slice(0, start).split('\n').length} ${cause}`);
  }

  function expand(raw: string, pattern: RegExp): string {
    let length = raw.length;
    return raw.replace(pattern, (match, escaped: string | undefined, name: string | undefined) => {
      if (match.startsWith('\\0')) return String.fromCharCode(parseInt(match.slice(2), 8));
      if (match.startsWith('\\')) return ESCAPES[match.charAt(1)] ?? match.charAt(1);
      if (escaped && values.has(escaped)) fail('has an ambiguous $${…}; put the value in single quotes');
      const replacement = values.get(name ?? '') ?? match;
      length += replacement.length - match.length;
      return length > MAX_VALUE_LENGTH ? fail('has a value larger than 64 KiB') : replacement;
    });
  }

  function quotedValue(): string {
    const [, double, single = ''] = take(QUOTED) ?? fail('has a quote that is never closed');
    if (!take(BLANK)) fail('has text after the closing quote');
    if (double !== undefined) return expand(double, ESCAPE_OR_REFERENCE);
    return single.replace(/\\[\\']/g, (escape) => (escape === "\\'" ? "'" : escape));
  }

  function unquotedValue(afterSpace: boolean): string {
    const raw = (take(REST_OF_LINE)?.[0] ?? '').replace(/ #.*/s, '').trimEnd();
    if ((afterSpace && raw.startsWith('#')) || raw.includes('\t#')) fail('has an ambiguous #; quote the value');
    if (raw.startsWith('`') && !/^`.*`$/.test(raw)) fail('starts a value with a backtick; use quotes');
    return expand(raw, REFERENCE);
  }

  if (text.startsWith('# VT_SECRETS_V1')) fail('marks the delivery format; import this file with the CLI');
  while (position < text.length) {
    if (take(BLANK)) continue;
    start = position;
    const [, key = '', space] = take(HEAD) ?? fail('is not KEY=VALUE');
    if (values.has(key)) fail(`sets ${key} again`);
    values.set(key, /["']/.test(text.charAt(position)) ? quotedValue() : unquotedValue(Boolean(space)));
  }
  return values;
}
