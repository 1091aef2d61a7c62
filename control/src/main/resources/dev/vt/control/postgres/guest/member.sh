#!/bin/sh
# Runs PostgreSQL in the role that the leader last assigned to this member, and enforces the lease of the primary (ADR 208).
# An assignment is the name of a file in $volume/assignments: REVISION,ROLE,EPOCH,STAGE,PRIMARY,STANDBY. The highest revision counts.
set -eu
volume=${PGDATA%/*}
assignment='' role=solo epoch=0 stage=single
# The server's process, and the port that it listens on.
server='' port='' stopping=''
# Background processes, which belong to one assignment.
pinger='' job=''
exiting=''
trap 'exiting=yes' INT TERM

tick() { IFS=. read -r now _ </proc/uptime; }
publish() { echo "$2" >"$PGHOST/$1.new" && mv "$PGHOST/$1.new" "$PGHOST/$1"; }
holds() { [ "$(psql -XqAt -U postgres -d postgres -c "SELECT $1 FROM pg_stat_replication WHERE application_name = '$slot'" 2>/dev/null)" = t ]; }

# watch_peer HOST PORT STATUS: records the start of the last ping whose exit status was at most STATUS.
watch_peer() {
  while :; do
    tick
    status=0
    pg_isready -q -h "$1" -p "$2" -U app -t 2 || status=$?
    [ $status -gt "$3" ] || publish "contact.$epoch" "$now"
    sleep 1
  done
}

# Only a member that follows in this epoch listens on the standby's port, so an answer there renews the lease.
has_lease() {
  tick
  [ -e "$PGHOST/contact.$epoch" ] && read -r contact <"$PGHOST/contact.$epoch" && [ $((now - contact)) -lt "$LEASE_SECONDS" ]
}

# Reports when the standby has every commit that did not wait for it.
confirm_sync() {
  until holds "sync_state = 'sync'"; do sleep 1; done
  # Commits start to wait only once the checkpointer has read the new setting.
  until position=$(psql -XqAt -v ON_ERROR_STOP=1 -U postgres -d postgres -c CHECKPOINT -c 'SELECT pg_current_wal_flush_lsn()'); do sleep 1; done
  until holds "flush_lsn >= '$position'"; do sleep 1; done
  publish synced "$assignment"
}

# Replaces the data directory with a copy of the primary's.
seed() {
  trap 'kill $! 2>/dev/null; exit' TERM
  until [ -e "$PGHOST/contact.$epoch" ]; do sleep 1; done
  while :; do
    rm -rf "$volume"/seeded.* "$volume/archiving" "$PGDATA" "$volume/staging"
    pg_basebackup -w -d "$primary" -D "$volume/staging" -S "$slot" --checkpoint=fast --no-manifest 2>"$PGHOST/seed.log" &
    ! wait $! || break
    publish error "$(head -n 1 "$PGHOST/seed.log")"
    sleep 3
  done
  rm -f "$PGHOST/error"
  [ -e "$volume/reserve" ] || dd if=/dev/zero of="$volume/reserve" bs=1048576 count=64 2>/dev/null || rm -f "$volume/reserve"
  : >"$volume/staging/standby.signal"
  mv "$volume/staging" "$PGDATA"
  sync "$PGDATA" "$volume"
  : >"$volume/seeded.$epoch"
  sync "$volume"
}

accept() {
  assignment=$1
  sync "$volume/assignments" "$volume"
  IFS=, read -r _ role epoch stage _ <<FIELDS
$assignment
FIELDS
  echo "vt: role $role in epoch $epoch ($stage)"
  slot=standby_$epoch standby_port=$((20000 + epoch % 10000))
  primary="host=postgres port=$PGPORT user=vt_replicator passfile=$volume/pgpass application_name=$slot connect_timeout=3"
  primary="$primary keepalives_idle=5 keepalives_interval=2 tcp_user_timeout=15000"
  for process in $pinger $job; do kill "$process" 2>/dev/null || true; done
  pinger='' job=''
  rm -f "$PGHOST/error"
  if [ "$role" = sync ] || [ "$role" = stop ]; then
    publish replication.conf "synchronous_standby_names = '$slot'"
  elif [ "$role" = solo ]; then
    publish replication.conf ''
  fi
  [ -z "$server" ] || pg_ctl -s reload || stop INT
  if [ "$role" = follow ]; then
    watch_peer postgres "$PGPORT" 0 &
    pinger=$!
  elif [ "$stage" != single ] && [ "$role" != candidate ]; then
    watch_peer standby $standby_port 1 &
    pinger=$!
  fi
  if [ "$role $stage" = 'sync syncing' ]; then
    confirm_sync &
    job=$!
  fi
}

# launch PORT [OPTION...]. ALTER SYSTEM cannot override these settings.
launch() {
  port=$1 stopping=''
  shift
  # PostgreSQL exits when it cannot write WAL. The reserve lets it start again, read-only until tasks.sh finds free space.
  if [ "$(df -Pk "$volume" | awk 'NR == 2 { print $4 }')" -lt 32768 ]; then rm -f "$volume/reserve"; fi
  [ -e "$volume/reserve" ] || echo 'default_transaction_read_only = on' >"$PGHOST/disk-full.conf"
  # Process ids repeat after a restart, and the volume is never shared.
  rm -f "$PGDATA/postmaster.pid"
  postgres -c config_file="$PGHOST/postgresql.conf" -c listen_addresses='*' -c port="$port" -c restart_after_crash=off -c hot_standby=off \
    -c track_commit_timestamp=on -c archive_mode=on -c archive_command="sh ${0%/*}/start.sh archive %f" "$@" &
  server=$!
}

# PostgreSQL logs each ping of a standby as a refused connection, so those lines are dropped.
launch_standby() {
  [ -p "$PGHOST/log" ] || mkfifo "$PGHOST/log"
  while IFS= read -r line; do
    case $line in *'FATAL:  the database system is '* | *'Hot standby mode is disabled'*) ;; *) printf '%s\n' "$line" ;; esac
  done <"$PGHOST/log" &
  # With the default timeouts, a dead connection or a hung disk would block commits for a minute although pings succeed.
  launch "$standby_port" -c primary_conninfo="$primary options=-cwal_sender_timeout=8s" -c wal_receiver_timeout=10s \
    -c primary_slot_name="$slot" -c wal_retrieve_retry_interval=2s 2>"$PGHOST/log"
}

stop() {
  stopping=yes
  kill "-$1" "$server" 2>/dev/null || true
}

# Sets $wanted to the port on which a server should run now, if any.
choose() {
  wanted=''
  [ -d "$PGDATA" ] && [ -z "$exiting" ] || return 0
  case $role in
    solo | candidate) wanted=$PGPORT ;;
    sync) ! has_lease || wanted=$PGPORT ;;
    follow) [ ! -e "$volume/seeded.$epoch" ] || wanted=$standby_port ;;
  esac
}

converge() {
  if [ "$port" = "$PGPORT" ] && [ "$role" != solo ] && [ "$role" != candidate ] && ! has_lease; then
    [ -n "$stopping" ] || echo "vt: stopping PostgreSQL, because it has no lease from a standby"
    stop QUIT
  elif [ -n "$server" ] && { [ "$port" != "$wanted" ] || [ -n "$stopping" ]; }; then
    stop INT
  elif [ -n "$server" ]; then
    if [ "$role" = solo ] && [ -e "$PGDATA/standby.signal" ]; then pg_ctl -s -W promote 2>/dev/null || true; fi
  elif [ "$wanted" = "$PGPORT" ]; then
    launch "$PGPORT"
  elif [ -n "$wanted" ]; then
    launch_standby
  elif [ "$role" = follow ] && [ -z "$job" ]; then
    seed &
    job=$!
  fi
}

# Tells tasks.sh and the health check what runs under which assignment, and since when.
reported=''
report() {
  if [ "$port" = "$PGPORT" ] && [ "$role" != candidate ]; then : >>"$PGHOST/serves"; elif [ -e "$PGHOST/serves" ]; then rm "$PGHOST/serves"; fi
  [ "$reported" != "${assignment:-none} ${port:-none}" ] || return 0
  reported="${assignment:-none} ${port:-none}"
  tick
  publish applied "$reported $now"
}

# These files hold readings of a clock that a reboot resets.
rm -f "$PGHOST"/contact.* "$PGHOST/applied"
while :; do
  if [ -n "$server" ] && ! kill -0 "$server" 2>/dev/null; then
    code=0
    wait "$server" || code=$?
    [ -n "$stopping" ] || exit $code
    server='' port=''
  fi
  [ -z "$exiting" ] || [ -n "$server" ] || exit 0
  newest=$assignment
  for file in "$volume"/assignments/*; do [ "${file##*/}" = '*' ] || newest=${file##*/}; done
  if [ "$newest" != "$assignment" ]; then accept "$newest"; fi
  choose
  converge
  report
  sleep 0.5 || true
done
