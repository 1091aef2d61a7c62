// Converts a release's manifest back to vt.toml. The API returns only the normalized JSON, and accepts only TOML.
import { isRecord } from '../../lib/guards';
import DEFAULTS from './manifestDefaults.json';
import { toToml, type Table } from './toml';

// Generated from the schema. Defaults are omitted so that the text is short enough to edit; a route always shows its kind.
const { processes: PROCESS_DEFAULTS, routes: ROUTE_ITEMS, ...ROOT_DEFAULTS } = DEFAULTS;
const ROUTE_DEFAULTS = { ...ROUTE_ITEMS[0], kind: undefined };

const table = (value: unknown): Table => (isRecord(value) ? value : {});
const tables = (value: unknown): Table[] => (Array.isArray(value) ? value.filter(isRecord) : []);

function mapValues(source: Table, convert: (value: unknown, name: string) => unknown): Table {
  return Object.fromEntries(Object.entries(source).map(([name, value]) => [name, convert(value, name)]));
}

/** An array in `defaults` means that the list is empty by default; its element holds the defaults of each item. */
function omitDefaults(source: Table, defaults: Table): Table {
  return mapValues(source, (value, name) => {
    const standard = defaults[name];
    if (Array.isArray(value) && Array.isArray(standard)) {
      const items = value.map((item: unknown) => (isRecord(item) ? omitDefaults(item, table(standard[0])) : item));
      return items.length > 0 ? items : undefined;
    }
    if (isRecord(value)) return omitDefaults(value, table(standard));
    return value === standard ? undefined : value;
  });
}

/** Converts `memory_bytes` to `memory = "512Mi"` and `cpu_millis` to `cpu = 0.5`. Variables are strings and never match. */
function restoreUnits(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(restoreUnits);
  if (!isRecord(value)) return value;
  const entries = Object.entries(value).map(([name, member]): [string, unknown] => {
    if (typeof member !== 'number') return [name, restoreUnits(member)];
    if (name.endsWith('_millis')) return [name.replace('_millis', ''), member / 1000];
    if (!name.endsWith('_bytes')) return [name, member];
    return [name.replace('_bytes', ''), member % 2 ** 30 === 0 ? `${member / 2 ** 30}Gi` : `${member / 2 ** 20}Mi`];
  });
  return Object.fromEntries(entries);
}

function restoreProcess({ stop_signal_explicit, first_port, ...process }: Table, env: Table): Table {
  const isFirst = (port: Table) => Number(port.internal === first_port);
  const ports = tables(process.ports).sort((a, b) => isFirst(b) - isFirst(a));
  return omitDefaults(
    { ...process, ports },
    {
      ...PROCESS_DEFAULTS,
      workdir: env.workdir,
      user: env.user,
      prestart_timeout_seconds: env.prestart_timeout_seconds,
      scaling: { ...PROCESS_DEFAULTS.scaling, max: tables(process.mounts).length > 0 ? 1 : 100 },
      // An explicit TERM overrides the image's STOPSIGNAL, and the default does not.
      stop: { ...PROCESS_DEFAULTS.stop, signal: stop_signal_explicit ? undefined : 'TERM' },
    },
  );
}

/** Returns a vt.toml that normalizes to the given manifest. Overrides in `environments` have no defaults and stay whole. */
export function manifestToml(manifest: Table): string {
  const { schema_version, app, image, env, processes, routes, environments, ...rest } = manifest;
  const document = {
    schema_version,
    app,
    ...omitDefaults({ image, env }, ROOT_DEFAULTS),
    processes: mapValues(table(processes), (process) => restoreProcess(table(process), table(env))),
    ...omitDefaults(rest, ROOT_DEFAULTS),
    // An empty list of routes deletes the routes, so it differs from no list.
    routes: routes && tables(routes).map((route) => omitDefaults(route, ROUTE_DEFAULTS)),
    environments,
  };
  return toToml(table(restoreUnits(document)));
}
