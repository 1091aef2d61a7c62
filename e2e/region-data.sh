#!/usr/bin/env bash
# Volumes keep their region, in production mode: a server (host 1) and nodes with containers in fra (2) and iad (3, 4).
# Needs root, a mirror of Debian, micromamba and a built program (./dev build).
# e2e/region-data.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-region-data}
hosts_count=4
nodes=(2 3 4)
edges=()
agent_flags=(--driver container --allow-weak-isolation)
nodes_begin region-data
source e2e/postgres/common.sh
export VT_APP=shop

all_steps() { printf '%s\n' up assign volume; }

region_of_volume() { operator volumes describe "$1" --json | jq -r .item.region; }

# manifest REGION: a process with a volume there, and one that names no region.
manifest() {
  cat >"$home/vt.toml" <<TOML
schema_version = "v1"
[processes.files]
command = ["sleep", "infinity"]
resources.memory = "64Mi"
stop.grace_seconds = 1
regions = { $1 = 1 }
mounts = [{ volume = "data", path = "/data" }]
[processes.worker]
command = ["sleep", "infinity"]
resources.memory = "64Mi"
stop.grace_seconds = 1
[[volumes]]
name = "data"
size = "1Gi"
TOML
}
release=(--manifest "$home/vt.toml" --image "$registry/dev/postgres17:1")

step_up() {
  build_images postgres17
  cluster_up
  push_images postgres17
  mkdir "$home/store"
  operator config set "backup.stores=[\"main=dir:$home/store\"]" --yes >/dev/null
  operator apps create shop >/dev/null
  operator envs create prod >/dev/null
  operator secrets confirm --none --yes >/dev/null
}

step_assign() {
  show 0 regions status
  expect_text "$work/all" 'has no regions'
  show 0 regions assign fra node-2 "$(operator cluster servers --format ids)"
  show 0 regions assign iad node-3 node-4
  show 0 nodes list
  expect_text "$work/all" 'node-3 +iad'
}

step_volume() {
  manifest sin
  ! operator plan "${release[@]}" 2>"$work/err" || fail "a region without a node was accepted"
  expect_text "$work/err" 'the regions are fra, iad'
  manifest iad
  show 0 deploy "${release[@]}" --yes "${waiting[@]}"
  show 0 instances list
  expect_text "$work/all" 'files .* iad '
  expect_text "$work/all" 'worker .* fra '
  expect_equal "$(region_of_volume shop-prod-data)" iad "the region of the volume"
  operator volumes backups create shop-prod-data --wait >/dev/null
  operator volumes backups restore shop-prod-data --as restored --wait >/dev/null
  expect_equal "$(region_of_volume restored)" iad "the region of the restored volume"
  operator volumes create spare --size 1Gi --region iad >/dev/null
  expect_equal "$(region_of_volume spare)" iad "the requested region"
  manifest fra
  ! operator deploy "${release[@]}" --yes 2>"$work/err" || fail "a deploy separated a process from its volume"
  expect_text "$work/err" 'its volume shop-prod-data is in region iad'
  manifest iad
}

run_steps region-data "$@"
