#!/usr/bin/env bash
# The smallest cluster that can fail over: one server and two nodes, in production mode. Half of the nodes die, and a single witness must confirm it.
# Needs root and a built program. e2e/failover-short.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-node}
hosts_count=3
servers=(1)
nodes=(2 3)
edges=(2 3)
ha_vms=(db-1)
slack=${VT_E2E_SLACK:-1}
nodes_begin failover-short
source e2e/failover/cluster.sh
source e2e/failover/timeline.sh
source e2e/failover/steps.sh

all_steps() { printf '%s\n' up workloads node_killed; }

step_up() {
  hosts_up
  raft_servers_up
  join_machines
}

run_steps failover-short "$@"
