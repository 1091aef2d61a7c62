#!/usr/bin/env bash
# A managed database with a standby, in production mode under writes: three servers (hosts 1-3), three nodes with containers (4-6) and the
# client (7). Needs root, a mirror of Debian, micromamba and a built program (./dev build).
# e2e/postgres-standby.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# VT_E2E_FAULTS is the number of faults; the default is one of each kind.
# VT_E2E_MEMBERS=vm runs the members in VMs, for the steps: up hosted_image create hosted_import writer changes restore_changes hosted_clients.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab cluster
nodes=(4 5 6)
edges=()
container_flags=(--driver container --allow-weak-isolation)
in_vms() { [ "${VT_E2E_MEMBERS:-}" = vm ]; }
in_vms || agent_flags=("${container_flags[@]}")
source e2e/postgres/common.sh
source e2e/postgres/faults.sh
source e2e/postgres/changes.sh
source e2e/postgres/hosted.sh

all_steps() { printf '%s\n' up hosted_image create hosted_import writer switchover resize console no_alerts faults no_servers restore changes restore_changes hosted_clients forced remove; }

field() { api "$(cat "$home/database")" | jq -er "$1"; }
is() { field "$1" >/dev/null; }
in_sync() { is '.status == "ready" and .standby.status == "in_sync"'; }
is_offline() { api /v1/nodes | jq -e --arg name "node-$1" 'any(.items[]; .name == $name and .health == "offline")' >/dev/null; }
# Sets the hosts $primary and $standby.
locate() { read -r primary standby <<<"$(field '[.node, .standby.node] | map(ltrimstr("node-")) | join(" ")')"; }

# inside HOST PATH: prints the path of a file of one of the host's containers.
inside() {
  local pid
  for pid in $(vm_pids "$1"); do
    [ ! -e "/proc/$pid/root$2" ] || { echo "/proc/$pid/root$2"; return; }
  done
  return 1
}
ledger() { inside "$(cat "$home/writer")" /tmp/ledger; }
wrote_after() { tail -n 1 "$(ledger)" 2>/dev/null | awk -v time="$1" '$2 > time { found = 1 } END { exit !found }'; }
# read_from MEMBER TIME: the app's last query through its read URL was later, and reached the primary or the standby.
read_from() {
  tail -n 1 "$(inside "$(cat "$home/writer")" /tmp/reads)" 2>/dev/null |
    awk -v member="$1" -v time="$2" '$1 == member && $2 > time { found = 1 } END { exit !found }'
}

# expect_pause SINCE SECONDS: the app writes now, and has paused for no longer since that time.
expect_pause() {
  expect_within 90 wrote_after "$EPOCHREALTIME"
  pause=$(awk -v since="$1" '$2 > since && $2 - last > max { max = $2 - last } { last = $2 } END { printf "%.1f", max }' "$(ledger)")
  say "   writes paused for $pause s"
  [ "${pause%.*}" -lt "$2" ] || fail "the limit is $2 s"
}

read_stored() { sql "$1" 'SELECT n FROM ledger ORDER BY n' >"$work/stored"; }

# expect_commits DATABASE [TIME]: it has every commit that was acknowledged by then.
expect_commits() {
  awk -v time="${2:-$EPOCHREALTIME}" '$2 < time { print $1 }' "$(ledger)" >"$work/acknowledged"
  # An emulated primary can stall for long enough to cause a failover.
  if in_vms; then expect_within 180 read_stored "$1"; else read_stored "$1"; fi
  [ -s "$work/acknowledged" ] || fail "the app has committed nothing"
  comm -23 "$work/acknowledged" "$work/stored" >"$work/lost"
  expect_equal "$(wc -l <"$work/lost")" 0 "the lost commits"
  say "   $1 has all $(wc -l <"$work/acknowledged") acknowledged commits"
}

step_up() {
  # The app's node always has containers, so it joins only after members in VMs have been placed.
  if in_vms; then local nodes=(4 5); fi
  build_images postgres17 stock_web
  join_machines
  push_images postgres17 stock_web
  ip netns exec "$(host "$client_host")" python3 e2e/postgres/webhook.py fd99::7 9000 >"$home/alerts" 2>"$home/webhook.log" &
  echo $! >"$home/webhook.pid"
  disown
  operator config set 'alerts.private_hosts=["fd99::7/128"]' --yes >/dev/null
  operator alerts channels create hook --type webhook --url-stdin <<<'http://[fd99::7]:9000/' >/dev/null
}

step_create() {
  local agent_flags=("${container_flags[@]}") nodes=(6) nodes_online=3
  show 0 postgres create main --standby "${small[@]}" "${waiting[@]}"
  operator postgres describe main --json | jq -r '.item | "/v1/orgs/\(.org_id)/databases/\(.id)"' >"$home/database"
  locate
  [ "$primary" != "$standby" ] || fail "both members are on node-$primary"
  operator postgres connect main --superuser -- -qc "ALTER SYSTEM SET work_mem = '7MB'" </dev/null
  show 0 postgres describe main
  show 0 postgres list
  if in_vms; then join_machines; fi
}

# The app runs on the third node.
step_writer() {
  sql main 'CREATE TABLE IF NOT EXISTS ledger (n bigint PRIMARY KEY); CREATE TABLE IF NOT EXISTS probe (n int)'
  locate
  echo $((4 + 5 + 6 - primary - standby)) >"$home/writer"
  operator nodes label "node-$(cat "$home/writer")" zone=app >/dev/null
  operator apps create ledger >/dev/null
  operator envs create prod --app ledger >/dev/null
  show 0 postgres attach main --app ledger --read-as DATABASE_READ_URL "${waiting[@]}"
  cat >"$home/ledger.toml" <<TOML
schema_version = "v1"
[processes.writer]
command = ["python3", "/srv/ledger.py"]
resources.memory = "128Mi"
secrets.env = true
vars.PAUSE_SECONDS = "$(if in_vms; then echo 0.25; else echo 0.05; fi)"
placement.require = ["zone=app"]
files = [{ path = "/srv/ledger.py", content = $(jq -Rs . e2e/postgres/ledger.py) }]
TOML
  expect_exit 0 operator deploy --app ledger --manifest "$home/ledger.toml" --image "$registry/dev/stock_web:1" --yes "${waiting[@]}"
  expect_within 30 wrote_after 0
}

step_switchover() {
  local since=$EPOCHREALTIME
  locate
  show 0 postgres switchover main "${waiting[@]}"
  expect_equal "$(field .node)" "node-$standby" "the primary"
  expect_pause "$since" 35
  expect_equal "$(sql main 'SHOW work_mem')" 7MB "the setting of ALTER SYSTEM"
  expect_within 120 in_sync
  echo "$EPOCHREALTIME" >"$home/switched"
  expect_within 60 read_from standby "$EPOCHREALTIME"
  expect_commits main
}

# The standby restarts first, and then takes over. A minor upgrade works the same way.
step_resize() {
  local since=$EPOCHREALTIME
  locate
  show 0 postgres resize main --memory 320Mi --disk 2Gi "${waiting[@]}"
  expect_equal "$(field .node) $(sql main 'SHOW shared_buffers')" "node-$standby 80MB" "the primary and its buffers"
  is '.free_bytes > 1.5e9' || fail "the disk has not grown"
  expect_pause "$since" 35
  expect_commits main
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey standby.ts e2e/postgres-standby.sh
  expect_commits main
}

step_no_alerts() {
  kill -0 "$(cat "$home/webhook.pid")" || fail "the webhook receiver has exited"
  expect_no_text "$home/alerts" .
}

# The base backup of the first primary serves all later ones.
step_restore() {
  expect_no_gap
  show 0 postgres describe main
  expect_restored "$(cat "$home/switched")"
  local now=$EPOCHREALTIME
  show 0 postgres fork main --as after "${waiting[@]}"
  expect_commits after "$now"
  remove after
}

# The primary is lost while its standby is behind.
step_forced() {
  local complete=$EPOCHREALTIME
  locate
  cut_off "$standby"
  expect_within 60 is '.standby.status == "catching_up"'
  expect_pause "$complete" 35
  power_off "$primary"
  reconnect "$standby"
  expect_within 180 is_offline "$primary"
  expect_exit 0 operator nodes describe "node-$primary"
  expect_text "$work/out" offline
  expect_within 180 online 2
  show 5 postgres switchover main
  expect_text "$work/all" 'may lack the commits since'
  show 5 postgres switchover main --force --yes
  expect_text "$work/all" "vt nodes fence node-$primary"
  show 0 nodes fence "node-$primary" --yes
  show 0 postgres switchover main --force --yes "${waiting[@]}"
  expect_within 60 wrote_after "$EPOCHREALTIME"
  expect_commits main "$complete"
  expect_within 240 in_sync
  expect_equal "$(field .standby.node)" "node-$(cat "$home/writer")" "the node of the new standby"
  power_on "$primary"
  expect_within 180 online 3
}

step_remove() {
  local since=$EPOCHREALTIME
  show 0 postgres standby remove main --yes "${waiting[@]}"
  expect_within 60 prints '^0$' sql main 'SELECT count(*) FROM pg_replication_slots'
  expect_within 60 read_from primary "$EPOCHREALTIME"
  show 0 postgres standby add main "${waiting[@]}"
  expect_pause "$since" 12
  operator postgres detach main --app ledger --yes >/dev/null
  remove main
  expect_exit 0 operator volumes list --format ids
  expect_no_text "$work/out" .
  expect_exit 0 operator nodes label "node-$(cat "$home/writer")" zone-
  show 0 cluster verify
}

run_steps standby "$@"
