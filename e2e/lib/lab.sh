# A lab is a set of hosts with a running cluster, which several journeys use in turn. The first one starts it, and each leaves it ready for the next.
# e2e/labs/NAME.sh sets its topology, and may replace lab_up, lab_reset and lab_down.
# shellcheck shell=bash

source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/services.sh

# use_lab NAME
use_lab() {
  hosts_prefix=${VT_E2E_PREFIX:-vt-lab-$1}
  nodes=() edges=()
  nodes_begin "$1"
  lab_state=$home/.lab
  # shellcheck source=/dev/null
  source "e2e/labs/$1.sh"
}

lab_up() {
  hosts_up
  [ -z "${services_host:-}" ] || use_name_server
  start_server
  expect_within 300 serves
  sign_in
}

lab_reset() { reset_cluster; }

# Called by a journey that damages the cluster for good. The next journey gets a new lab.
spend_lab() { touch "$home/.spent"; }

before_steps() {
  [ ! -d "$lab_state" ] && [ "${VT_TEST_FROM:-}" != end ] || return 0
  [ -n "${VT_TEST_FROM:-}" ] || begin_step lab
  lab_up
  end_step
  mkdir "$lab_state"
  ls "$home" >"$lab_state/files"
  config_revision >"$lab_state/config-revision"
}

# Only under the runner: a developer who runs single steps wants to keep their result.
after_steps() {
  [ -n "${VT_TEST_STEPS:-}" ] || return 0
  if [ -e "$home/.spent" ]; then VT_TEST_KEEP=; else run_step reset lab_reset; fi
}

config_revision() { api /v1/cluster/config | jq -er '.resource_version | tonumber'; }

is_role() { [[ $1 =~ ^(server|(server|agent|edge)-[0-9]+)(\.(pid|log|command))?$ ]]; }

# Deleting everything through the CLI is a test too: whatever state a journey reached must have an exit.
reset_cluster() {
  local file name ids id
  unset VT_ORG VT_PROJECT VT_APP VT_ENV
  heal
  for file in "$home"/*.command; do
    name=$(basename "$file" .command)
    if is_role "$name" && ! role_runs "$name"; then start_role_again "$name"; fi
  done
  expect_within 300 prints . api /v1/orgs
  delete_all /v1/vms vms delete --force
  ids=$(api /v1/orgs | jq -r '.items[].id')
  for id in $ids; do delete_org "$id"; done
  expect_exit 0 operator orgs create dev
  expect_within 180 nodes_are_empty
  delete_all /v1/hostname-reservations routes reservations delete
  expect_exit 0 operator config rollback "$(cat "$lab_state/config-revision")" --if-revision "$(config_revision)" --yes
  remove_journey_files
}

# delete_all PATH COMMAND...: runs the client's command for each item of the list.
delete_all() {
  local ids id
  ids=$(api "$1" | jq -r '.items[].id')
  for id in $ids; do expect_exit 0 operator "${@:2}" "$id" --yes; done
}

delete_org() {
  local org=$1 database_apps protected target ids id
  database_apps=$(api "/v1/orgs/$org/apps" | jq -c '[.items[] | select(.name | startswith("pg-")) | .id]')
  protected=$(api "/v1/orgs/$org/envs" | jq -r --argjson managed "$database_apps" \
    '.items[] | select(.protected and (.app_id | IN($managed[]) | not)) | "\(.id) --app=\(.app_id) --project=\(.project_id)"')
  while read -ra target; do
    [ ${#target[@]} = 0 ] || expect_exit 0 operator envs unprotect "${target[@]}" --org "$org" --yes
  done <<<"$protected"
  ids=$(api "/v1/orgs/$org/projects" | jq -r '.items[].id')
  # The command must be repeated if a database takes long to store its last WAL.
  for id in $ids; do expect_within 90 operator projects delete "$id" --org "$org" --cascade --yes >/dev/null; done
  delete_all "/v1/orgs/$org/volumes" volumes delete --org "$org" --with-backups
  expect_exit 0 operator orgs delete "$org" --yes
}

nodes_are_empty() {
  local instances
  instances=$(find "$run" -maxdepth 3 \( -name 'inst_*' -o -name 'vm_*' \) -not -path '*/secrets/*') && [ -z "$instances" ]
}

remove_journey_files() {
  local file own=()
  for file in "$home"/*; do
    is_role "${file##*/}" || grep -qxF "${file##*/}" "$lab_state/files" || own+=("$file")
  done
  for file in "${own[@]}"; do
    [[ $file != *.pid ]] || stop_role TERM "$(basename "$file" .pid)"
  done
  rm -rf --one-file-system "${own[@]}"
}
