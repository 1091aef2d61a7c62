// An app that knows nothing of vt. It stores notes in a file, counts visits in Redis and calls other APIs, all with default options.
'use strict';

const fs = require('node:fs/promises');
const http = require('node:http');
const { text } = require('node:stream/consumers');
const Redis = require('ioredis');

const NOTES = '/data/notes';
const CALL_TIMEOUT_MS = 20_000;

const redis = new Redis(process.env.REDIS_URL);
redis.on('error', (error) => console.error(`redis: ${error.message}`));

function call(url) {
  return new Promise((resolve, reject) => {
    http.get(url, { signal: AbortSignal.timeout(CALL_TIMEOUT_MS) }, (response) => resolve(text(response))).on('error', reject);
  });
}

async function addNote(request) {
  const file = await fs.open(NOTES, 'a');
  try {
    await file.write(`${await text(request)}\n`);
    await file.sync();
  } finally {
    await file.close();
  }
  return 'stored\n';
}

const routes = new Map([
  ['GET /', () => 'ok\n'],
  ['GET /notes', () => fs.readFile(NOTES, 'utf8')],
  ['POST /notes', addNote],
  ['GET /visits', async () => `${await redis.incr('visits')}\n`],
]);
// The variable API_DUAL_STACK becomes the path /call/dual_stack.
for (const [name, url] of Object.entries(process.env)) {
  if (name.startsWith('API_')) routes.set(`GET /call/${name.slice('API_'.length).toLowerCase()}`, () => call(url));
}

http
  .createServer(async (request, response) => {
    const route = routes.get(`${request.method} ${request.url}`);
    if (!route) return response.writeHead(404).end();
    try {
      response.end(await route(request));
    } catch (error) {
      response.writeHead(502).end(`failed: ${error.message}\n`);
    }
  })
  .listen(8080);

process.on('SIGTERM', () => process.exit());
