import { describe, expect, it } from 'vitest';
import { ApiError } from '../api/problem';
import { placeErrors } from './fields';
import { LogBuffer, toLogLines } from './logBuffer';

describe('placeErrors', () => {
  const fields = { name: { label: 'Name', codes: ['name_taken'] }, cpus: { label: 'CPUs', path: '/spec/cpus' } };
  const invalid = (...paths: string[]) =>
    new ApiError(400, { details: { errors: paths.map((path) => ({ path, message: 'is required' })) } });

  it('assigns errors by name and by pointer', () => {
    expect(placeErrors(fields, invalid('/name', '/spec/cpus/0'))).toEqual({
      byField: { name: 'Name is required', cpus: 'CPUs is required' },
    });
  });

  it('assigns errors by code', () => {
    const error = new ApiError(409, { code: 'name_taken', detail: 'the name is taken', hint: 'choose another' });
    expect(placeErrors(fields, error).byField).toEqual({ name: 'The name is taken. Choose another' });
  });

  it('keeps an error that belongs to no field', () => {
    const error = invalid('/namespace');
    expect(placeErrors(fields, error)).toEqual({ byField: {}, general: error });
  });
});

describe('LogBuffer', () => {
  const lines = (count: number) =>
    Array.from({ length: count }, (_, n) => toLogLines({ type: 'log', line: `${n % 2 ? 'odd' : 'even'} ${n}` })).flat();

  it('evicts the oldest lines and keeps the positions of the rest', () => {
    const buffer = new LogBuffer(100);
    buffer.setFilter('ODD');
    buffer.append(lines(1000));
    expect(buffer.matching.length).toBeLessThanOrEqual(50);
    expect(buffer.dropped + buffer.matching.length).toBe(500);
    expect(buffer.matching[0]?.text).toBe(`odd ${2 * buffer.dropped + 1}`);
  });

  it('filters and exports lines without their colour codes', () => {
    const buffer = new LogBuffer();
    buffer.append([...lines(2), ...toLogLines({ type: 'log', line: '\x1b[31mdisk\x1b[0m full' })]);
    buffer.setFilter('disk full');
    expect(buffer.toText()).toBe('disk full\n');
  });
});
