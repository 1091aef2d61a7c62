# What the journeys with QEMU nodes share. Sourced after nodes.sh.
# shellcheck shell=bash disable=SC2154 # nodes.sh and assert.sh set the variables

# id_of PATH NAME: the id of the item with this name in a list of the API.
id_of() { api "$1" | jq -er --arg name "$2" '.items[] | select(.name == $name) | .id'; }
org_path() { echo "/v1/orgs/$(id_of /v1/orgs dev)"; }
# env_path APP ENV
env_path() {
  local org
  org=$(org_path)
  echo "$org/envs/$(id_of "$org/apps/$(id_of "$org/apps" "$1")/envs" "$2")"
}
node_id() { id_of /v1/nodes "node-$1"; }
# vm_field NAME FILTER
vm_field() { api /v1/vms | jq -er --arg name "$1" ".items[] | select(.name == \$name) | $2"; }

# is_refused CODE PATTERN COMMAND...: expect_refusal as a predicate for waits. Prints any other failure.
is_refused() {
  local output code=0
  output=$("${@:3}" 2>&1 </dev/null) || code=$?
  if [ $code = "$1" ] && grep -Eq -- "$2" <<<"$output"; then return 0; fi
  [ $code = 0 ] || say "   exit code $code: $output"
  return 1
}

# has_no_files DIRECTORY FIND_TEST...: false for a missing directory too.
has_no_files() {
  local found
  found=$(cd "$1" && find . "${@:2}") && [ -z "$found" ]
}

# VM networks belong to no org, so reset_cluster leaves them.
delete_vm_networks() {
  local ids id
  ids=$(api /v1/networks | jq -r '.items[].id')
  for id in $ids; do expect_exit 0 operator vms networks delete "$id" --yes; done
}
