import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { parseAnsi, stripAnsi } from './ansi';
import { diffLines } from './diff';
import { formatBytes, formatRelative } from './format';
import { rank } from './rank';
import { shellLine } from './shell';

describe('shellLine', () => {
  it('produces a line that a shell splits into the same words', () => {
    const words = ['plain', 'two words', "it's", '$HOME', '`pwd`', 'a;b', '*', '~', 'line\nbreak', '"q"', '\\', '#x'];
    const printed = execFileSync('sh', ['-c', `printf '%s\\0' ${shellLine(words)}`]).toString();
    expect(printed.split('\0').slice(0, -1)).toEqual(words);
  });

  it('flattens groups and drops absent words', () => {
    expect(shellLine(['vt', false, ['--env', 'prod'], undefined, '', []])).toBe('vt --env prod');
  });
});

describe('parseAnsi', () => {
  it('splits a line at colour codes', () => {
    expect(parseAnsi('a\x1b[1;91mb\x1b[mc')).toEqual([
      { text: 'a', color: undefined, bold: false },
      { text: 'b', color: 1, bold: true },
      { text: 'c', color: undefined, bold: false },
    ]);
  });

  it('does not read the arguments of an extended colour as codes', () => {
    expect(parseAnsi('\x1b[48;2;1;31;1;32mx')).toEqual([{ text: 'x', color: 2, bold: false }]);
  });

  it('drops cursor movements, titles and control characters', () => {
    expect(stripAnsi('\x1b[2J\x1b]0;title\x07a\tb\r')).toBe('a\tb');
  });
});

describe('diffLines', () => {
  it('marks only the changed lines', () => {
    const lines = diffLines('a\nb\nc\n', 'a\nx\nc\nd\n').map(({ kind, text }) => `${kind} ${text}`);
    expect(lines).toEqual(['same a', 'removed b', 'added x', 'same c', 'added d']);
  });

  it('treats an empty text as no lines', () => {
    expect(diffLines('', 'a')).toEqual([{ kind: 'added', text: 'a' }]);
  });
});

describe('formatting', () => {
  it('uses binary units', () => {
    expect([0, 1023, 1536, 256 * 2 ** 20].map(formatBytes)).toEqual(['0 B', '1023 B', '1.5 KiB', '256 MiB']);
  });

  it('describes past and future times', () => {
    const now = Date.parse('2030-01-10T00:00:00Z');
    expect(formatRelative('2030-01-09T23:55:00Z', now)).toBe('5 min ago');
    expect(formatRelative('2030-01-11T00:00:00Z', now)).toBe('in 1 day');
  });
});

describe('rank', () => {
  const items = [
    { kind: 'App', label: 'my-web', detail: 'prod' },
    { kind: 'App', label: 'website', detail: 'staging' },
    { kind: 'VM', label: 'web', id: 'vm_01abcdefgh' },
  ];
  const labels = (text: string) => rank(items, text).map(({ label }) => label);

  it('prefers exact names, then prefixes', () => expect(labels('Web')).toEqual(['web', 'website', 'my-web']));
  it('requires every word', () => expect(labels('web prod')).toEqual(['my-web']));
  it('matches ids only by longer fragments', () => expect([labels('cdefgh'), labels('cde')]).toEqual([['web'], []]));
});
