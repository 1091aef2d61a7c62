# Steps of e2e/postgres-standby.sh: power losses and partitions.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

fault_kinds=(primary_off primary_cut_off standby_off primary_and_leader_off primary_cut_off_with_app standby_apart)

lose_power() {
  power_off "$1"
  powered_off+=("$1")
}
cut_from() { for other in "${@:2}"; do cut_between "$1" "$other"; done; }

fault_primary_off() { lose_power "$primary"; }
fault_primary_cut_off() { cut_off "$primary"; }
fault_standby_off() { lose_power "$standby"; }
fault_primary_and_leader_off() { lose_power "$(leader_host)" && lose_power "$primary"; }
fault_primary_cut_off_with_app() { cut_from "$primary" "$standby" "${servers[@]}"; }
fault_standby_apart() { cut_from "$standby" "$primary" "$(cat "$home/writer")"; }

# Writes to every member through its socket, without waiting for a standby, and prints the timeline of each write that succeeds.
# A promotion increases the timeline, so the output is sorted unless two primaries accept writes.
probe_members() {
  local n socket
  while kill -0 $$ 2>/dev/null; do
    for n in "${nodes[@]}"; do
      socket=$(inside "$n" /tmp/vt-postgres/.s.PGSQL.5432) || continue
      PGOPTIONS='-c synchronous_commit=local' timeout 3 "$(pg_config --bindir)/psql" -XqAt -h "${socket%/*}" -U postgres -d app \
        -c 'INSERT INTO probe VALUES (1) RETURNING left(pg_walfile_name(pg_current_wal_lsn()), 8)' 2>/dev/null || continue
    done
    sleep 0.5
  done
}

# messages TYPE SINCE: prints after how many seconds each such message about the standby arrived.
messages() {
  jq -rs --arg type "alert.$1" --argjson since "$2" '
    map(select(any(.alert.problems[]; .code == "database_standby_unavailable")).alert.id) as $ids
    | .[] | select(.type == $type and .received >= $since and (.alert.id | IN($ids[]))) | .received - $since | round' "$home/alerts"
}

# run_fault KIND CHECK_ALERTS: waiting for an alert and its resolution doubles the time.
run_fault() {
  local powered_off=() since repaired n
  locate
  since=$EPOCHREALTIME
  "fault_$1"
  expect_within 90 wrote_after $((EPOCHSECONDS + 2))
  expect_pause "$since" 35
  [ "$2" = 0 ] || expect_within $((${since%.*} + 60 - EPOCHSECONDS)) prints . messages opened "$since"
  repaired=$EPOCHREALTIME
  heal
  reconnect "$primary"
  for n in "${powered_off[@]}"; do power_on "$n"; done
  expect_within 300 in_sync
  expect_within 120 all_vote
  say "   in sync again after $((EPOCHSECONDS - ${repaired%.*})) s"
  expect_pause "$repaired" 12
  LC_ALL=C sort -c "$home/timelines" || fail "two primaries accepted writes"
  [ "$2" = 1 ] || return 0
  expect_within 120 prints . messages resolved "$since"
  expect_equal "$(messages opened "$since" | wc -l) $(messages resolved "$since" | wc -l)" '1 1' "the alerts and resolutions"
  say "   one alert after $(messages opened "$since") s, and one resolution"
}

step_faults() {
  local probe round kind failovers=0
  # The nodes can count as flapping afterwards, and placement then avoids them for ten minutes or more.
  spend_lab
  probe_members >"$home/timelines" &
  probe=$!
  expect_within 30 test -s "$home/timelines"
  for round in $(seq "${VT_E2E_FAULTS:-${#fault_kinds[@]}}"); do
    kind=${fault_kinds[(round - 1) % ${#fault_kinds[@]}]}
    say "   fault $round: $kind"
    run_fault "$kind" $((round <= ${#fault_kinds[@]}))
    [[ $kind != primary* ]] || failovers=$((failovers + 1))
  done
  kill $probe
  expect_equal "$(uniq "$home/timelines" | wc -l)" $((failovers + 1)) "the number of primaries"
  say "   $(wc -l <"$home/timelines") direct writes: $((failovers + 1)) primaries, one at a time"
  expect_commits main
}

# The standby renews the lease, so the primary needs no server.
step_no_servers() {
  local since=$EPOCHREALTIME n
  locate
  for n in "${nodes[@]}"; do cut_from "$n" "${servers[@]}"; done
  expect_within 60 wrote_after $((${since%.*} + 30))
  heal
  expect_within 180 online 3
  expect_within 180 in_sync
  expect_pause "$since" 5
  expect_equal "$(field .node)" "node-$primary" "the primary"
}
