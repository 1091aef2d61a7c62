# Steps of e2e/postgres-standby.sh: ten changes of the primary, and restores across them.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

changes=(switchover switchover switchover failover switchover switchover killed_promotion switchover switchover switchover)

expect_no_gap() {
  expect_within 180 is "(.backup.restorable_until[:19] + \"Z\" | fromdate) > $EPOCHSECONDS"
  is '.backup | (.gaps or .lost_at) | not' || fail "the restore window is incomplete: $(field .backup)"
}

# expect_restored TIME: a restore has the commits that were acknowledged by then, and none that the app sent later.
expect_restored() {
  local skew=0 running
  # A VM has its own clock.
  if in_vms; then skew=1; fi
  if api_has copy true; then remove copy; fi
  show 0 postgres restore main --to "$(date -u -d "@$1" +%FT%T.%6NZ)" --as copy "${waiting[@]}"
  expect_commits copy "$((${1%.*} - skew)).${1#*.}"
  running=$(awk -v time="$1" -v skew=$skew '$2 > time + skew + 0.001 { print $1; exit }' "$(ledger)")
  [ "$(tail -n 1 "$work/stored")" -le "$running" ] || fail "the copy has commits from after its time"
  remove copy
}

await_primary() {
  expect_within 180 is ".node == \"node-$1\" and .status == \"ready\""
  expect_within 90 wrote_after "$EPOCHREALTIME"
  resumed=$EPOCHREALTIME
}

# An emulated primary can be slow enough to lose its standby for a moment. vt then refuses a switchover, and does not fail over.
switch_when_in_sync() { expect_within 400 request_switchover "$(cat "$home/database")"; }

change_switchover() {
  switch_when_in_sync
  await_primary "$standby"
}

change_failover() {
  power_off "$primary"
  await_primary "$standby"
  power_on "$primary"
}

# The old primary returns automatically. A promotion takes only seconds, so an attempt can come too late.
change_killed_promotion() {
  for _ in 1 2 3; do
    switch_when_in_sync
    max_pause_tenths=1 expect_within 120 is ".node == \"node-$standby\""
    power_off "$standby"
    if await 90 is ".node == \"node-$primary\""; then
      await_primary "$primary"
      power_on "$standby"
      return
    fi
    is '.detail != "the standby is taking over"' || fail "the promotion was not reverted"
    power_on "$standby"
    expect_within 400 in_sync
    locate
  done
  fail "each promotion had ended before the power loss"
}

# Appends the times before and just after each change to $home/changes, and resumes after the last one there.
step_changes() {
  local kind since resumed
  spend_lab
  touch "$home/changes"
  expect_within 300 is .backup.restorable_since
  for kind in "${changes[@]:$(wc -l <"$home/changes")}"; do
    expect_within 400 in_sync
    locate
    since=$EPOCHREALTIME
    "change_$kind"
    expect_within 400 in_sync
    say "   $kind: in sync again after $((EPOCHSECONDS - ${since%.*})) s"
    echo "$since $resumed" >>"$home/changes"
  done
  expect_within 90 read_from standby "$EPOCHREALTIME"
  expect_commits main
}

# Before all changes, just after the failover, between the killed promotion and the next switchover, and just after the last.
step_restore_changes() {
  local times time
  expect_no_gap
  # Two cores cannot emulate a third member.
  is '.standby | not' || expect_exit 0 operator postgres standby remove main --yes "${waiting[@]}"
  times=$(awk 'NR == 1 || NR == 8 { print $1 } NR == 4 || NR == 10 { print $2 }' "$home/changes")
  for time in $times; do
    [ -e "$home/restored-$time" ] || expect_restored "$time"
    touch "$home/restored-$time"
  done
}

step_hosted_image() { hosted_image; }
step_hosted_clients() { hosted_clients main; }

# With a base backup after the import, no restore has to replay it.
step_hosted_import() {
  hosted_import main
  show 0 postgres backup main "${waiting[@]}"
}
