#!/usr/bin/env bash
# The servers' clocks jump by a year and back; the whole cluster is off for 400 days; then it starts with wrong clocks, which are corrected.
# libfaketime shifts single processes, never the machine.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab cluster
# Host 1 is also a server.
nodes=(1 4)
edges=(1 4)
agent_flags=(--driver container --allow-weak-isolation)

export VT_ORG=dev VT_PROJECT=sample VT_APP=notes VT_ENV=prod
image=$registry/dev/hello:1
# Once the wrappers exist, they replace the programs.
PATH=$home/shifted:$PWD:$PATH
vt_program=vt

all_steps() { printf '%s\n' up deploy jump off_400_days own_machine other_machine confirm wrong_start corrected accept_wrong_time repair recovered; }

# wrap PROGRAM: servers read their offset from the file offset.server, and everything else from offset.other.
wrap() {
  local library wrapper=$home/shifted/${1##*/}
  library=$(dpkg -L libfaketime | grep 'libfaketimeMT\.so\.1$')
  cat >"$wrapper" <<SH
#!/bin/sh
[ "\$1" = server ] && kind=server || kind=other
export FAKETIME_TIMESTAMP_FILE=$home/offset.\$kind FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1
LD_PRELOAD=$library exec "$1" "\$@"
SH
  chmod +x "$wrapper"
}

# shift_clocks OFFSET KIND...
shift_clocks() {
  local kind
  for kind in "${@:2}"; do
    echo "$1" >"$home/offset"
    mv "$home/offset" "$home/offset.$kind"
  done
}

fixes() { api /v1/cluster/doctor | jq -r '.items[].fix'; }
clocks_are() { api /v1/cluster/doctor | jq -e --arg verdict "$1" '[.items[] | select(.name == "clocks").verdict] | min == $verdict' >/dev/null; }
nothing_fails() { api /v1/cluster/doctor | jq -e 'all(.items[]; .verdict != "fail")' >/dev/null; }
visit() { on "$client_host" curl -sSf --max-time 10 --cacert "$home/ca.pem" --resolve "notes.home.arpa:443:[fd99::$1]" https://notes.home.arpa/; }
machine_ids() { { api /v1/nodes && api /v1/edges; } | jq -r '.items[].id'; }
is_online() { api "/v1/nodes?name=$1" | jq -e '.items[0] | .health == "online" and .connected' >/dev/null; }
instance() { operator instances list --json | jq -er '.items[] | select(.status == "ready").id'; }
in_app() { operator exec "$(instance)" --no-tty -- "$@"; }

step_up() {
  local n
  spend_lab
  samples/hello/build.sh 1 >&2
  mkdir "$home/shifted"
  shift_clocks +0 server other
  wrap "$PWD/vt"
  wrap "$(command -v curl)"
  for n in "${servers[@]}"; do stop_role TERM "$(server_name "$n")"; done
  for n in "${servers[@]}"; do start_raft_server "$n"; done
  expect_within 300 serves
  expect_within 300 all_vote
  join_machines
}

step_deploy() {
  operator projects create sample >/dev/null
  operator apps create notes >/dev/null
  operator envs create prod >/dev/null
  operator secrets confirm --none --yes >/dev/null
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
  # The volume must be on the node that will need an approval.
  operator nodes disable node-1 --yes >/dev/null
  show 0 deploy --manifest e2e/time/vt.toml --image "$image" --yes --wait
  operator nodes activate node-1 >/dev/null
  in_app sh -c 'echo written once >/data/file && sync'
  expect_within 120 visit 4
  machine_ids >"$home/machines"
}

step_jump() {
  local created
  shift_clocks +365d server
  expect_within 60 clocks_are fail
  show 1 cluster doctor
  expect_text "$work/all" 'system clock jumped'
  show 0 projects create during
  sleep 75 # Expired records are removed once a minute.
  shift_clocks +0 server
  expect_within 120 clocks_are ok
  # Times in the log never decrease, so this also covers all earlier records.
  show 0 projects create after
  created=$(operator projects describe after --json | jq -er .item.created_at)
  [ "$(date -d "$created" +%s)" -le "$(date +%s)" ] || fail "a new project is dated $created"
  expect_exit 0 visit 4
}

step_off_400_days() {
  local n
  for n in "${servers[@]}" 4; do power_off "$n"; done
  shift_clocks +400d server other
  for n in "${servers[@]}" 4; do power_on "$n"; done
  start_agent 1
  start_edge 1
  expect_within 300 serves
  expect_within 300 sign_in_again
  expect_within 300 all_vote
}

# All tokens have expired.
sign_in_again() {
  local n
  for n in "${servers[@]}"; do
    jq -R '{code: ., email: "owner@example.com"}' "$(vt server recover-operator --data-dir "$home/$(server_name "$n")")" >"$work/recovery"
    on "$client_host" curl -sfg --max-time 30 --cacert "$home/ca.pem" --json "@$work/recovery" "https://[fd99::$n]:8440/v1/bootstrap" |
      jq -er .secret >"$home/api-token" || continue
    echo "Authorization: Bearer $(<"$home/api-token")" >"$home/api-header"
    operator auth login --token-file "$home/api-token" >&2
    return
  done
  return 1
}

step_own_machine() {
  expect_within 180 is_online node-1
  expect_within 120 prints '"connected": ?true' api '/v1/edges?name=edge-1'
}

step_other_machine() {
  local kind
  for kind in node edge; do expect_within 120 prints "^vt ${kind}s activate $kind-4\$" fixes; done
  show 1 cluster doctor
  for kind in node edge; do show 0 "${kind}s" activate "$kind-4"; done
  expect_within 120 is_online node-4
  expect_within 180 visit 4
  expect_within 180 visit 1
  expect_equal "$(in_app cat /data/file)" 'written once' 'the file on the volume'
  expect_equal "$(machine_ids)" "$(<"$home/machines")" 'the nodes and edges'
  expect_within 180 nothing_fails
  show 0 cluster doctor
}

step_confirm() {
  expect_within 60 clocks_are warn
  show 0 cluster confirm-time --yes
  expect_within 60 clocks_are ok
  cp "$home/api-header" "$home/earlier-header"
}

# restart_servers OFFSET: the agents and edges keep running, and their clocks jump.
restart_servers() {
  local n
  for n in "${servers[@]}"; do stop_role KILL "$(server_name "$n")"; done
  shift_clocks "$1" server other
  for n in "${servers[@]}"; do start_raft_server "$n"; done
  expect_within 300 serves
}

findings() { api /v1/cluster/doctor | jq -r '.items[].text'; }
has_event() { api "/v1/cluster/events?type=$1" | jq -e '.items != []' >/dev/null; }

step_wrong_start() {
  restart_servers +800d
  expect_within 300 sign_in_again
  expect_within 60 prints 'nothing more is deleted by age' findings
}

step_corrected() {
  restart_servers +400d
  cp "$home/earlier-header" "$home/api-header"
  expect_within 300 has_event clock.rewound
  expect_within 120 clocks_are ok
}

step_accept_wrong_time() {
  step_wrong_start
  show 0 cluster confirm-time --yes
}

step_repair() {
  local created name=repaired-$RANDOM
  restart_servers +400d
  expect_within 300 sign_in_again
  expect_within 60 prints 'the event log is dated' findings
  show 0 cluster confirm-time --yes
  expect_within 120 clocks_are ok
  show 0 projects create "$name"
  created=$(operator projects describe "$name" --json | jq -er .item.created_at)
  [ "$(date -d "$created" +%s)" -le "$(date -d '+401 days' +%s)" ] || fail "a new project is dated $created"
}

step_recovered() {
  expect_within 300 is_online node-1
  expect_within 300 visit 1
  expect_equal "$(in_app cat /data/file)" 'written once' 'the file on the volume'
}

run_steps time "$@"
