import { describe, expect, it } from 'vitest';
import { shellLine } from '../lib/shell';
import { parseValue, settingsOf, valueText, withSettings } from './config/settings';
import { grpcAddress, joinCommands } from './fleet/joinCommand';
import { observedConditions, observedInstances, usedMemory } from './fleet/observed';
import { checkPairs, labelPatch, parsePairs } from './labels';
import { parseRule, ruleText } from './placement/rules';
import { parseHa } from './vms/ha';
import { obstacle } from './vms/lifecycle';
import { parseSchedule } from './vms/schedule';
import { parseSize, sizeFields } from './vms/size';

describe('labels', () => {
  it('splits a line at its first equals sign', () => {
    expect(parsePairs(' a = b=c \n\nincomplete\n=x')).toEqual({ a: 'b=c' });
  });

  it('refuses a line without a key', () => {
    expect(() => checkPairs('/labels', 'a=b\n=x')).toThrow('expected KEY=VALUE, got "=x"');
  });

  it('patches only what changed, and removes with null', () => {
    const current = { same: '1', changed: '1', constructor: '1' };
    expect(labelPatch(current, 'same=1\nchanged=2\nadded=3')).toEqual({ changed: '2', added: '3', constructor: null });
  });
});

describe('VM sizes', () => {
  it('reads back the values that it shows', () => {
    const resources = { cpu_millis: 1100, memory_bytes: 1536 * 2 ** 20, disk_bytes: 4 * 2 ** 30 };
    const { cpu, memory, disk } = sizeFields(resources);
    expect([cpu.initial, memory.initial, disk.initial]).toEqual(['1.1', '1536Mi', '4Gi']);
    expect(parseSize({ cpu: '1.1', memory: '1536Mi', disk: '4Gi' })).toEqual(resources);
  });

  it.each([
    ['512mb', 512],
    ['1.5Gi', 1536],
    ['2GB', 2048],
    ['0.1g', 103],
    ['1T', 2 ** 20],
  ])('reads %s as %i MiB, as the CLI does', (memory, mebibytes) => {
    expect(parseSize({ cpu: '', memory, disk: '' }).memory_bytes).toBe(mebibytes * 2 ** 20);
  });

  it.each(['512', '0Gi', '1,5Gi', '64kb', '-1Mi', '1024Ti'])('refuses %s, as the CLI does', (memory) => {
    expect(() => parseSize({ cpu: '', memory, disk: '' })).toThrow('a size with a unit');
  });
});

describe('VM actions', () => {
  const running = { status: 'running', operation: null, node_id: 'node_1' } as const;

  it('names the obstacle', () => {
    expect(obstacle(running, 'snapshot')).toBeUndefined();
    expect(obstacle(running, 'revert')).toBe('Stop the VM first');
    expect(obstacle({ ...running, status: 'paused' }, 'migrate')).toContain('paused');
    expect(obstacle({ ...running, operation: { id: 'op_1', kind: 'clone' } }, 'stop')).toContain('clone operation');
    expect(obstacle({ ...running, status: 'stopped', node_id: null }, 'clone')).toContain('first start');
  });
});

describe('placement rules', () => {
  it.each(['forbid vm_labels role=db,!spare', 'prefer zone node_labels disk!=hdd weight=20'])(
    'reads back %s',
    (text) => {
      expect(ruleText(parseRule(text))).toBe(text);
    },
  );

  it.each(['forbid role=db', 'deny vm_labels a', 'forbid vm_labels a b'])('refuses %s', (text) => {
    expect(() => parseRule(text)).toThrow('is not a rule');
  });
});

describe('VM availability', () => {
  const current = { every_seconds: 5400, keep_last: 3 };

  it('sends a schedule only if it changed', () => {
    expect(parseSchedule({ backup_every: '', backup_keep: '' })).toBeUndefined();
    expect(parseSchedule({ backup_every: '90m', backup_keep: '3' }, current)).toBeUndefined();
    expect(parseSchedule({ backup_every: '', backup_keep: '3' }, current)).toEqual({ every_seconds: 0 });
    expect(parseSchedule({ backup_every: '1d', backup_keep: '3' }, current)).toEqual({
      every_seconds: 86_400,
      keep_last: 3,
    });
    expect(() => parseSchedule({ backup_every: '5', backup_keep: '' })).toThrow('a number with a unit');
  });

  it('sends high-availability settings only if they changed', () => {
    const ha = { mode: 'restart', fencing: 'self', state: 'protected', restarts_last_hour: 0 } as const;
    expect([parseHa(''), parseHa('self', ha)]).toEqual([undefined, undefined]);
    expect([parseHa('', ha), parseHa('manual', ha)]).toEqual([{ mode: 'off' }, { mode: 'restart', fencing: 'manual' }]);
  });
});

describe('settings', () => {
  it.each([[7], [true], [''], ['spread'], ['123'], ['true'], ['"a"'], [['a', 'b']]])(
    'reads %j back from its text',
    (value) => {
      expect(parseValue(valueText(value))).toEqual(value);
    },
  );

  it('changes keys in a copy of the document', () => {
    const document = { a: { x: 1, y: 2 } };
    const changed = withSettings(document, [
      { path: 'a.x', value: 3 },
      { path: 'b.z', value: 4 },
    ]);
    expect(changed).toEqual({ a: { x: 3, y: 2 }, b: { z: 4 } });
    expect(settingsOf(document)).toEqual([
      { path: 'a.x', value: 1 },
      { path: 'a.y', value: 2 },
    ]);
  });
});

describe('heartbeats', () => {
  it('tolerates missing and malformed parts', () => {
    expect(observedInstances({})).toEqual([]);
    expect(observedConditions({ observed: { conditions: 'x' } })).toEqual([]);
    const instances = [{ memory_bytes: 5 }, null, { memory_bytes: '7' }];
    expect(observedInstances({ observed: { instances } }).map(({ memoryBytes }) => memoryBytes)).toEqual([
      5,
      undefined,
    ]);
    expect(usedMemory({ observed: { host: { memory_bytes: '7' } } })).toBeUndefined();
  });

  it("takes the used memory from the host's figure, as the usage history does", () => {
    expect(usedMemory({ observed: { host: { memory_bytes: 64 }, instances: [{ memory_bytes: 5 }] } })).toBe(64);
    expect(usedMemory({})).toBeUndefined();
  });
});

describe('joining', () => {
  it("combines the console's host with the server's gRPC port", () => {
    expect(grpcAddress('vt.example.com', ['0:0:0:0:0:0:0:1:9441'])).toBe('vt.example.com:9441');
  });

  it('prefers the advertised gRPC address', () => {
    expect(grpcAddress('localhost', ['http://a:8440', 'grpc://a:8441', 'raft://a:8442'])).toBe('a:8441');
    expect(grpcAddress('vt.example.com', ['192.0.2.1:8441'])).toBe('192.0.2.1:8441');
  });

  it('pins the CA and reads the token from a file', () => {
    expect(joinCommands('node', 'n1', 'vt:8441', 'ab12').map(shellLine)[0]).toBe(
      'sudo vt setup --join vt:8441 --fingerprint sha256:ab12 --name n1 --token-file join-token',
    );
  });
});
