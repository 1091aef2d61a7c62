#!/usr/bin/env bash
# Autoscaling in production mode, on three hosts: the server, a node with the edge, and the client. VT_E2E_DRIVER=qemu uses VMs instead of containers.
# Needs root and a built program (./dev build).
# e2e/autoscale.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab apps
nodes=(2)
edges=(2)
client_host=3
[ "${VT_E2E_DRIVER:-container}" != qemu ] || agent_flags=()

export VT_ORG=dev VT_PROJECT=autoscale VT_APP=slow VT_ENV=prod
image=$registry/dev/hello:1

all_steps() { printf '%s\n' up deploy requests cpu console stop; }

# request COUNT: sends requests in turn over one connection. Each takes 2 s, and prints the instance that served it.
request() {
  on "$client_host" curl -sS --fail --fail-early --max-time 60 --cacert "$home/server/ca.pem" --resolve 'slow.home.arpa:443:[fd99::2]' \
    "https://slow.home.arpa/cgi-bin/slow?[1-$1]"
}
# clients COUNT FILE: starts clients that each keep one request in flight while the file exists.
clients() {
  touch "$2"
  for _ in $(seq "$1"); do
    while [ -e "$2" ]; do request 5 >>"$work/served" 2>>"$work/failures" || sleep 1; done &
    pids+=($!)
  done
}
env_api() { api "$(<"$home/env-path")/$1"; }
# counts PROCESS: prints the counts that autoscaling has set, oldest first.
counts() {
  env_api scale | jq -r --arg name "$1" '[.processes[] | select(.process_type == $name).autoscale.changes[].desired] | reverse | join(" ")'
}
served_by() { [ "$(sort -u "$work/served" | wc -l)" -ge "$1" ]; }
ready_times() { operator instances list --json | jq -r '.items[] | select(.process_type == "web" and .status == "ready").actual.since'; }
# runs PROCESS COUNT: whether the node runs that many instances of the process.
runs() { [ "$(env_api instances | jq --arg name "$1" '[.items[] | select(.process_type == $name and .status == "ready")] | length')" = "$2" ]; }
since() { echo "$(($(date -d "$2" +%s%3N) - $1)) ms"; }

step_up() {
  samples/hello/build.sh 1 >&2
  join_machines
  operator projects create autoscale >/dev/null
  operator apps create slow >/dev/null
  operator envs create prod >/dev/null
  operator envs describe prod --json | jq -er '.item | "/v1/orgs/\(.org_id)/envs/\(.id)"' >"$home/env-path"
  operator secrets confirm --none --yes >/dev/null
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
}

step_deploy() {
  show 0 deploy --manifest e2e/autoscale/vt.toml --image "$image" --yes --wait
  expect_within 120 request 1
}

# Twenty clients replace two, for longer than the delay for scaling down.
step_requests() {
  local pids=() start
  clients 2 "$work/base"
  expect_within 60 prints 'web: (1\.9|2\.0) requests' operator scale
  start=$(date +%s%3N)
  clients 18 "$work/peak"
  expect_within 120 served_by 10
  say "   scaled after $(since "$start" "$(operator scale --json | jq -r '.item.processes[0].autoscale.changes[0].changed_at')")," \
    "ten instances ready after $(since "$start" "$(ready_times | sort | tail -n 1)"); load average $(cut -d' ' -f1 /proc/loadavg)"
  sleep 45
  show 0 scale
  [[ $(counts web) =~ ^([2-9] )*10$ ]] || fail "the counts under a steady load were $(counts web)"
  rm "$work/peak"
  expect_within 120 prints ' 1$' counts web
  expect_within 60 runs web 1
  rm "$work/base"
  wait "${pids[@]}"
  say "   $(wc -l <"$work/served") requests; counts: $(counts web)"
  counts web | sed 's/.*10 //' | tr ' ' '\n' | sort -nrc || fail "the count rose again"
  expect_equal "$(cat "$work/failures")" "" "the failed requests"
}

step_cpu() {
  expect_exit 0 counts worker
  expect_equal "$(cat "$work/out")" "" "the changes of an idle process"
  expect_exit 0 operator exec --process worker --no-tty -- sh -c 'busybox timeout 25 sh -c "while :; do :; done"; true' </dev/null
  expect_within 60 runs worker 2
  expect_within 180 prints '^2 1$' counts worker
  show 0 scale
  expect_text "$work/out" '1 -> 2 .* CPU cores in use'
}

step_console() {
  local link
  [ -d "$home/browser" ] || trust_server_in_browser
  link=$(operator dashboard --no-open 2>/dev/null)
  VT_E2E_SIGN_IN=$link run_journey autoscaling.ts e2e/autoscale.sh
}

step_stop() {
  show 0 scale web=0 worker=0 --wait --wait-timeout 2m
  show 0 scale
  expect_text "$work/out" 'web: paused'
  show 0 cluster verify
}

run_steps autoscale "$@"
