#!/bin/sh
# What the leader runs in a managed PostgreSQL instance: tasks.sh TASK [ARGUMENT...]. It sends this text with each call,
# so the tasks must work with the start.sh of every release. Every task can be repeated after an interruption.
set -eu
umask 077
volume=${PGDATA%/*}
export PGOPTIONS='-c default_transaction_read_only=off -c statement_timeout=0 -c client_min_messages=error'

sql() { PGOPTIONS="$PGOPTIONS -c search_path=pg_catalog" psql -XqAt -v ON_ERROR_STOP=1 -U postgres -d postgres "$@"; }
as_owner() { psql -XqAt -v ON_ERROR_STOP=1 -U admin -d app "$@"; }
free_kb() { df -Pk "$volume" | awk 'NR == 2 { print $4 }'; }
fail() {
  echo "$1" >&2
  exit 1
}
create_reserve() {
  dd if=/dev/zero of="$volume/reserve.new" bs=1048576 count=64 2>/dev/null
  mv "$volume/reserve.new" "$volume/reserve"
}

task_exists() { if [ -d "$PGDATA" ]; then echo yes; else echo no; fi; }

task_dump() { pg_dumpall -U postgres; }

# Reads SQL for the superuser. It contains passwords, so no statement is logged.
task_sql() {
  PGOPTIONS="$PGOPTIONS -c log_statement=none -c log_min_error_statement=panic -c log_min_duration_statement=-1 -c log_error_verbosity=terse"
  sql -d app -v VERBOSITY=terse >/dev/null
}

# Prints one line per fact.
task_status() {
  pg_isready -q -U postgres -t 20 || fail "PostgreSQL is starting or stopping"
  if grep -qs ',promoting,' "$PGHOST/applied"; then fail "the standby is taking over"; fi
  [ -e "$volume/archiving" ] || echo 'discards_wal true'
  if [ ! -e "$volume/reserve" ]; then
    sql -c CHECKPOINT
    if [ "$(free_kb)" -gt 131072 ]; then create_reserve; fi
  fi
  if [ -e "$volume/reserve" ] && [ -s "$PGHOST/disk-full.conf" ]; then
    : >"$PGHOST/disk-full.conf"
    pg_ctl -s reload
  fi
  if [ -s "$PGHOST/disk-full.conf" ]; then echo 'read_only true'; fi
  echo "free_kb $(free_kb)"
  # The time is read first: a transaction that ended before it is then not newer than last_commit.
  sql -c "SELECT 'time ' || (extract(epoch FROM clock_timestamp()) * 1e6)::bigint" \
    -c "SELECT 'last_commit ' || xid FROM pg_last_committed_xact()" \
    -c "SELECT 'last_segment ' || pg_walfile_name(pg_current_wal_lsn())" \
    -c "SELECT 'ascii_search true' FROM pg_database WHERE datname = 'app' AND datctype = 'C' AND datlocprovider = 'b'" \
    -c "SELECT 'version ' || split_part(current_setting('server_version'), ' ', 1)"
  task_pending
}

# Lists the finished WAL segments that the backup store does not have. The other files that PostgreSQL archives are skipped.
task_pending() {
  cd "$PGDATA/pg_wal/archive_status"
  for marker in "$PGHOST"/stored/*; do [ -e "${marker##*/}.ready" ] || rm -f "$marker"; done
  for file in *.ready; do
    name=${file%.ready}
    case $name in
      '*') ;;
      *.*) : >"$PGHOST/stored/$name" ;;
      *) [ -e "$PGHOST/stored/$name" ] || echo "segment $name" ;;
    esac
  done
}

# Commits a transaction, marks the position after it, and finishes the segment that contains both.
task_cut() {
  sql -c "DO 'BEGIN PERFORM pg_current_xact_id(); END'" \
    -c "SELECT 'last_commit ' || xid || E'\ntime ' || (extract(epoch FROM timestamp) * 1e6)::bigint FROM pg_last_committed_xact()" \
    -c "SELECT 'last_segment ' || pg_walfile_name(pg_create_restore_point('$1'))" \
    -c "DO 'BEGIN PERFORM pg_switch_wal(); END'"
  task_pending
}

# Prints the pages of a segment that were written. After a switch to the next segment, the others are zero.
task_segment() {
  file=$PGDATA/pg_wal/$1 low=1 high=512 page=511
  while [ $low -lt $high ]; do
    magic=$(od -An -tx2 -j $((page * 8192)) -N 2 "$file")
    if [ "${magic##* }" = 0000 ]; then high=$page; else low=$((page + 1)); fi
    page=$(((low + high) / 2))
  done
  head -c $((low * 8192)) "$file"
  [ -e "$file" ] || fail "WAL segment $1 was recycled"
}
task_history() { [ ! -e "$PGDATA/pg_wal/$1" ] || cat "$PGDATA/pg_wal/$1"; }
task_stored() { : >"$PGHOST/stored/$1"; }

# release_wal [SEGMENT]: lets PostgreSQL delete the finished segments, or those before this one.
release_wal() {
  [ -d "$PGDATA" ] || return 0
  task_pending | while read -r _ name; do
    [ $# = 0 ] || expr "x$name" '<' "x$1" >/dev/null || break
    task_stored "$name"
  done
}

task_discard_wal() {
  [ ! -e "$volume/archiving" ] || rm -f "$volume/archiving"
  release_wal
}

# Starts to retain WAL until it is stored, and prints the current time and segment.
task_archive() {
  if [ ! -e "$volume/archiving" ]; then
    : >"$volume/archiving"
    sync -f "$volume" 2>/dev/null || sync
  fi
  sql -c "SELECT 'time ' || (extract(epoch FROM clock_timestamp()) * 1e6)::bigint" \
    -c "SELECT 'last_segment ' || pg_walfile_name(pg_current_wal_insert_lsn())"
}

# Ends only when the store has the WAL that makes the backup consistent.
task_base_backup() { pg_basebackup -U postgres -D - -F tar -X none --checkpoint=fast --no-manifest; }

# Reads every row, which also verifies the checksums of their pages.
task_check() { pg_dump -U postgres -d app >/dev/null; }

# assign ASSIGNMENT: passes a role to member.sh, and reports what the member is doing. The name of the file holds all of it,
# so the change is atomic, needs no free space, and a late call of an earlier leader has no effect.
task_assign() {
  if [ ! -s "$volume/pgpass" ]; then echo "*:*:*:vt_replicator:$REPLICATION_PASSWORD" >"$volume/pgpass"; fi
  if [ ! -e "$volume/assignments/$1" ]; then
    mkdir -p "$volume/assignments"
    : >"$volume/assignments/$1"
  fi
  set -- "$volume"/assignments/*
  # The previous one remains, so that a concurrent listing cannot miss both.
  while [ $# -gt 1 ]; do
    [ $# = 2 ] || rm -f "$1"
    shift
  done
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    read -r assignment port since <"$PGHOST/applied"
    [ "$assignment" != "${1##*/}" ] || break
    sleep 0.2
  done
  IFS=, read -r _ role epoch stage _ <<FIELDS
$assignment
FIELDS
  contact=$since
  [ ! -e "$PGHOST/contact.$epoch" ] || read -r contact <"$PGHOST/contact.$epoch"
  IFS=. read -r now _ </proc/uptime
  printf '%s\n' "assignment $assignment" "unchanged_seconds $((now - since))" "peer_silent_seconds $((now - contact))"
  [ ! -e "$PGHOST/contact.$epoch" ] || echo 'fact contacted'
  [ ! -e "$PGHOST/error" ] || echo "error $(cat "$PGHOST/error")"
  # The standby retains the WAL that the primary has not stored, so that it can store it after a promotion.
  case "$role ${RETAIN_FROM-}" in
    'follow none') task_discard_wal ;;
    'follow '?*)
      : >>"$volume/archiving"
      release_wal "$RETAIN_FROM"
      ;;
  esac
  case $port in
    none) echo 'fact stopped' ;;
    "$PGPORT") [ "$role" = candidate ] || report_primary ;;
    *) report_standby ;;
  esac
}

report_standby() {
  echo 'fact following'
  if grep -qs '^ready' "$PGDATA/postmaster.pid"; then echo 'fact readable'; fi
  # What ALTER SYSTEM changes is not in the WAL.
  [ -n "${SETTINGS-}" ] && [ "$SETTINGS" != "$(base64 -w 0 "$PGDATA/postgresql.auto.conf")" ] || return 0
  echo "$SETTINGS" | base64 -d >"$volume/settings.new"
  sync "$volume/settings.new"
  mv "$volume/settings.new" "$PGDATA/postgresql.auto.conf"
}

# Also maintains the slot that retains WAL for the standby of this epoch, and the permissions that pg_rewind needs.
report_primary() {
  if grep -qsxF "$assignment" "$PGHOST/synced"; then echo 'fact synced'; fi
  echo "settings $(base64 -w 0 "$PGDATA/postgresql.auto.conf")"
  archiving=false
  [ ! -e "$volume/archiving" ] || archiving=true
  sql 2>/dev/null <<SQL || true
SELECT 'fact serving';
SELECT 'lag_bytes ' || greatest(0, pg_current_wal_flush_lsn() - flush_lsn) FROM pg_stat_replication
  WHERE application_name = 'standby_$epoch' AND state = 'streaming' LIMIT 1;
SELECT 'fact slot_lost' FROM pg_replication_slots WHERE slot_name = 'standby_$epoch' AND wal_status = 'lost';
SELECT CASE WHEN active THEN pg_terminate_backend(active_pid)::text ELSE pg_drop_replication_slot(slot_name)::text END, E'\nfact old_slot'
  FROM pg_replication_slots WHERE slot_name ~ '^standby_[0-9]+$' AND substring(slot_name FROM '[0-9]+')::numeric < $epoch;
SELECT pg_walfile_name(pg_current_wal_flush_lsn()) AS segment,
  '$stage' <> 'single' AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = 'standby_$epoch') AS needs_slot \\gset
SELECT 'retain_from ' || CASE WHEN $archiving THEN least(:'segment', min(left(name, 24))) ELSE 'none' END
  FROM pg_ls_dir('pg_wal/archive_status') name WHERE name LIKE '%.ready' AND length(name) = 30;
\\if :needs_slot
SET synchronous_commit = local;
GRANT pg_checkpoint TO vt_replicator;
GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
  pg_read_binary_file(text, bigint, bigint, boolean) TO vt_replicator;
SELECT pg_create_physical_replication_slot('standby_$epoch', true);
\\endif
SQL
}

task=$1
shift
"task_$task" "$@"
