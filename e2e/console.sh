#!/usr/bin/env bash
# The web console in headless Chromium, against an installation in production mode on one host. Needs root and a built program.
# e2e/console.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# The browser's part is console/e2e/journey.ts; it calls this script for what an operator does in a shell.
# VT_E2E_SCREENSHOTS=DIR saves a wide and a narrow screenshot of every page.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-con}
hosts_count=1
nodes=(1)
edges=(1)
nodes_begin console

all_steps() { printf '%s\n' up journey; }

step_up() {
  hosts_up
  start_server
  samples/hello/build.sh 1 >&2
  samples/hello/build.sh 2 >&2
  expect_within 300 serves
  # Chromium verifies the server against the cluster's CA, as a user's browser would.
  local store=$home/browser/.pki/nssdb
  mkdir -p "$store"
  certutil -d "sql:$store" -N --empty-password
  certutil -d "sql:$store" -A -t C,, -n vt -i "$home/server/ca.pem"
}

step_journey() {
  # Unlike 'ip netns exec', nsenter leaves /sys as it is; the agent that the journey starts needs the cgroups there.
  (cd console && nsenter --net="/run/netns/$(host 1)" env HOME="$home/browser" VT_E2E_HOME="$home" VT_E2E_RUN="$run" VT_E2E_KEEP=yes \
    VT_SERVER="https://$registry" node_modules/.bin/tsx e2e/journey.ts)
}

# Prints the address at which the browser approves the sign-in, and waits for the approval.
step_login() { operator auth login --no-browser; }

step_join() {
  join_machines
  local version
  for version in 1 2; do operator image push "guest/build/samples/hello-$version" "$registry/dev/hello:$version" >/dev/null; done
}

step_stop_server() { stop_role TERM server; }

step_start_server() {
  start_server
  expect_within 300 serves
}

step_create_project() { operator projects create made-elsewhere --org dev >/dev/null; }

run_steps console "$@"
