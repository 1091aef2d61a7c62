#!/bin/sh
# The leader's tasks for settings, privileges and statistics: administration.sh TASK [ARGUMENT...]. It sends this text after
# settings.sh with each call, so the tasks must work with the start.sh of every release.
set -eu
umask 077
volume=${PGDATA%/*}
# The owner of a database can set most of these for all its sessions.
export PGOPTIONS='-c role=none -c search_path=pg_catalog -c default_transaction_read_only=off -c statement_timeout=20s -c idle_session_timeout=0
  -c client_min_messages=error -c jit=off' PGCLIENTENCODING=UTF8

sql() { psql -XqAt -v ON_ERROR_STOP=1 -U postgres -d postgres "$@"; }

# The pid file of a server that was killed may name another process.
reload() {
  pg_isready -q -U postgres || { echo 'PostgreSQL is starting or stopping' >&2 && exit 1; }
  pg_ctl -s reload
}

task_unusable() { [ ! -e "$PGHOST/unusable" ] || echo "unusable $(cat "$PGHOST/unusable")"; }

# Reads the settings for a data directory that staging.sh is about to create.
task_stage_settings() { replace_file "$volume/settings.initial" "$(cat)"; }

# settings REVISION: reads a request for check_settings, applies it unless the server has this revision, and reports the result.
task_settings() {
  request=$PGHOST/settings.request file=$PGDATA/postgresql.auto.conf
  cat >"$request"
  if [ "$1" = 0 ] || grep -qxF "vt.settings_revision = '$1'" "$file"; then rm "$request"; fi
  if [ -e "$request" ] || [ ! -e "$PGHOST/settings.loaded" ] || [ "$(last_assignments <"$file")" != "$(cat "$PGHOST/settings.loaded")" ]; then
    check_settings "$PGDATA" "$request"
    reload
    cp "$volume/settings.accepted" "$PGHOST/settings.loaded"
  fi
  sed 's/^/parameter /' "$PGHOST/settings.loaded"
  [ ! -e "$volume/settings.error" ] || sed 's/^/rejected /' "$volume/settings.error"
  sql -d app <<'SQL'
SELECT 'pending_restart ' || name FROM pg_settings WHERE pending_restart;
SELECT 'create_database true' FROM pg_roles WHERE rolname = 'app' AND rolcreatedb;
-- These fail if the image lacks a locale.
\set ON_ERROR_STOP off
SELECT 'stale_collation default' FROM pg_database WHERE datname = 'app' AND datcollversion <> pg_database_collation_actual_version(oid);
WITH used AS MATERIALIZED (SELECT * FROM pg_collation WHERE oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass))
SELECT 'stale_collation ' || oid::regcollation FROM used WHERE collversion <> pg_collation_actual_version(oid) ORDER BY 1;
SQL
  echo "revision $1"
}

# privileges ATTRIBUTE: grants the owner what apps need, and gives it a role attribute such as CREATEDB.
task_privileges() {
  # The start.sh of earlier releases admits only the members of app.
  if grep -q '^host all +app ' "$PGHOST/pg_hba.conf"; then
    replace_file "$PGHOST/pg_hba.conf" "$(awk '/^host all \+app / { print "host all postgres all reject"; $3 = "all" } 1' "$PGHOST/pg_hba.conf")"
    reload
  fi
  sql -v attribute="$1" <<'SQL'
-- These commits must not wait for a standby. They are repeated after a failover.
SET synchronous_commit = local;
-- The statements of the superuser contain passwords, and the owner can read all that are tracked.
ALTER ROLE postgres SET track_activities = off;
ALTER ROLE postgres SET pg_stat_statements.track = 'none';
GRANT pg_read_all_stats, pg_signal_backend TO app;
ALTER ROLE app :attribute;
SELECT 'CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA public' FROM pg_available_extensions WHERE name = 'pg_stat_statements' \gexec
\connect app
SET synchronous_commit = local;
SELECT :SERVER_VERSION_NUM >= 170000 AND NOT EXISTS (SELECT FROM pg_event_trigger WHERE evtname = 'vt_role_settings') AS missing \gset
\if :missing
BEGIN;
-- PostgreSQL applies only the settings of the role that logs in, but the current user of an attachment is app.
CREATE OR REPLACE FUNCTION pg_catalog.vt_role_settings() RETURNS event_trigger LANGUAGE plpgsql AS $$
DECLARE
  item pg_catalog.text;
BEGIN
  -- The superuser also runs this line, with a search path that the owner can choose.
  IF NOT pg_catalog.starts_with(session_user::pg_catalog.text, 'pgrole_'::pg_catalog.text) THEN RETURN; END IF;
  FOR item IN SELECT unnest(setconfig) /* vt */ FROM pg_db_role_setting WHERE setrole = to_regrole('app')
      AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database())) ORDER BY setdatabase LOOP
    BEGIN
      PERFORM set_config(split_part(item, '=', 1), substr(item, strpos(item, '=') + 1), false) /* vt */
        WHERE NOT EXISTS (SELECT FROM pg_settings WHERE name = split_part(item, '=', 1) AND source IN ('client', 'user', 'database user'));
    EXCEPTION WHEN OTHERS THEN
      RAISE WARNING 'cannot apply a setting of the role app: %', SQLERRM;
    END;
  END LOOP;
END $$;
CREATE EVENT TRIGGER vt_role_settings ON login EXECUTE FUNCTION pg_catalog.vt_role_settings();
-- pg_dump omits the members of an extension.
ALTER EXTENSION plpgsql ADD EVENT TRIGGER vt_role_settings;
COMMIT;
\endif
SQL
}

# Prints a DatabaseActivity as JSON.
task_activity() {
  sql <<'SQL'
\set slowest null
SELECT to_regclass('public.pg_stat_statements') IS NOT NULL AND EXISTS (SELECT FROM pg_settings WHERE name = 'pg_stat_statements.max') AS tracked \gset
\if :tracked
SELECT coalesce(json_agg(q), '[]') AS slowest FROM (
  SELECT regexp_replace(left(coalesce(query, ''), 1000), '[[:space:][:cntrl:]]+', ' ', 'g') AS query, calls, total_exec_time::bigint AS total_ms,
    mean_exec_time::bigint AS mean_ms, max_exec_time::bigint AS max_ms
  FROM public.pg_stat_statements WHERE userid <> 'postgres'::regrole AND query NOT LIKE '%/* vt */%'
  ORDER BY total_exec_time DESC LIMIT 10) q \gset
\endif
\connect app
WITH clients AS (
  SELECT pid, coalesce(usename, '') AS role, application_name AS application, coalesce(nullif(state, 'disabled'), 'unknown') AS state,
    greatest(0, extract(epoch FROM now() - coalesce(xact_start, state_change, backend_start)))::bigint AS seconds,
    CASE WHEN wait_event_type = 'Lock' THEN pg_blocking_pids(pid) ELSE '{}' END AS blocked_by,
    regexp_replace(left(query, 1000), '[[:space:][:cntrl:]]+', ' ', 'g') AS query
  FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
), sessions AS (
  SELECT * FROM clients ORDER BY pid IN (SELECT unnest(blocked_by) FROM clients) DESC, blocked_by = '{}', state = 'idle', seconds DESC LIMIT 100
), locked AS (
  SELECT coalesce(indrelid, relation) FROM pg_locks LEFT JOIN pg_index ON indexrelid = relation WHERE mode = 'AccessExclusiveLock'
), tables AS (
  -- Measuring a locked table would wait for the lock.
  SELECT relid::regclass::text AS name, greatest(n_live_tup, reltuples::bigint) AS estimated_rows,
    coalesce(CASE WHEN relid IN (TABLE locked) THEN relpages * 8192::bigint ELSE pg_total_relation_size(relid) END, 0) AS size_bytes
  FROM pg_stat_user_tables JOIN pg_class c ON c.oid = relid ORDER BY size_bytes DESC, name LIMIT 10
)
SELECT json_strip_nulls(json_build_object('connections', (SELECT count(*) FROM clients), 'max_connections', current_setting('max_connections')::int,
  'sessions', ARRAY(SELECT s FROM sessions s), 'largest_tables', ARRAY(SELECT t FROM tables t), 'slowest_queries', :'slowest'::json));
SQL
}

task=$1
shift
"task_$task" "$@"
