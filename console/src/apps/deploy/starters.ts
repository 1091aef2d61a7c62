// The manifest templates of `vt launch`.
import { toToml } from './toml';

export const STARTERS = [
  { value: 'web', label: 'Web service, with an HTTPS URL', portName: 'http', ports: [8080, 80, 3000, 8000, 5000] },
  { value: 'tcp', label: 'TCP service', portName: 'tcp', ports: [9000] },
  { value: 'worker', label: 'Worker, without a port', portName: undefined, ports: [] },
] as const;

export type Starter = (typeof STARTERS)[number];

export function findStarter(name: string): Starter {
  return STARTERS.find(({ value }) => value === name) ?? STARTERS[0];
}

/** Chooses among an image's exposed ports, such as `80/tcp`; undefined if none is suitable. */
export function choosePort(starter: Starter, exposed: string[]): number | undefined {
  const tcp = exposed.filter((port) => /^\d+(\/tcp)?$/.test(port)).map((port) => parseInt(port, 10));
  return starter.ports.find((port) => tcp.includes(port)) ?? tcp.sort((a, b) => a - b).find((port) => port !== 443);
}

interface Values {
  app: string;
  project: string;
  image: string;
  port: number | undefined;
  hostname: string;
}

export function starterManifest(starter: Starter, values: Values): string {
  const { value: process, portName, ports } = starter;
  const { app, project, image, hostname } = values;
  const port = values.port ?? ports[0] ?? 0;
  const route = hostname ? { kind: 'http', hostname } : { kind: 'tcp_raw', listen_port: port < 1024 ? ports[0] : port };
  return toToml({
    schema_version: 'v1',
    app: { name: app, project },
    image: { ref: image || undefined },
    processes: {
      [process]: {
        resources: { memory: '512Mi' },
        secrets: { env: true },
        // The health check only connects, because a stock image may answer any path with an error.
        ...(portName && { ports: [{ name: portName, internal: port }], health: { port: portName } }),
      },
    },
    routes: portName && [{ ...route, process, port: portName }],
  });
}
