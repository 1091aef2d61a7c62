#!/usr/bin/env bash
# Apps with sleep_after in production mode, on two hosts: the server, and a node with QEMU and an edge.
# Needs root and a built program (./dev build).
# e2e/sleep.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/browser.sh
source e2e/lib/sleep.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-sleep}
hosts_count=2
nodes=(2)
edges=(2)
nodes_begin sleep
export VT_APP=shop

all_steps() { printf '%s\n' up deploy edge instance race without_server console pool; }

# of PROCESS FILTER: applies a jq filter to its ready instance.
of() { operator instances list --json | jq -er --arg name "$1" ".items[] | select(.process_type == \$name and .status == \"ready\") | $2"; }
is() { of "$@" >/dev/null || { sleep 1 && false; }; }
inside() { operator exec --process "$1" -- sh -c "$2" </dev/null; }
all_asleep() { expect_within 120 no_vms 2; }
logged() { grep -c "$1" "$home/agent-2.log" || true; }

step_up() { sleep_cluster_up; }

step_deploy() {
  {
    for name in web api docs blog; do process $name 1s; done
    printf '[[routes]]\nkind = "tcp_raw"\nlisten_port = 7000\nprocess = "web"\nport = "http"\n'
  } | deploy shop
  all_asleep
  expect_within 30 is web '.sleep.state == "sleeping"'
  ! grep -rq 'hello:x:1000' "$home/agent-2/sleep" || fail "guest memory is on disk in plain text"
}

step_edge() {
  local version
  version=$(of web .resource_version)
  fetch web >/dev/null
  all_asleep
  on 1 curl -fsSg --max-time 90 'http://[fd99::2]:7000/passwd' >/dev/null
  expect_within 30 is web '.sleep | .wakes >= 2 and .state == "sleeping" and (.last_wake.cold | not)'
  show 0 status
  expect_text "$work/all" 'sleeping since .* last woken by edge .* on port 8080'
  show 0 logs --process web
  expect_text "$work/all" 'woken in [0-9]+ ms by edge'
  expect_equal "$(of web .resource_version)" "$version" "the version of the instance, which each event increases"
}

step_instance() {
  inside web 'wget -qO /dev/null http://api:8080/passwd'
  expect_within 30 is api ".sleep.last_wake.cause == {source: \"instance\", address: \"$(of web .overlay_ipv6)\", port: 8080}"
  is web '.sleep.last_wake.cause.source == "session"'
}

step_race() {
  local targets cancelled suspended
  cancelled=$(logged 'suspend cancelled') suspended=$(logged 'idle, suspended')
  mapfile -t targets < <(operator instances list --json | jq -r '.items[] | select(.status == "ready") | "\(.process_type).apps.internal=\(.id)"')
  expect_equal "$(on 1 python3 e2e/lib/sleep_race.py fd99::2 "$home/ca.pem" "$home/agent-2/sleep" "$run/2/secrets/sleep" 1000 "${targets[@]}")" \
    1000 "successful requests"
  cancelled=$(($(logged 'suspend cancelled') - cancelled)) suspended=$(($(logged 'idle, suspended') - suspended))
  say "   1000 requests succeeded; $cancelled suspends were cancelled and $suspended completed"
  ((cancelled > 0 && suspended > 0)) || fail "the requests did not race with suspends"
  expect_equal "$(logged 'starting cold\|could not sleep\|instance ended')" 0 "failed suspends and wakes"
}

# The request arrives while the agent is still starting.
step_without_server() {
  inside web 'echo remembered > /dev/shm/note'
  all_asleep
  stop_role TERM server
  fetch api >/dev/null
  all_asleep
  stop_role KILL agent-2
  start_agent 2
  fetch web >/dev/null
  start_server
  expect_within 300 serves
  expect_within 120 is web .sleep
  expect_equal "$(inside web 'cat /dev/shm/note')" remembered "the guest's memory"
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey sleep.ts e2e/sleep.sh
}

# The node has memory for two of the four processes, and its pool for one. The deploy replaces sleeping instances.
step_pool() {
  local name
  limit_pool 512
  for name in web api docs blog; do process $name 1h; done | deploy shop
  for name in web api docs blog; do
    fetch $name >/dev/null
    expect_equal "$(vm_count 2)" 1 "awake instances"
  done
}

run_steps sleep "$@"
