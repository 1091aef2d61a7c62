// Counts visits in PostgreSQL and in Redis. It knows nothing of vt.
const http = require("node:http");
const { Pool } = require("pg");
const { createClient } = require("redis");

const db = new Pool({ connectionString: process.env.DATABASE_URL });
db.on("error", (error) => console.error(`database: ${error.message}`));
const cache = createClient({ url: process.env.REDIS_URL });
cache.on("error", (error) => console.error(`cache: ${error.message}`));

async function counts(visit) {
  if (visit) {
    await db.query("INSERT INTO visits DEFAULT VALUES");
    await cache.incr("hits");
  }
  const { rows } = await db.query("SELECT count(*)::int AS visits FROM visits");
  return { greeting: process.env.GREETING, visits: rows[0].visits, hits: Number(await cache.get("hits")) };
}

async function main() {
  await cache.connect();
  const server = http.createServer((request, response) => {
    counts(request.method === "POST").then(
      (body) => response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(body)),
      (error) => response.writeHead(503).end(error.message),
    );
  });
  server.listen(3000);
  process.on("SIGTERM", () => process.exit(0));
}

main();
