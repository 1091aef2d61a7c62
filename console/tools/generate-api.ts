// Generates src/api/schema.d.ts from api/openapi/*.yaml, merged as the server merges them for /v1/openapi.json.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import openapiTS, { astToString } from 'openapi-typescript';
import { parse } from 'yaml';

type Members = Record<string, unknown>;

interface Fragment {
  paths?: Members;
  components?: Record<string, Members>;
}

const source = new URL('../../api/openapi/', import.meta.url);
const output = new URL('../src/api/schema.d.ts', import.meta.url);

function mergeNew(into: Members, from: Members, file: string) {
  for (const [name, value] of Object.entries(from)) {
    if (name in into) throw new Error(`${file} repeats ${name}`);
    into[name] = value;
  }
}

const paths: Members = {};
const components: Record<string, Members> = {};
for (const file of readdirSync(source)
  .filter((name) => name.endsWith('.yaml'))
  .sort()) {
  const fragment = parse(readFileSync(new URL(file, source), 'utf8')) as Fragment;
  mergeNew(paths, fragment.paths ?? {}, file);
  for (const [kind, members] of Object.entries(fragment.components ?? {})) {
    mergeNew((components[kind] ??= {}), members, file);
  }
}

const document = { openapi: '3.1.0', info: { title: 'vt', version: 'v1' }, paths, components };
const types = astToString(
  await openapiTS(JSON.stringify(document), { defaultNonNullable: false, emptyObjectsUnknown: true }),
);
if (!existsSync(output) || readFileSync(output, 'utf8') !== types) writeFileSync(output, types);
