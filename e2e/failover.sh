#!/usr/bin/env bash
# A cluster heals itself, in production mode under request load: three servers (hosts 1-3), three nodes with edges (4-6), the client (7)
# and a site host (8). A watcher compares what the API reports with the processes that exist. Needs root, a mirror of Debian and a built program.
# e2e/failover.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# VT_E2E_SLACK multiplies the time targets, for a busy machine.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab cluster
nodes=(4 5 6)
edges=(4 5 6)
ha_vms=(db-1 db-2)
slack=${VT_E2E_SLACK:-1}
source e2e/failover/timeline.sh
source e2e/failover/steps.sh
source e2e/failover/disks.sh
source e2e/failover/faults.sh
source e2e/failover/disaster.sh
source e2e/failover/backups.sh

all_steps() {
  printf '%s\n' up site workloads disks node_killed node_returns node_cut_off drain_and_leader_killed false_alarms servers_destroyed restored_data \
    backups summary second_copy
}

# The stages of this journey share their workloads, so they must be the last ones of the lab.
lab_reset() { :; }

all_run_vms() { api /v1/nodes | jq -e '.items | all(.connected and any(.inventory.drivers[]; .name == "qemu"))' >/dev/null; }

step_up() {
  join_machines
  # The lab's earlier journeys run the same nodes with the container driver.
  expect_within 120 all_run_vms
}

step_summary() {
  expect_no_violation
  stop_role TERM watcher
  expect_clean_timeline
  say "   $(jq -sr '"\(last.state) requests, of which \(map(select(.kind == "request")) | length) failed"' "$timeline")"
}

run_steps failover "$@"
