#!/usr/bin/env bash
# Images from wherever they are kept, in production mode, with server, node and client on three hosts. Instances are containers.
# Needs root and a built program (./dev build).
# e2e/registries.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-reg}
hosts_count=3
nodes=(2)
edges=()
client_host=3
agent_flags=(--driver container --allow-weak-isolation)
nodes_begin registries

target=(--org dev --project images --app web --env prod)

all_steps() { printf '%s\n' up built_in; }

deploy() { operator deploy "${target[@]}" --manifest "$home/vt.toml" --yes --wait --wait-timeout 3m "$@"; }
plan() { operator plan "${target[@]}" --manifest "$home/vt.toml" "$@"; }

step_up() {
  cluster_up
  operator projects create images --org dev >/dev/null
  operator apps create web --org dev --project images >/dev/null
  operator envs create prod --org dev --project images --app web >/dev/null
  operator secrets confirm --none "${target[@]}" >/dev/null
  sed '/^\[\[routes\]\]/,$d' e2e/network/vt.toml >"$home/vt.toml"
}

step_built_in() {
  samples/hello/build.sh 1 >&2
  expect_exit 0 operator image push guest/build/samples/hello-1 "$registry/dev/hello:1"
  local name
  for name in "$registry" '[fd99:0:0:0:0:0:0:1]:8440' 127.0.0.1:8440 "$(hostname):8440"; do
    expect_exit 0 plan --image "$name/dev/hello:1"
  done
  expect_exit 2 plan --image "$registry/dev/hello:none"
  expect_text "$work/err" 'the built-in registry has no image'
  # On the node, localhost is not the server.
  skopeo_push "$(operator auth tokens create skopeo --format ids)" oci:guest/build/samples/hello-1 dev/copied:1
  expect_exit 0 deploy --image localhost:8440/dev/copied:1
}

run_steps registries "$@"
