#!/usr/bin/env bash
# Changes the address of a node with an edge. The cluster follows automatically; where the new address is ambiguous, the doctor
# prints the command that sets it. Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-addr}
hosts_count=2
nodes=(1 2)
edges=(2)
nodes_begin address

ports() { api /v1/cluster/doctor | jq -r ".items[] | select(.name == \"ports\") | .$1"; }
ports_work() { [ "$(ports verdict)" = ok ]; }
names_address() { [[ $(ports fix) == "vt nodes set-address "* ]]; }
mesh_works() { api /v1/nodes | jq -e '[.items[].observed.overlay.peers[]? | select(.state == "up")] | length == 2' >/dev/null; }
has_address() {
  api /v1/nodes?name=node-2 | jq -e --arg address "$1" '.items[0].underlay == [$address]' >/dev/null &&
    api /v1/edges | jq -e --arg address "$1" '.items[0].addresses == [$address]' >/dev/null
}
# readdress ADDRESS...: replaces the addresses of host 2.
readdress() {
  local address
  on 2 ip -6 addr flush dev eth0 scope global
  for address in "$@"; do on 2 ip -6 addr add "$address/64" dev eth0 nodad; done
}
reaches_over_mesh() { on 1 ping -c 1 -W 1 "$(api /v1/nodes?name=node-2 | jq -r '.items[0].overlay_ipv6')" >/dev/null; }

all_steps() { printf '%s\n' up automatic ambiguous; }

step_up() {
  cluster_up
  expect_within 120 ports_work
  expect_within 120 mesh_works
}

step_automatic() {
  readdress fd99::22
  expect_within 180 has_address fd99:0:0:0:0:0:0:22
  expect_within 120 ports_work
  expect_within 120 reaches_over_mesh
}

step_ambiguous() {
  local fix
  readdress fd99::23 fd99::24
  expect_within 180 names_address
  operator cluster doctor >&2
  read -ra fix <<<"$(ports fix)"
  operator "${fix[@]:1}" >&2
  has_address "${fix[4]}" || fail "the node or its edge does not have the address ${fix[4]}"
  expect_within 120 ports_work
  expect_within 120 reaches_over_mesh
}

run_steps address-change "$@"
