#!/bin/sh
# The task that scrubs a restored copy. The leader sends this text in front of staging.sh and tasks.sh, whose functions and variables it uses.
# shellcheck disable=SC2154

# Reads the scrub script, runs it, and removes the other copies of the values that it has replaced.
task_scrub() {
  script=$(cat)
  start_scrubbing
  guarded 'preparing the scrub' remove_other_sources
  run_script
  guarded 'refreshing the materialized views' refresh_views
  # ANALYZE alone would retain the samples of a table that is now empty.
  guarded 'deleting the statistics' in_app -c 'DELETE FROM pg_statistic' -c 'DELETE FROM pg_statistic_ext_data'
  # A session reports the tables that it has changed only after its client has exited. A shutdown waits for that.
  shut_down_staging
  start_scrubbing
  guarded 'rewriting the scrubbed tables' rewrite_changed_tables
  guarded 'analyzing the scrubbed tables' psql -Xq -v VERBOSITY=verbose -U postgres -d app -c ANALYZE
  shut_down_staging
  # The WAL contains the old rows. After a clean shutdown, nothing in it is needed.
  pg_resetwal -D "$staging" >/dev/null
  rm -rf "$PGHOST/staging.log" "$staging/log" "$staging"/pg_stat_tmp/* "$staging/pg_stat/pg_stat_statements.stat"
  find "$staging" -type f \( -name '*.log' -o -name '*.csv' -o -name '*.json' \) -exec rm {} +
  publish_directory
}

# These options override what ALTER SYSTEM has set in the source. Background workers could retain old rows, or fetch new ones.
start_scrubbing() {
  start_staging -c autovacuum=off -c max_worker_processes=0 -c track_counts=on -c logging_collector=off
  trap 'stop_staging; rm -rf "$staging" "$PGHOST/staging.log"' EXIT
}

in_app() { sql -d app -v VERBOSITY=verbose "$@"; }

# Removes the data that the script cannot reach: prepared transactions, subscriptions and the other databases.
remove_other_sources() {
  in_app <<'SQL'
SELECT format('ROLLBACK PREPARED %L', gid) FROM pg_prepared_xacts WHERE database = 'app' \gexec
DELETE FROM pg_subscription WHERE subdbid <> (SELECT oid FROM pg_database WHERE datname = 'app');
SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname), format('ALTER SUBSCRIPTION %I SET (slot_name = NONE)', subname),
  format('DROP SUBSCRIPTION %I', subname) FROM pg_subscription \gexec
SELECT format('ALTER DATABASE %I IS_TEMPLATE false', datname), format('DROP DATABASE %I (FORCE)', datname)
  FROM pg_database WHERE datname NOT IN ('app', 'template0') \gexec
CREATE DATABASE postgres TEMPLATE template0 STRATEGY file_copy;
CREATE DATABASE template1 TEMPLATE template0 STRATEGY file_copy IS_TEMPLATE true;
SQL
}

# The owner bypasses row security while the script runs. For any other role, a policy causes an error instead of hiding rows.
run_script() {
  bypassed=$(sql -c "SELECT rolbypassrls FROM pg_roles WHERE rolname = 'app'" -c 'ALTER ROLE app BYPASSRLS')
  # With -c and a statement in front, psql interprets no backslash command, and the script is one transaction.
  # If the script rolls that back, the table is missing afterwards.
  guarded 'the scrub script' as_owner -v VERBOSITY=verbose -c 'SET row_security = off' -c "CREATE TEMPORARY TABLE vt_scrub (); $script" -c COMMIT \
    -c "DO 'BEGIN IF to_regclass(''pg_temp.vt_scrub'') IS NULL THEN RAISE transaction_rollback; END IF; END'"
  [ "$bypassed" = t ] || sql -c 'ALTER ROLE app NOBYPASSRLS'
}

# All views are emptied first. One that reads another, even through a function, then fails until that one is refreshed.
refresh_views() {
  in_app <<'SQL'
DO $$
DECLARE
  pending text[] := ARRAY(SELECT 'REFRESH MATERIALIZED VIEW ' || oid::regclass FROM pg_class WHERE relkind = 'm' AND relispopulated ORDER BY oid);
  before int;
  command text;
BEGIN
  FOREACH command IN ARRAY pending LOOP
    EXECUTE command || ' WITH NO DATA';
  END LOOP;
  LOOP
    before := cardinality(pending);
    FOREACH command IN ARRAY pending LOOP
      BEGIN
        -- The query runs as the owner of the view, and its functions may rely on the default path.
        SET LOCAL search_path = "$user", public;
        EXECUTE command;
        SET LOCAL search_path = pg_catalog;
        pending := array_remove(pending, command);
      EXCEPTION WHEN object_not_in_prerequisite_state THEN
        NULL;
      END;
    END LOOP;
    -- The rest depends on a view that has no data, and stays empty too.
    EXIT WHEN cardinality(pending) = before;
  END LOOP;
END $$;
SQL
}

# Removes dead rows, their index entries and dropped columns. The recovery has reset the counters, so they cover only the scrub.
rewrite_changed_tables() {
  in_app <<'SQL'
SELECT 'SET search_path = "$user", public', format('VACUUM FULL %I.%I', nspname, relname)
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind = 'r' AND relpersistence <> 't'
    AND (nspname <> 'pg_catalog' OR relname IN ('pg_statistic', 'pg_statistic_ext_data', 'pg_largeobject', 'pg_subscription', 'pg_user_mapping'))
    AND (pg_stat_get_tuples_updated(c.oid) + pg_stat_get_tuples_deleted(c.oid) > 0 OR relname = 'pg_statistic_ext_data'
      OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attisdropped))
  ORDER BY relpages \gexec
SQL
}

# guarded STEP COMMAND...: users who may not read the source see the error, and any message of PostgreSQL can quote a row.
# It therefore consists only of the SQLSTATE, a line number, and a name that the script or the schema contains.
guarded() {
  step=$1
  shift
  if output=$("$@" 2>&1 >/dev/null); then return; fi
  error=$(printf '%s\n' "$output" | sed -n 's/^\(psql:[^ ]* \)\{0,1\}ERROR:  \([0-9A-Z]\{5\}: \)/\2/p' | head -n 1)
  [ -n "$error" ] || fail "$step lost its connection to PostgreSQL; the copy may need more memory or disk space"
  # After QUERY, the line is that of a statement inside a function.
  line=$(printf '%s\n' "$output" | awk -F '[ :]' '/^LINE [0-9]+: / { at = " at line " $2 } /^QUERY:  / { at = "" } END { print at }')
  case $error in
    42601*) cause='syntax error' ;;
    42P01*) cause="unknown table$(known_name)" ;;
    42703*) cause="unknown column$(known_name)" ;;
    42883*) cause='unknown function or operator' ;;
    42501*) cause='permission denied, or row-level security would hide rows' ;;
    23502*) cause="null value in the NOT NULL column$(known_name)" ;;
    23503*) cause="violation of a foreign key on the table$(known_name)" ;;
    23505*) cause="duplicate value for the unique constraint$(known_name)" ;;
    23514*) cause="violation of a check constraint on the table$(known_name)" ;;
    40000*) cause='it rolled back its changes' ;;
    53100*) cause='the disk is full; truncate large tables in the script, or grow the source with vt postgres resize' ;;
    *) cause='the message is withheld because it can quote data' ;;
  esac
  fail "$step failed$line with SQLSTATE ${error%%:*}: $cause"
}

known_name() {
  name=$(printf '%s\n' "$error" | LC_ALL=C sed -n 's/^[^"]*"\([A-Za-z0-9_.]*\)".*/\1/p')
  [ -n "$name" ] || return 0
  if printf '%s\n' "$script" | grep -qiwF "$name"; then
    echo " $name"
  else
    in_app -c "SELECT ' ' || relname FROM pg_class WHERE relname = '$name' UNION SELECT ' ' || attname FROM pg_attribute WHERE attname = '$name'" 2>/dev/null
  fi
}
