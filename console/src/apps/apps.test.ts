import { describe, expect, it } from 'vitest';
import { manifestToml } from './deploy/manifest';
import { choosePort, findStarter, starterManifest } from './deploy/starters';
import { envHealth, previousReleaseId, processGap } from './health';
import { parseDotenv } from './secrets/dotenv';
import { splitCommand } from './tasks/argv';

describe('manifestToml', () => {
  const ofProcess = (web: object, rest = {}) => manifestToml({ processes: { web }, ...rest });

  it('restores units and omits defaults', () => {
    const resources = { memory_bytes: 128 * 2 ** 20, cpu_millis: 500, disk_bytes: 4 * 2 ** 30 };
    expect(ofProcess({ resources, scaling: { min: 1, max: 100 }, mounts: [], vars: {} })).toBe(
      '[processes.web.resources]\nmemory = "128Mi"\ncpu = 0.5\n',
    );
  });

  it('retains overrides that equal a default', () => {
    const environments = { prod: { routes: [], processes: { web: { resources: { cpu_millis: 1000 } } } } };
    const text = ofProcess({ deploy: { max_surge: 1 } }, { environments });
    expect(text).toContain('[processes.web.deploy]\nmax_surge = 1');
    expect(text).toContain('[environments.prod]\nroutes = []');
    expect(text).toContain('[environments.prod.processes.web.resources]\ncpu = 1');
  });

  it('writes TERM only if the manifest named it', () => {
    expect(ofProcess({ stop: { signal: 'TERM' } })).not.toContain('TERM');
    expect(ofProcess({ stop: { signal: 'TERM' }, stop_signal_explicit: true })).toBe(
      '[processes.web.stop]\nsignal = "TERM"\n',
    );
  });

  it('declares the first port first', () => {
    expect(ofProcess({ ports: [{ internal: 80 }, { internal: 90 }], first_port: 90 })).toBe(
      '[[processes.web.ports]]\ninternal = 90\n\n[[processes.web.ports]]\ninternal = 80\n',
    );
  });

  it('quotes names and values of variables', () => {
    expect(ofProcess({ vars: { 'a.b': 'x"\n[y]', memory_bytes: '1' } })).toBe(
      '[processes.web.vars]\n"a.b" = "x\\"\\n[y]"\nmemory_bytes = "1"\n',
    );
  });
});

describe('starters', () => {
  const values = { app: 'shop', project: 'default', image: 'shop:1', port: 80, hostname: '' };

  it('prefers a usual port and skips UDP and 443', () => {
    expect(choosePort(findStarter('web'), ['22/tcp', '3000/tcp'])).toBe(3000);
    expect(choosePort(findStarter('web'), ['53/udp', '443/tcp', '7000'])).toBe(7000);
    expect(choosePort(findStarter('web'), [])).toBeUndefined();
  });

  it('routes by hostname if there is one, and otherwise by an unprivileged port', () => {
    expect(starterManifest(findStarter('web'), { ...values, hostname: 'a.test' })).toContain(
      'kind = "http"\nhostname = "a.test"',
    );
    expect(starterManifest(findStarter('web'), values)).toContain('kind = "tcp_raw"\nlisten_port = 8080');
    expect(starterManifest(findStarter('worker'), values)).not.toMatch(/routes|ports/);
  });
});

describe('health', () => {
  const ready = { wanted: 2, ready: 2, old: 0, starting: 0, blocked: false, reason_code: null, detail: null };
  const failure = { instance_id: 'inst_1', reason_code: 'crash_loop', detail: 'code 3', exit_code: 3 };

  it('reports the process that most needs attention', () => {
    expect(envHealth([ready, { ...ready, failure }, { ...ready, old: 1 }]).label).toBe('Failing');
    expect(envHealth([{ ...ready, wanted: 0, ready: 0 }, ready]).label).toBe('Running');
    expect(envHealth([]).label).toBe('Not deployed');
  });

  it('explains every gap', () => {
    expect(processGap(ready)).toBe('');
    expect(processGap({ ...ready, ready: 1, starting: 1 })).toBe('1 instance starting');
    expect(processGap({ ...ready, ready: 0, failure })).toBe('Crash loop: code 3');
  });

  it('rolls back to the latest other release that succeeded', () => {
    const deploys = [
      { release_id: 'c', status: 'succeeded' },
      { release_id: 'b', status: 'failed' },
      { release_id: 'a', status: 'succeeded' },
    ] as const;
    expect(previousReleaseId([...deploys])).toBe('a');
    expect(previousReleaseId(deploys.slice(0, 2))).toBeUndefined();
  });
});

describe('parseDotenv', () => {
  it.each([
    ['A=abc # note', 'abc'],
    ['export A = abc\r\n', 'abc'],
    ['# comment\n\nA: abc', 'abc'],
    ['A=ab#c', 'ab#c'],
    ['A=', ''],
    ['A="one\\ntwo \\$ \\""', 'one\ntwo $ "'],
    ["B=x\nA='one\\n${B}\\''", "one\\n${B}'"],
    ['A="one\ntwo" # note', 'one\ntwo'],
    ['B=x\nA="${B} $B ${C} $$"', 'x $B ${C} $$'],
  ])('reads %j', (text, value) => expect(parseDotenv(text).get('A')).toBe(value));

  it.each([
    ['A=1\nA=2', 'line 2 sets A again'],
    ['A=1\nhunter2', 'line 2 is not KEY=VALUE'],
    ['A="hunter2', 'line 1 has a quote that is never closed'],
    ['A="a"b', 'line 1 has text after the closing quote'],
    ['A= # note', 'line 1 has an ambiguous #; quote the value'],
    [`A=${'x'.repeat(40_000)}\nB=\${A}\${A}`, 'line 2 has a value larger than 64 KiB'],
  ])('refuses invalid input %#', (text, message) => expect(() => parseDotenv(text)).toThrow(message));
});

describe('splitCommand', () => {
  it('applies quoting', () => {
    expect(splitCommand(` sh -c 'echo $A' "b \\"c\\"" d\\ e '' `)).toEqual(['sh', '-c', 'echo $A', 'b "c"', 'd e', '']);
  });

  it('refuses an unclosed quote', () => expect(splitCommand('echo "a')).toBeUndefined());
});
