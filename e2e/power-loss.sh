#!/usr/bin/env bash
# A machine with a server, an agent and an edge loses power while clients write events and a volume. Each cut discards its page cache;
# docs/internals/storage.md describes the model.
# Needs root, a mirror of Debian and the output of ./dev package.
# e2e/power-loss.sh [DIRECT [RAFT]]: the number of power cuts in direct mode, and then in Raft mode; by default five of each.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
direct_cuts=${1:-5} raft_cuts=${2:-5}
[[ $# -le 2 && "$direct_cuts $raft_cuts" =~ ^[1-9][0-9]*\ (0|[1-9][0-9]*)$ ]] || die "usage: e2e/power-loss.sh [DIRECT [RAFT]]"
compgen -G 'distribution/target/vt_*_amd64.deb' > /dev/null || die "there is no package; run ./dev package"
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/steps.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-power}
hosts_count=2
hosts_ipv4=yes
# The clients run on host 1.
services_host=1 first=2
home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-power-XXXXXX)}
address=192.0.2.$first
image=$address:8440/main/ledger:1
source e2e/lib/services.sh
source e2e/lib/machines.sh
# Only for its packages, so that this journey shares the cached root of rented.sh.
source e2e/lib/kvm_hosts.sh
source e2e/lib/manual.sh
source e2e/rented/lab.sh
source e2e/power-loss/machine.sh

patience=600
writers=()

operator() { run 0 $first "$1"; }
request() { on 1 curl -sf --noproxy '*' --connect-timeout 20 --max-time 300 "$@"; }
# api PATH [CURL_OPTION...]
api() { request --cacert "$home/ca.pem" -H "@$home/api-header" "https://$address:8440$1" "${@:2}"; }
app() { request -g "http://[fd99::$first]:8080$1" "${@:2}"; }

step_install() {
  hosts_up
  use_name_server
  create_machine
  power_on
  give $first distribution/target/vt_*_amd64.deb
  # The test root turns off dpkg's own syncs.
  sed -i /force-unsafe-io/d "$machine"/root/etc/dpkg/dpkg.cfg.d/*
  operator 'sudo apt-get install -y ./vt_*_amd64.deb && rm -f vt_*_amd64.deb'
  operator 'sudo vt setup --containers'
}

# The deploy then needs the files that the setup has just written, including the client's credentials.
step_cut_after_setup() {
  power_off
  power_on
  cp "$machine/root/var/lib/vt/server/ca.pem" "$home/"
  : > "$home/api-header"
  expect_within $patience api /readyz -o /dev/null
}

step_deploy() {
  local root
  root=$(machine_root $first)
  samples/hello/build.sh 1
  cp -rT guest/build/samples/hello-1 "$root/home/ops/image"
  chmod -R a+rX "$root/home/ops/image"
  operator "vt image push image $image"
  operator "rm -f vt.toml && vt launch --name ledger --image $image --yes"
  give $first e2e/power-loss/vt.toml
  operator "vt deploy --image $image --yes --wait --wait-timeout 20m"
}

step_configure() {
  operator 'vt config set limits.writes_per_minute=60000 --yes'
  expect_exit 0 as_user_on $first 'vt auth tokens create writer --format ids'
  echo "Authorization: Bearer $(cat "$work/out")" > "$home/api-header"
  api /v1/orgs | jq -er '.items[0].id' > "$home/org"
}

# connected: the agent and the edge have reported to this run of the server.
connected() {
  api /v1/nodes | jq -e '.items[0] | .health == "online" and .connected' > /dev/null &&
    api /v1/edges | jq -e '.items[0].connected' > /dev/null
}

# Sends only reads.
step_running() {
  expect_within $patience app /records -o /dev/null
  expect_within $patience api /readyz -o /dev/null
  expect_within $patience connected
}

create_project() { api "/v1/orgs/$(< "$home/org")/projects" -H "Idempotency-Key: power-loss-$1" --json "{\"name\": \"$1\"}" -o /dev/null; }
append_record() { [ "$(app "/cgi-bin/append?$1")" = synced ]; }

# start_writer FUNCTION LIST PREFIX: writes new names until the power is cut, and appends those that were acknowledged to the list.
start_writer() {
  local n=0
  touch "$home/$2"
  while is_on; do
    n=$((n + 1))
    if "$1" "$3-$n"; then echo "$3-$n" >> "$home/$2"; else sleep 1; fi
  done &
  writers+=($!)
}

count() { wc -l < "$home/$1"; }
has_at_least() { [ "$(count "$1")" -ge "$2" ]; }

# Closes the connections that the dead host cannot close.
stop_writers() {
  local pid
  for pid in "${writers[@]}"; do
    while kill -0 "$pid" 2> /dev/null; do
      sleep 1
      ip netns pids "$(host 1)" | xargs -r kill 2> /dev/null || true
    done
  done
  writers=()
}

cut_power() {
  local run=w$EPOCHSECONDS
  start_writer create_project events "$run-a"
  start_writer create_project events "$run-b"
  start_writer append_record records "$run"
  expect_within $patience has_at_least events $(($(count events) + 30))
  expect_within $patience has_at_least records $(($(count records) + 30))
  sleep $((RANDOM % 3)).$((RANDOM % 10))
  power_off
  stop_writers
}

created_projects() {
  local after=0
  while :; do
    api "/v1/cluster/events?limit=1000&after_event_id=$after" -o "$work/page" || fail "cannot list the events"
    [ "$(jq '.items | length' "$work/page")" != 0 ] || return 0
    jq -r '.items[] | select(.event_type == "project.created") | .payload.name' "$work/page"
    after=$(jq .next_after_event_id "$work/page")
  done
}

recover() {
  local list
  is_on || power_on
  expect_equal "$(< "$disk/control")" synced 'the control file'
  step_running
  expect_exit 0 as_root_on $first find /var/lib/vt/agent -name '*.corrupt'
  expect_no_text "$work/out" .
  created_projects > "$work/events"
  expect_exit 0 app /records -o "$work/records"
  for list in events records; do expect_no_match -vxFf "$work/$list" "$home/$list"; done
  say "   all $(count events) acknowledged events and $(count records) synced records are present; the unsynced write is lost"
}

# The next cut also tests the files that this command and the server write for the new mode.
step_raft() {
  expect_exit 0 as_user_on $first 'sudo vt setup --add-servers 1'
}

step_verify() {
  expect_exit 0 api /v1/cluster/verify -X POST -H "Idempotency-Key: power-loss-verify-$EPOCHSECONDS" --max-time $patience
  expect_equal "$(jq .clean "$work/out")" true 'the views match a replay of the log'
}

finish() {
  local status=$?
  [ ${#writers[@]} = 0 ] || kill "${writers[@]}" 2> /dev/null || true
  if [ $status -ne 0 ]; then
    as_root_on $first journalctl --no-pager -u 'vt-*' -n "${VT_E2E_TAIL:-60}" -o cat >&2 || true
  fi
  if ! keeps_hosts $status; then
    machine_poweroff $first
    unmount_disk
    hosts_down
    rm -rf --one-file-system "$home"
  else
    say "kept: VT_E2E_HOME=$home"
  fi
  rm -rf "$work"
  exit $status
}

trap finish EXIT
touch "$home/.hosts"
run_named_steps install cut_after_setup deploy configure running
for cut in $(seq $((direct_cuts + raft_cuts))); do
  [ "$cut" != $((direct_cuts + 1)) ] || run_step raft
  run_step "cut_$cut" cut_power
  run_step "recover_$cut" recover
done
run_step verify
echo "power-loss: passed"
