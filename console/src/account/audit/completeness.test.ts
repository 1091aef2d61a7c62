import { expect, it } from 'vitest';
import { isComplete } from './completeness';

it('accepts only an export that reaches its head', () => {
  const record = '{"type":"record","event":{"type":"head"}}\n';
  expect(isComplete(`${record}{"type":"head"}\n`)).toBe(true);
  expect(isComplete(`${record}{"type":"end"}\n`)).toBe(false);
  expect(isComplete(`${record}{"type":"he`)).toBe(false);
  expect(isComplete('')).toBe(false);
});
