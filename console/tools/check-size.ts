// Fails if the built console, without the terminal, exceeds its size budget.
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Manifest } from 'vite';

const BUDGET_KIB = 200;

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url));
const manifest = JSON.parse(read('dist/.vite/manifest.json').toString()) as Manifest;

/** Collects the files of a chunk and of everything that it can load, except the terminal's on-demand chunks. */
function collect(key: string, files: Set<string>): Set<string> {
  const chunk = manifest[key];
  if (!chunk || files.has(chunk.file)) return files;
  [chunk.file, ...(chunk.css ?? []), ...(chunk.assets ?? [])].forEach((file) => files.add(file));
  const onDemand = (chunk.dynamicImports ?? []).filter((name) => !/^src\/terminal\/|ghostty/.test(name));
  [...(chunk.imports ?? []), ...onDemand].forEach((name) => collect(name, files));
  return files;
}

const files = [...collect('index.html', new Set(['index.html']))];
if (files.length === 1) throw new Error('the manifest has no entry for index.html');
const kib = files.reduce((sum, file) => sum + gzipSync(read(`dist/${file}`)).length, 0) / 1024;
console.log(`${kib.toFixed(1)} of ${BUDGET_KIB} KiB gzip in ${files.length} files, without the terminal`);
if (kib > BUDGET_KIB) process.exitCode = 1;
