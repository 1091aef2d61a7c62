#!/usr/bin/env bash
# ./dev bench fleet [STEP...]: how long lists and console pages take with 100 nodes, 5,000 instances and 500 sites, and what the idle server uses.
# The server and the edge are real and in production mode; nodes (SimulatedNode) and site hosts (fleet/bin) are simulated. There are 451 apps
# in one org: app-001 has 500 instances and the others have 10. VT_E2E_SCREENSHOTS=DIR saves a picture of each page.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/browser.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-bench-fleet}
hosts_count=1
nodes=()
edges=(1)
nodes_begin fleet
export VT_ORG=dev VT_PROJECT=bench VT_APP=app-001 VT_ENV=prod PATH=$PWD/bench/fleet/bin:$PATH

all_steps() { printf '%s\n' up sites apps instances lists console idle; }

fill() { VT_TOKEN=$(cat "$home/api-token") VT_SERVER=$api_urls VT_CA_FILE=$home/server/ca.pem on 1 python3 bench/fleet/fill.py "$@"; }

start_nodes() {
  vt_program=$JAVA_HOME/bin/java role nodes 1 -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp 'bench/target/classes:distribution/target/dist/lib/*' dev.vt.bench.SimulatedNode '[fd99::1]:8441' "$home/server/ca.pem" "$home/nodes"
}

step_up() {
  cluster_up
  (umask 077 && operator auth tokens create bench --format ids >"$home/api-token")
}

step_sites() {
  # It answers the uptime checks.
  vt_program=python3 role home-pages 1 -m http.server 80 --directory bench/fleet/bin
  fill sites 500
}

step_apps() {
  samples/hello/build.sh 1 >/dev/null
  operator image push guest/build/samples/hello-1 "$registry/dev/hello:1" >/dev/null 2>&1
  fill apps 451 "$registry/dev/hello:1"
}

step_instances() {
  fill tokens 100 "$home/nodes"
  start_nodes
  expect_within 300 online 100
  fill instances 5000
}

postgres_pids() {
  local postmaster
  postmaster=$(find "$home/server" -name postmaster.pid -exec head -n 1 {} +)
  echo "$postmaster" && pgrep -P "$postmaster"
}
# ticks PID...: CPU time in hundredths of a second, with that of the children that have exited.
ticks() { printf '/proc/%s/stat\n' "$@" | xargs cat | awk '{ sum += $14 + $15 + $16 + $17 } END { print sum }'; }
mebibytes() { printf '/proc/%s/smaps_rollup\n' "$@" | xargs cat | awk '/^Pss:/ { sum += $2 } END { printf "%d", sum / 1024 }'; }

# shellcheck disable=SC2046 # lists of numbers
step_idle() {
  local server before
  server=$(cat "$home/server.pid")
  before=("$(ticks "$server")" "$(ticks $(postgres_pids))")
  sleep 60
  echo "idle server: $((($(ticks "$server") - before[0]) / 60)) % of a core, $(mebibytes "$server") MiB"
  echo "idle PostgreSQL: $((($(ticks $(postgres_pids)) - before[1]) / 60)) % of a core, $(mebibytes $(postgres_pids)) MiB"
}

# list LINES PATTERN COMMAND...: times five runs of the client, which must print that many matching lines.
list() {
  local started times=()
  for _ in 1 2 3 4 5; do
    started=${EPOCHREALTIME/[.,]/}
    operator "${@:3}" >"$work/out" 2>&1 || fail "vt ${*:3}: $(cat "$work/out")"
    times+=($(((${EPOCHREALTIME/[.,]/} - started) / 1000)))
  done
  [ "$(grep -Ec "$2" "$work/out")" = "$1" ] || fail "vt ${*:3} printed $(grep -Ec "$2" "$work/out") lines with '$2', not $1: $(head "$work/out")"
  mapfile -t times < <(printf '%s\n' "${times[@]}" | sort -n)
  printf '%-32s median %5d ms, slowest %5d ms\n' "vt ${*:3}" "${times[2]}" "${times[4]}"
}

step_lists() {
  say "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
  list 1 bench projects list
  list 100 'does not answer gossip' doctor --problems
  list 100 online nodes list
  list 100 node- nodes pools list
  list 451 app- apps list
  list 500 ready instances list
  list 1 '^web +500 +500' status
  list 100 '^ *[0-9]' events query
  list 500 site- sites list
  list 500 site- sites updates list
  list 500 site- sites uptime list
  list 500 '^site +site-' backups status
  list 5000 inst_ cluster ipam list
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey fleet.ts bench/fleet.sh
}

run_steps fleet "$@"
