// The console's .env parser must agree with the CLI's, so it runs the same cases. Cases of encodings do not apply to pasted text.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DotenvError, parseDotenv } from '../src/apps/secrets/dotenv';

interface Case {
  name: string;
  file?: string;
  expected: Record<string, string> | null;
}

const cases = readFileSync(new URL('../../manifest/src/test/resources/dotenv/cases.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Case)
  .flatMap(({ name, file, expected }) => (file === undefined ? [] : [{ name, file, expected }]));

test.each(cases)('$name', ({ file, expected }) => {
  if (expected) expect(Object.fromEntries(parseDotenv(file))).toEqual(expected);
  else expect(() => parseDotenv(file)).toThrow(DotenvError);
});
