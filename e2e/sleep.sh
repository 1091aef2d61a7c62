#!/usr/bin/env bash
# Apps with sleep_after in production mode, on three hosts: the server, a node with QEMU and an edge, and a node with containers.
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
source e2e/lib/vms.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-sleep}
hosts_count=3
nodes=(2 3)
edges=(2)
nodes_begin sleep
export VT_APP=shop

all_steps() { printf '%s\n' up deploy edge instance busy race without_server console pool container delete; }

# of PROCESS FILTER: applies a jq filter to its ready instance.
of() { api "$(env_path "$VT_APP" prod)/instances" | jq -er --arg name "$1" ".items[] | select(.process_type == \$name and .status == \"ready\") | $2"; }
is() { of "$@" >/dev/null; }
inside() { operator exec --process "$1" -- sh -c "$2" </dev/null; }
all_asleep() { expect_within 120 no_vms 2; }
no_containers() {
  local links
  links=$(on 3 ip -o link show type veth) && [[ $links != *'alias vt node_'* ]]
}
logged() { grep -c "$1" "$home/agent-2.log" || true; }

step_up() { sleep_cluster_up; }

step_deploy() {
  {
    for name in web api docs blog; do process $name 1s; done
    printf '[[routes]]\nkind = "tcp_raw"\nlisten_port = 7000\nprocess = "web"\nport = "http"\n'
  } | deploy shop
  all_asleep
  expect_within 30 is web '.sleep.state == "sleeping"'
  [ -n "$(find "$home/agent-2/sleep" -type f -size +1M)" ] || fail "no guest memory is on disk"
  expect_no_match -rl 'hello:x:1000' "$home/agent-2/sleep"
}

step_edge() {
  local version
  version=$(of web .resource_version)
  expect_exit 0 fetch web
  expect_text "$work/out" 'hello:x:1000'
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

step_busy() {
  inside docs ': > /tmp/vt-keep-awake'
  expect_equal "$(inside api 'sleep 8; echo finished')" finished "the output of a silent session"
  { sleep 10 && expect_within 30 is web '.sleep.reason == "connection"' && printf 'GET /passwd HTTP/1.0\r\n\r\n'; } |
    on 1 bash -c 'exec 3<>/dev/tcp/fd99::2/7000; cat >&3; grep -q hello <&3'
  is docs '.sleep.reason == "keep_awake_file"'
  inside docs 'busybox rm /tmp/vt-keep-awake'
  all_asleep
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
  local name waiting
  limit_pool 512
  for name in web api docs blog; do process $name 1h; done | deploy shop
  for name in web api docs blog; do
    fetch $name >/dev/null
    expect_equal "$(vm_count 2)" 1 "awake instances"
  done
  inside blog ': > /tmp/vt-keep-awake'
  fetch web >/dev/null &
  waiting=$!
  expect_within 40 is web '.sleep.reason == "sleep_pool_full"'
  inside blog 'busybox rm /tmp/vt-keep-awake'
  wait $waiting
}

step_container() {
  local VT_APP=notes
  if [ ! -d "$home/agent-3" ]; then
    (nodes=(3) nodes_online=2 edges=() agent_flags=(--driver container --allow-weak-isolation) && join_machines)
    operator nodes label node-3 zone=containers >/dev/null
  fi
  process notes 1s 'user = "root"' 'placement.require = ["zone=containers"]' 'mounts = [{ volume = "data", path = "/data" }]' \
    '[[volumes]]' 'name = "data"' 'size = "1Gi"' | deploy notes
  inside notes 'echo kept > /data/note'
  for _ in 1 2 3; do
    expect_within 120 no_containers
    fetch notes >/dev/null
  done
  expect_within 30 is notes '.restart_count == 0 and .sleep.last_wake.cold and .sleep.state == "sleeping"'
  show 0 status
  expect_exit 0 operator exec --app shop --process web -- busybox nslookup -type=aaaa web.prod.shop.dev.vt.internal
  expect_refusal 1 'nc: timed out' operator exec --app shop --process web -- busybox nc -w 4 "$(of notes .overlay_ipv6)" 8080 -e /bin/true
  is notes '.sleep.last_wake.cause.source == "edge"' || fail "another environment woke the instance"
  expect_equal "$(inside notes 'cat /data/note')" kept "the volume's content"
}

step_delete() {
  show 0 scale web=0 api=0 docs=0 blog=0 --yes --wait
  all_asleep
  expect_exit 0 find "$home/agent-2/sleep" "$run/2/secrets/sleep" -type f
  expect_no_text "$work/out" .
  expect_exit 0 on 2 ip -6 route show metric 1
  expect_no_text "$work/out" .
  show 0 cluster verify
}

run_steps sleep "$@"
