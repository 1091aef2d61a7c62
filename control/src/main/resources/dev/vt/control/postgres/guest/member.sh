#!/bin/sh
# Runs PostgreSQL in the role that the leader last assigned to this member, and enforces the lease of the primary (ADR 208).
# An assignment is the name of a file in $volume/assignments: REVISION,ROLE,EPOCH,STAGE,PRIMARY,STANDBY. The highest revision counts.
set -eu
volume=${PGDATA%/*}
primary_host=postgres primary_port=$PGPORT standby_host=standby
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

# Runs a step of rejoin, which the next assignment can interrupt.
step() {
  "$@" >"$PGHOST/rejoin.log" 2>&1 &
  wait $!
}

await_primary() { until pg_isready -q -h "$primary_host" -p "$primary_port" -U app; do sleep 1; done; }

# pg_rewind of PostgreSQL 15 takes the source's timeline from its last checkpoint.
checkpoint_primary() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    await_primary
    ! step psql -Xqw -d "$primary dbname=postgres options=-cstatement_timeout=0" -c CHECKPOINT || return 0
    sleep 1
  done
  return 1
}

# Undoes what a former primary wrote after the timelines diverged, which is nothing after a switchover.
rewind() {
  checkpoint_primary && rm -rf "$staging" "$PGDATA/postmaster.pid" && mv "$PGDATA" "$staging" && sync "$volume" || return 1
  if ! LC_ALL=C pg_controldata "$staging" | grep -q 'state: *shut down$'; then
    # The crash recovery that pg_rewind would run deletes WAL that it needs.
    step postgres --single -D "$staging" -c config_file="$PGHOST/postgresql.conf" -c wal_keep_size="${DISK_MB}MB" \
      -c track_commit_timestamp=on template1 || return 1
    await_primary
  fi
  step env LC_ALL=C pg_rewind -D "$staging" --source-server="$primary dbname=postgres" --no-ensure-shutdown || return 1
  # It succeeds without a comparison if both have the same timeline.
  grep -q 'servers diverged' "$PGHOST/rejoin.log" || return 1
  cat "$PGHOST/rejoin.log"
  rm -rf "$staging"/pg_replslot/* && : >"$volume/rewound"
}

copy_primary() {
  echo "vt: copying all data from the primary"
  while :; do
    await_primary
    rm -rf "$volume/rewound" "$staging"
    if [ -d "$PGDATA" ]; then mv "$PGDATA" "$staging" && rm -rf "$staging"; fi
    ! step pg_basebackup -w -d "$primary" -D "$staging" -S "$slot" --checkpoint=fast --no-manifest || break
    publish error "$(head -n 1 "$PGHOST/rejoin.log")"
    sleep 3
  done
}

# Turns the data directory into a standby of this epoch's primary. It is in $staging while it is inconsistent.
rejoin() {
  trap 'kill $! 2>/dev/null; exit' TERM
  staging=$volume/staging
  rm -f "$volume"/seeded.*
  if [ ! -d "$PGDATA" ] || [ -e "$PGDATA/standby.signal" ]; then
    copy_primary
  elif ! rewind; then
    echo "vt: cannot rewind: $(tail -n 2 "$PGHOST/rejoin.log")"
    copy_primary
  fi
  rm -f "$PGHOST/error"
  [ -e "$volume/reserve" ] || dd if=/dev/zero of="$volume/reserve" bs=1048576 count=64 2>/dev/null || rm -f "$volume/reserve"
  : >"$staging/standby.signal"
  mv "$staging" "$PGDATA"
  sync "$PGDATA" "$volume"
  : >"$volume/seeded.$epoch"
  sync "$volume"
}

# Falls back to a copy if rewound data cannot follow the primary. Once it has caught up, it is never discarded.
distrust_rewind() {
  [ "$role" = follow ] && [ -e "$volume/rewound" ] || return 1
  rm -f "$volume"/seeded.* "$volume/rewound"
  job=''
}

accept() {
  assignment=$1
  sync "$volume/assignments" "$volume"
  IFS=, read -r _ role epoch stage _ <<FIELDS
$assignment
FIELDS
  echo "vt: role $role in epoch $epoch ($stage)"
  slot=standby_$epoch standby_port=$((20000 + epoch % 10000))
  primary="host=$primary_host port=$primary_port user=vt_replicator passfile=$volume/pgpass application_name=$slot connect_timeout=3"
  primary="$primary keepalives_idle=5 keepalives_interval=2 tcp_user_timeout=15000"
  for process in $pinger $job; do kill "$process" 2>/dev/null || true; done
  pinger='' job=''
  rm -f "$PGHOST/error"
  [ "$stage" = catching_up ] || rm -f "$volume/rewound"
  # Around a promotion, no slot retains the WAL since the last checkpoint that both members have.
  keep_wal="wal_keep_size = $((DISK_MB / 8 > 4096 ? 4096 : DISK_MB / 8))MB"
  case $stage in single | syncing | in_sync) keep_wal='' ;; esac
  case $role in
    sync | stop) publish replication.conf "$(printf '%s\n' "synchronous_standby_names = '$slot'" "$keep_wal")" ;;
    solo | candidate) publish replication.conf "$keep_wal" ;;
  esac
  # No client can commit before the log has recorded the promotion, so the leader can still return to the other member.
  case "$role $stage" in
    *' promoting') publish pg_hba.conf 'local postgres postgres trust' ;;
    solo* | sync*) publish pg_hba.conf "$client_rules" ;;
  esac
  [ -z "$server" ] || pg_ctl -s reload || stop INT
  if [ "$role" = follow ]; then
    watch_peer "$primary_host" "$primary_port" 0 &
    pinger=$!
  elif [ "$stage" != single ] && [ "$role" != candidate ]; then
    watch_peer "$standby_host" $standby_port 1 &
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
  # A standby retains WAL until the primary has stored it. After exit status 126, a shutdown does not wait for the archiver's retries.
  postgres -c config_file="$PGHOST/postgresql.conf" -c listen_addresses='*' -c port="$port" -c restart_after_crash=off -c hot_standby=off \
    -c track_commit_timestamp=on -c archive_mode=always -c archive_command="sh ${0%/*}/start.sh archive %f || exit 126" "$@" &
  server=$!
}

# Prints the primary's limits as options. A standby that serves reads stops its replay if its own are lower.
primary_limits() {
  LC_ALL=C pg_controldata | awk '/^max_.* setting:/ { sub(/xact/, "transaction", $1); print "--" $1 "=" $3 }'
}
limits_changed() { [ "$port" != "$PGPORT" ] && [ "$limits" != "$(primary_limits)" ]; }

# PostgreSQL logs each ping of a standby that is starting as a refused connection, so those lines are dropped.
launch_standby() {
  rm -f "$PGHOST/log" "$PGHOST/stuck"
  mkfifo "$PGHOST/log"
  while IFS= read -r line; do
    case $line in
      *'FATAL:  the database system is '* | *'Consistent recovery state has not been'*) continue ;;
      *'has already been removed'* | *"not in this server's history"* | *'forked off current'* | *'insufficient parameter settings'*)
        : >"$PGHOST/stuck"
        ;;
    esac
    printf '%s\n' "$line"
  done <"$PGHOST/log" &
  publish pg_hba.conf "$client_rules"
  limits=$(primary_limits)
  # With the default timeouts, a dead connection or a hung disk would block commits for a minute although pings succeed.
  # shellcheck disable=SC2086 # one option per line
  launch "$standby_port" -c primary_conninfo="$primary options=-cwal_sender_timeout=8s" -c wal_receiver_timeout=10s \
    -c primary_slot_name="$slot" -c wal_retrieve_retry_interval=2s -c wal_keep_size=0 -c hot_standby=on -c hot_standby_feedback=on $limits \
    -c logging_collector=off -c log_destination=stderr -c lc_messages=C -c log_min_messages=warning 2>"$PGHOST/log"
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
  elif [ -n "$server" ] && [ -e "$PGHOST/stuck" ]; then
    rm "$PGHOST/stuck"
    if limits_changed || distrust_rewind; then stop INT; fi
  elif [ -n "$server" ]; then
    if [ "$role" = solo ] && [ -e "$PGDATA/standby.signal" ]; then pg_ctl -s -W promote 2>/dev/null || true; fi
  elif [ "$wanted" = "$PGPORT" ]; then
    launch "$PGPORT"
  elif [ -n "$wanted" ]; then
    launch_standby
  elif [ "$role" = follow ] && [ -z "$job" ]; then
    rejoin &
    job=$!
  fi
}

# Tells tasks.sh and the health check what runs under which assignment, and since when.
reported=''
report() {
  # The health check waits for PostgreSQL only briefly after the start. A restart would not help a server that is busy or recovering.
  if [ -e "$PGHOST/serves" ]; then
    tick
    if [ "$port" != "$PGPORT" ] || [ "$role" = candidate ] || [ $((now - booted)) -ge 20 ]; then rm "$PGHOST/serves"; fi
  fi
  [ "$reported" != "${assignment:-none} ${port:-none}" ] || return 0
  reported="${assignment:-none} ${port:-none}"
  tick
  publish applied "$reported $now"
}

# These files hold readings of a clock that a reboot resets.
rm -f "$PGHOST"/contact.* "$PGHOST/applied"
tick
booted=$now
: >"$PGHOST/serves"
client_rules=$(cat "$PGHOST/pg_hba.conf")
while :; do
  if [ -n "$server" ] && ! kill -0 "$server" 2>/dev/null; then
    code=0
    wait "$server" || code=$?
    [ -n "$stopping" ] || limits_changed || distrust_rewind || exit $code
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
