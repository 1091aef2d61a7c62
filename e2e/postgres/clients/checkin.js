// Uses the database of heroku.sql through node-postgres: queries both extensions, and commits a row.
const { Pool } = require('pg');

async function main() {
  const pool = new Pool({ connectionString: process.env.DATABASE_URL });
  const first = async (text, ...values) => (await pool.query(text, values)).rows[0];
  const similar = await first('SELECT name FROM places ORDER BY embedding <-> $1 LIMIT 1', '[0,0,2]');
  const nearest = await first('SELECT id, name FROM places ORDER BY ST_Distance(location, ST_Point($1, $2, 4326)) LIMIT 1', -9, 39);
  const added = await first("INSERT INTO checkins (place_id, client) VALUES ($1, 'node') RETURNING current_user", nearest.id);
  console.log(similar.name, nearest.name, added.current_user);
  await pool.end();
}

main();
