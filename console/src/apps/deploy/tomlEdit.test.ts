import { expect, it } from 'vitest';
import { children, readValue, writeValue } from './tomlEdit';

const MANIFEST = `[processes.web.resources]
memory = "512Mi" # measured

[[processes.web.ports]]
internal = 8080

[[processes.web.ports]]
internal = 9090

[processes.worker]
resources = { memory = "1Gi" }
scaling.max = 3
script = """
[processes.fake]
"""
`;
const path = (text: string) => `processes.${text}`.split('.');

it('reads the processes and their values', () => {
  expect(children(MANIFEST, ['processes'])).toEqual(['web', 'worker']);
  expect(readValue(MANIFEST, path('web.resources.memory'))).toBe('512Mi');
  expect(readValue(MANIFEST, path('web.ports.internal'))).toBe('8080');
  expect(readValue(MANIFEST, path('web.resources.cpu'))).toBe('');
});

it('changes one value and nothing else', () => {
  expect(writeValue(MANIFEST, path('web.resources.memory'), '"1Gi"')).toBe(MANIFEST.replace('512Mi', '1Gi'));
  expect(writeValue(MANIFEST, path('web.ports.internal'), '80')).toBe(MANIFEST.replace('8080', '80'));
});

it('adds and removes a key, and adds its table if necessary', () => {
  const added = writeValue(MANIFEST, path('web.resources.cpu'), '0.5');
  expect(added).toContain('[processes.web.resources]\ncpu = 0.5\n');
  expect(writeValue(added, path('web.resources.cpu'), undefined)).toBe(MANIFEST);
  expect(writeValue(MANIFEST, path('web.scaling.min'), '2')).toBe(`${MANIFEST}\n[processes.web.scaling]\nmin = 2\n`);
});

it('does not edit a table that an inline table or a dotted key defines', () => {
  expect(readValue(MANIFEST, path('worker.resources.memory'))).toBeUndefined();
  expect(readValue(MANIFEST, path('worker.scaling.min'))).toBeUndefined();
});
