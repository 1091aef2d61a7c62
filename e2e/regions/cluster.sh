# A server, a node and an edge in each region, and what the steps ask about them. Sourced after e2e/failover/cluster.sh and wan.sh.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

# Agents and edges are told only of the first server.
regions_up() {
  local n options
  hosts_up
  wan_up
  server_options 1
  on 1 "$vt_program" server init --mode raft "${options[@]}" --region "$(region_of 1)" >>"$home/server.log" 2>&1
  start_raft_server 1
  expect_within 300 serves
  sign_in
  cp "$home/server/master.key" "$home"
  for n in "${servers[@]:1}"; do
    server_options "$n"
    enroll_in_region server "$n" server join "${options[@]}" --ca "$home/ca.pem" --master-key "$home/master.key"
    start_raft_server "$n"
  done
  for n in "${nodes[@]}"; do
    enroll_in_region node "$n" agent enroll --data-dir "$home/agent-$n" --ca-file "$home/ca.pem"
    enroll_in_region edge "$n" edge enroll --data-dir "$home/edge-$n" --ca-file "$home/ca.pem" --address "fd99::$n"
    mkdir -p "$run/$n"
    start_agent "$n"
    start_edge "$n"
  done
  expect_within 300 all_vote
  expect_within 300 online ${#nodes[@]}
}

# enroll_in_region KIND HOST COMMAND...
enroll_in_region() {
  operator tokens create --kind "$1" --format ids >"$home/token"
  on "$2" "$vt_program" "${@:3}" --server '[fd99::1]:8441' --token-file "$home/token" --name "$1-$(region_of "$2")" --region "$(region_of "$2")" >&2
}

# instances: prints the live instances with their regions, and remembers the region of each for requests().
instances() {
  api "$(cat "$home/env-path")/instances?limit=200" | jq -c --argjson nodes "$(api /v1/nodes | jq '.items | map({(.id): .region}) | add')" \
    '.items[] | select(.status != "stopped") | {id, process: .process_type, status, region: $nodes[.node_id // ""]}' | tee -a "$home/instances"
}
# placed PROCESS REGIONS: whether its instances are all ready, and in exactly these regions, by name.
placed() { [ "$(instances | jq -sr --arg name "$1" 'map(select(.process == $name) | if .status == "ready" then .region else .status end) | sort | join(" ")')" = "$2" ]; }
instance_in() { instances | jq -ser --arg name "$1" --arg region "$2" 'map(select(.process == $name and .region == $region and .status == "ready"))[0].id // empty'; }

# pids_of INSTANCE: its init and its workload, which are the two oldest processes. The workload forks one more for each connection.
pids_of() {
  local pid
  { cat /sys/fs/cgroup/{,pids/}"vt-vms/$1/cgroup.procs" 2>/dev/null || true; } | sort -u | while read -r pid; do
    # Field 22 is the start time. A connection's process may have exited by now.
    awk '{ print $22, $1 }' "/proc/$pid/stat" 2>/dev/null || true
  done | sort -n | awk 'NR <= 2 { print $2 }'
}

region_is() { api /v1/regions | jq -e --arg name "$1" --arg state "$2" 'any(.items[]; .name == $name and .state == $state)' >/dev/null; }

# mark NAME: remembers the time and the last event, for since(), requests() and events().
mark() {
  events_after 0 | jq -s 'last.event_id' >"$home/$1.event"
  date +%s.%N >"$home/$1.time"
}
wait_until() { sleep "$(jq -n "[$(cat "$home/$1.time") + $2 - now, 0] | max")"; }
since() { jq -n "now - $(cat "$home/$1.time") | round"; }

events_after() {
  local after=$1 page
  while page=$(api "/v1/cluster/events?limit=1000&after_event_id=$after"); do
    [ "$(jq '.items == []' <<<"$page")" != true ] || return 0
    jq -ce '.items[]' <<<"$page" || return
    after=$(jq .next_after_event_id <<<"$page")
    [ "$after" != null ] || return 0
  done
  return 1
}
# events MARK CONDITION: counts the events since then. Prints nothing if they cannot be read.
events() { events_after "$(cat "$home/$1.event")" >"$work/events" && jq -s "map(select($2)) | length" "$work/events"; }
elections() { events "$1" '.event_type == "cluster.leader_changed"'; }

# requests MARK FILTER: applies a jq filter to the array of requests since then. Their times count from the mark, and "to" is the region that served.
requests() {
  jq -sr --argjson mark "$(cat "$home/$1.time")" --slurpfile known "$home/instances" '($known | map({(.id | sub("_"; "-")): .region}) | add) as $regions
    | map(select(.start >= $mark) | .start -= $mark | .end -= $mark | .to = $regions[.instance // "" | sub("_"; "-")]) | '"$2" "$home"/requests-*
}

# called_from INSTANCE PROCESS: prints the region that answers a request to the process's internal name.
called_from() {
  local served
  served=$(operator exec "$1" -- busybox timeout 3 wget -qO- "http://$2:8080/" </dev/null 2>/dev/null | sed -n 's/^instance inst.//p')
  [ -n "$served" ] && jq -sr --arg id "inst_$served" 'map(select(.id == $id)) | last.region' "$home/instances"
}

# expect_at_most VALUE LIMIT WHAT
expect_at_most() {
  say "   $3: $1"
  jq -en "$1 != null and $1 <= $2" >/dev/null || fail "$3: $1 is not at most $2"
}
