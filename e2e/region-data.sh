#!/usr/bin/env bash
# Volumes and databases keep their region, in production mode: a server (host 1) and nodes with containers in fra (2) and iad (3, 4).
# Needs root, a mirror of Debian, micromamba and a built program (./dev build).
# e2e/region-data.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab apps
nodes=(2 3 4)
edges=()
source e2e/postgres/common.sh
export VT_APP=shop

all_steps() { printf '%s\n' up assign volume database impact move_database; }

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
  join_machines
  push_images postgres17
  spend_lab # Regions and retained backups outlive the org.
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
  expect_refusal 5 'the regions are fra, iad' operator plan "${release[@]}"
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
  expect_refusal 5 'its volume shop-prod-data is in region iad' operator deploy "${release[@]}" --yes
  manifest iad
}

step_database() {
  expect_refusal 5 'a second node in region fra' operator postgres create main --standby "${small[@]}"
  show 0 postgres create main --region iad --standby "${small[@]}" "${waiting[@]}"
  has main '.region == "iad" and .standby.region == "iad"' || fail "the database is not in iad"
  sql main 'CREATE TABLE notes AS SELECT 42 AS answer'
  show 0 postgres attach main "${waiting[@]}"
  expect_exit 0 operator plan "${release[@]}"
  cat "$work/out" "$work/err" | tee "$work/all" >&2
  expect_text "$work/all" 'process worker runs in region fra, but database main is in region iad'
  expect_within 90 api_has main .backup.restorable_since
  show 0 postgres fork main --as copy "${waiting[@]}"
  has copy '.region == "iad"' || fail "the copy left its region"
  remove copy
}

step_impact() {
  show 0 regions status
  show 0 regions impact iad
  expect_text "$work/all" 'database +main +stops'
  expect_text "$work/all" 'shop/prod files +stops'
  expect_text "$work/all" 'volume +shop-prod-data'
  show 0 regions impact fra
  expect_text "$work/all" 'control plane .* stops'
}

step_move_database() {
  show 0 postgres standby remove main --yes "${waiting[@]}"
  show 0 postgres standby add main --region fra "${waiting[@]}"
  show 0 regions impact iad
  expect_text "$work/all" 'database +main +its standby takes over'
  show 0 postgres switchover main "${waiting[@]}"
  show 0 postgres describe main
  has main '.region == "fra" and .standby.region == "iad"' || fail "the database did not move"
  expect_equal "$(sql main 'SELECT answer FROM notes')" 42 "the data after the move"
}

run_steps region-data "$@"
