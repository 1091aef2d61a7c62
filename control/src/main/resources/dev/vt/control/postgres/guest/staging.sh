#!/bin/sh
# The tasks that create a data directory. The leader sends this text between settings.sh and tasks.sh, whose functions and variables it uses.
# shellcheck disable=SC2154
staging=${PGDATA%/*}/staging

# The staging directory becomes the data directory in one rename. Until then, no client can connect.
stop_staging() { [ ! -e "$staging/postmaster.pid" ] || pg_ctl -s -D "$staging" -m immediate stop 2>/dev/null || true; }
clear_staging() {
  stop_staging
  rm -rf "$staging" "$volume/spool"
  mkdir "$staging"
}
# start_staging [OPTION...]: returns when the server has finished its recovery.
start_staging() {
  check_settings "$staging" "$volume/settings.initial" 2>/dev/null || true
  trap stop_staging EXIT
  trap 'exit 1' HUP TERM
  postgres -D "$staging" -c config_file="$PGHOST/postgresql.conf" -c listen_addresses= -c archive_mode=off -c hot_standby=off \
    -c restart_after_crash=off "$@" >"$PGHOST/staging.log" 2>&1 &
  until pg_isready -q -U postgres; do
    kill -0 $! 2>/dev/null || fail "$(grep -E 'FATAL|PANIC' "$PGHOST/staging.log" | grep -v 'the database system is' | head -n 1)"
    sleep 1
  done
}
shut_down_staging() { pg_ctl -s -D "$staging" -m fast -t 3600 stop; }
publish_staging() {
  shut_down_staging
  publish_directory
}
publish_directory() {
  create_reserve
  mv "$staging" "$PGDATA"
  sync -f "$volume" 2>/dev/null || sync
}

create_staging() {
  clear_staging
  # Unlike the locales of libc, the built-in one sorts alike in every image. Text search and pg_trgm still classify characters by LC_CTYPE.
  set -- --locale=C.UTF-8
  if initdb --help | grep -q builtin-locale; then set -- --locale=C --lc-ctype=C.UTF-8 --locale-provider=builtin --builtin-locale=C.UTF-8; fi
  initdb -D "$staging" -U postgres -A trust -E UTF8 --data-checksums --wal-segsize=4 "$@" >/dev/null
  start_staging
}

task_initialize() {
  create_staging
  sql -c 'CREATE ROLE app' -c 'CREATE DATABASE app OWNER app' -c 'CREATE ROLE admin LOGIN IN ROLE app' -c 'ALTER ROLE admin SET role = app'
  publish_staging
}

# Earlier releases created databases with LC_CTYPE=C, which a dump would carry along. Rows pass unchanged.
convert_ctype() {
  LC_ALL=C sed -e '/^COPY .* FROM stdin;$/,/^\\\.$/b' \
    -e "/^CREATE DATABASE /s/ = builtin LOCALE = 'C' BUILTIN_LOCALE = 'C.UTF-8'/& LC_CTYPE = 'C.UTF-8'/"
}

# Reads the output of task_dump. An error must not quote a row.
task_load() {
  create_staging
  LC_ALL=C sed '1,/^CREATE ROLE postgres;$/s/^CREATE ROLE postgres;$//' | convert_ctype | sql -v VERBOSITY=terse >/dev/null
  sql -c 'ALTER DATABASE app CONNECTION LIMIT -1'
  vacuumdb -q -U postgres --all --analyze-only
  shut_down_staging
}

# Reads a base backup.
task_unpack() {
  clear_staging
  tar -xf - -C "$staging"
  cat >/dev/null
}

# put_history NAME: reads the history file of a timeline.
task_put_history() { cat >"$staging/pg_wal/$1"; }

# replay SETTING TIMELINE: reads WAL segments, each after a line with its name and length, until the recovery target in SETTING.
task_replay() {
  mkdir "$volume/spool"
  # The restore_command reads no further ahead than PostgreSQL asks, so the WAL needs no space on the volume.
  cat >"$PGHOST/next-segment.sh" <<'SCRIPT'
spool=${PGDATA%/*}/spool
case $1 in *.*) exit 1 ;; esac
until [ -e "$spool/$1" ]; do
  if [ -e "$spool/last" ] && ! expr "x$1" '>' "x$(cat "$spool/last")" >/dev/null; then exit 1; fi
  read -r name bytes <&3 || exit 1
  dd of="$spool/$name" bs="$bytes" count=1 iflag=fullblock <&3 2>/dev/null && truncate -s 4194304 "$spool/$name" || exit 127
  echo "$name" >"$spool/last"
done
mv "$spool/$1" "$2"
SCRIPT
  touch "$staging/recovery.signal"
  exec 3<&0
  start_staging -c restore_command="sh $PGHOST/next-segment.sh %f %p" -c "$1" -c recovery_target_timeline="$2" \
    -c recovery_target_action=promote
  shut_down_staging
  rm -r "$volume/spool"
}

# Makes restored or loaded data reachable as it is. task_scrub in scrub.sh is the alternative.
task_publish() {
  start_staging
  as_owner -c SELECT >/dev/null
  publish_staging
}
