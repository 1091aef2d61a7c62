#!/usr/bin/env bash
# Three regions in production mode under request load, at round trips of 30, 80 and 150 ms with 1 % loss in each direction.
# Each has a server (hosts 1-3), a node with containers and an edge (4-6), and a client (7-9). Needs root and a built program (./dev build).
# e2e/regions.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# VT_E2E_STEADY_SECONDS=1200 VT_E2E_PARTITION_SECONDS=300 runs it at full length.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/browser.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-regions}
hosts_count=9
servers=(1 2 3)
nodes=(4 5 6)
edges=(4 5 6)
clients=(7 8 9)
client_host=7
agent_flags=(--driver container --allow-weak-isolation)
regions=(fra lon iad)
declare -A round_trips=(["fra-lon"]=30 ["lon-iad"]=80 ["fra-iad"]=150)
loss_percent=1
steady_seconds=${VT_E2E_STEADY_SECONDS:-120}
partition_seconds=${VT_E2E_PARTITION_SECONDS:-90}
nodes_begin regions
source e2e/failover/cluster.sh
source e2e/regions/wan.sh
source e2e/regions/cluster.sh
export VT_ORG=dev VT_PROJECT=regions VT_APP=shop VT_ENV=prod
image=$registry/dev/hello:1

all_steps() { printf '%s\n' up deploy status load steady last_instance partition console reconnect leader_region region_lost; }

region_of() { echo "${regions[($1 - 1) % 3]}"; }
serves_api() { on "$1" curl -sfg --max-time 5 --cacert "$home/ca.pem" --resolve "api.home.arpa:443:[fd99::$(($1 - 3))]" https://api.home.arpa/ -o /dev/null; }
leads() { [ "$(leader_host)" = "$1" ]; }

# served_again MARK FROM PROCESS TO: prints the seconds until the region TO had answered on both routes.
served_again() {
  requests "$1" "map(select(.from == \"$2\" and .process == \"$3\" and .to == \"$4\")) | group_by(.route) | map(map(.end) | min)
    | if length == 2 then max * 10 | round / 10 else null end"
}

step_up() {
  samples/hello/build.sh 1 >&2
  regions_up
  operator projects create regions >/dev/null
  operator apps create shop >/dev/null
  operator envs create prod >/dev/null
  operator envs list --json | jq -er '.items[0] | "/v1/orgs/\(.org_id)/envs/\(.id)"' >"$home/env-path"
  operator secrets confirm --none --yes >/dev/null
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
}

step_deploy() {
  local n
  show 0 deploy --manifest e2e/regions/vt.toml --image "$image" --yes --wait
  for n in "${clients[@]}"; do expect_within 120 serves_api "$n"; done
  expect_within 60 placed web 'fra iad lon'
  expect_equal "$(called_from "$(instance_in worker lon)" web)" lon "the region that serves web to lon"
  expect_within 60 prints '^lon$' called_from "$(instance_in web fra)" api
}

step_status() {
  local pair measured
  show 0 regions status
  for pair in "${!round_trips[@]}"; do
    measured=$(operator regions status --json | jq --arg pair "$pair" '.items[] | .name as $from | .round_trips[] | select("\($from)-\(.region)" == $pair).millis')
    expect_at_most "$(jq -n "$measured - ${round_trips[$pair]} | fabs | round")" 15 "error of the round trip $pair, in ms"
  done
  show 0 regions impact lon
  expect_text "$work/all" worker
}

step_load() {
  local n
  for n in "${clients[@]}"; do
    (as_node "$n" python3 e2e/regions/load.py "$(region_of "$n")" "fd99::$((n - 3))" "$home/ca.pem") >>"$home/requests-$n" 2>>"$home/load.log" &
    echo $! >"$home/load-$n.pid"
    disown
  done
  mark steady
}

step_steady() {
  wait_until steady "$steady_seconds"
  say "   $(requests steady length) requests in $(since steady) s"
  expect_equal "$(elections steady)" 0 "elections"
  expect_equal "$(events steady '.event_type | test("^(node|server).state_changed$")')" 0 "changes of the health of nodes and servers"
  expect_at_most "$(requests steady 'map(select(.process == "web")) | 100 * (map(select(.to != .from)) | length) / length')" 1 \
    "percent of the requests for web that were not served locally"
  expect_at_most "$(requests steady 'map(select(.process == "api" and .from == "fra")) | 100 * (map(select(.to != "lon")) | length) / length')" 1 \
    "percent of fra's requests for api that the nearest region did not serve"
  expect_at_most "$(requests steady '100 * (map(select(.error)) | length) / length')" 0.1 "percent of all requests that failed"
  on 4 curl -sfg 'http://[fd99::4]:9090/metrics' | grep '^vt_edge_.*region_' | tee "$work/metrics" | sed 's/^/     /' >&2
  expect_text "$work/metrics" 'vt_edge_http_region_requests_total\{region="lon"\} [1-9]'
  expect_text "$work/metrics" 'vt_edge_region_connections_total\{region="fra"\} [1-9]'
}

step_last_instance() {
  local pids
  pids=$(pids_of "$(instance_in web fra)")
  mark killed
  xargs kill -KILL <<<"$pids"
  wait_until killed 15
  expect_within 120 placed web 'fra iad lon'
  expect_at_most "$(served_again killed fra web lon)" 5 "seconds until fra's edge served web from lon"
  expect_equal "$(requests killed 'map(select(.error and .start > 0.5)) | length')" 0 "failed requests that began after the exit"
}

step_partition() {
  local caller
  caller=$(instance_in web fra)
  instances | jq -r .id | while read -r id; do echo "$id $(pids_of "$id" | xargs)"; done >"$home/before-partition"
  mark partition
  cut_region_off lon
  expect_within 60 prints '^iad$' called_from "$caller" api
  say "   fra's instances reached api in iad within $(since partition) s"
  expect_at_most "$(served_again partition fra api iad)" 5 "seconds until fra's edge served api from iad"
  expect_within 120 region_is lon unreachable
  expect_within 180 placed worker 'iad unknown'
  show 0 regions status
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey regions.ts e2e/regions.sh
}

step_reconnect() {
  local id pids
  wait_until partition "$partition_seconds"
  say "   reconnecting lon after $(since partition) s"
  reconnect_region lon
  expect_within 180 region_is lon healthy
  expect_within 300 placed worker lon
  expect_within 120 all_vote
  while read -r id pids; do
    [ -n "$pids" ] || fail "$id had no processes before the partition"
    expect_equal "$(pids_of "$id" | xargs)" "$pids" "the processes of $id"
  done <"$home/before-partition"
  placed web 'fra iad lon' || fail "web left its regions"
  placed api 'iad lon' || fail "api left its regions"
  expect_equal "$(elections partition)" 0 "elections"
  expect_equal "$(events partition '.event_type == "node.state_changed" and .payload.health == "offline"')" 0 "nodes that went offline"
  expect_equal "$(requests partition 'map(select(.from == "lon" and .to != "lon")) | length')" 0 "requests that lon did not serve itself"
  expect_equal "$(requests partition 'map(select(.from == "fra" and .process == "api")) | last.to')" lon "the region that serves api to fra"
  expect_at_most "$(requests partition 'map(select(.error and .start > 5)) | 100 * length / '"$(requests partition length)")" 0.1 \
    "percent of the requests after the first 5 s that failed"
}

step_leader_region() {
  show 0 config set raft.leader_region=lon
  expect_within 120 leads 2
}

# The region that is lost also holds the leader.
step_region_lost() {
  mark lost
  cut_region_off lon
  stop_role KILL load-8
  power_off 2
  power_off 5
  expect_within 240 prints . instance_in worker iad
  say "   the fallback copy was ready within $(since lost) s"
  expect_at_most "$(served_again lost fra api iad)" 5 "seconds until fra's edge served api from iad"
  expect_equal "$(instances | jq -sr 'map(select(.region != "lon") | "\(.process):\(.region)") | sort | join(" ")')" 'api:iad web:fra web:iad worker:iad' \
    "the instances outside lon"
  show 0 regions status
}

run_steps regions "$@"
