# shellcheck shell=bash disable=SC2154,SC2034 # rented.sh and lab.sh set the variables, and cluster.sh reads $app_scope
# The app of e2e/rented/app, first in VMs and then in containers.

app_scope='--org main --project default --app notes --env prod'

# visit PATH [CURL_OPTION...]: leaves the response in $work/out.
visit() {
  expect_exit 0 fetch "https://notes.$domain$1" "${@:2}"
  say "   $1 ${*:2}: $(paste -sd'|' "$work/out")"
}
await_app() { expect_slowly 300 prints '^ok$' fetch "https://notes.$domain/"; }
add_note() { visit /notes -d "$1" && expect_text "$work/out" '^stored$'; }
# expect_notes NOTE...: exactly these.
expect_notes() {
  visit /notes
  [ "$(cat "$work/out")" = "$(printf '%s\n' "$@")" ] || fail "the notes should be: $*"
}

# instance PROCESS FIELD: of the process's ready instance.
instance() { query "instances list $app_scope" "first(.items[] | select(.process_type == \"$1\" and .status == \"ready\")) | .$2"; }
# node_of PROCESS: prints the node's name.
node_of() { query 'nodes list' ".items[] | select(.id == \"$(instance "$1" node_id)\") | .name"; }

expect_driver() {
  local process
  for process in web redis; do
    query "instances describe $(instance $process id) $app_scope" '.item | "\(.process_type): driver \(.driver), isolation \(.isolation)"' > "$work/out"
    say "   $(cat "$work/out")"
    expect_text "$work/out" "driver $1,"
  done
}

# expect_outbound NODE_ADDRESS: the app reaches the API in three ways from its node's address, and Redis by its name.
expect_outbound() {
  local before
  visit /call/a_only
  expect_text "$work/out" "^a-only.example.test at $public_api called from $1\$"
  visit /call/dual_stack
  expect_text "$work/out" "^dual-stack.example.test at $public_api called from $1\$"
  visit /call/literal
  expect_text "$work/out" "^$public_api at $public_api called from $1\$"
  visit /visits
  expect_text "$work/out" '^[0-9]+$'
  before=$(cat "$work/out")
  visit /visits
  expect_text "$work/out" "^$((before + 1))\$"
}

step_deploy() {
  local directory layout
  directory=$(machine_root "$first")/home/ops/notes
  layout=$(e2e/rented/app/build.sh)
  operator 'mkdir -p notes'
  cp -rT "$layout" "$directory/image"
  chmod -R a+rX "$directory/image"
  operator "cd notes && vt image push image $image"
  operator "cd notes && vt launch --name notes --image $image --yes"
  cp e2e/rented/app/vt.toml "$directory/"
  operator "cd notes && vt deploy --image $image --yes --wait --wait-timeout 30m"
}

step_serve() {
  await_app
  expect_driver qemu
  add_note 'written in a VM'
}

step_outbound() {
  local node
  node=$(node_of web)
  [ "$node" != "$(node_of redis)" ] || fail "Redis should run on the other node"
  expect_outbound "192.0.2.${node#kvm-}"
}

step_private_range() {
  local node
  node=$(node_of web)
  # The node reaches the host, so only vt can keep the app from it.
  expect_exit 0 on_kvm_host "${node#kvm-}" "curl -sSf --max-time 60 http://$private_api/"
  visit /call/private
  # The node drops the packets, so the app's own timeout ends the call.
  expect_text "$work/out" '^failed: The operation was aborted'
  operator "vt config set 'network.allowed_private_ranges=[\"${private_api%.*}.0/24\"]' --yes"
  expect_slowly 180 prints "at $private_api called from" fetch "https://notes.$domain/call/private"
  visit /call/private
}

# starts NODE COUNTER
starts() { query "nodes describe $1 --events 0" ".item.observed.starts.$2"; }
# has_snapshot NODE: for a VM with the web process's memory.
has_snapshot() {
  prints "memory_bytes=$((192 << 20)) " on_kvm_host "${1#kvm-}" 'sudo journalctl -u vt-agent -o cat -g "template created"' && return
  sleep 20 # Each query takes seconds of the host's CPU, and the snapshot gets only what is left.
  return 1
}
counted() { [ "$(starts "$1" "$2")" -gt "$3" ]; }

step_snapshot() {
  local node before
  node=$(node_of web)
  # The node creates the snapshot in the background, after the first cold boot.
  expect_slowly 900 has_snapshot "$node"
  before=$(starts "$node" restored)
  operator 'cd notes && vt restart --process web --yes --wait --wait-timeout 20m'
  expect_slowly 120 counted "$node" restored "$before"
  say "   $node: $(query "nodes describe $node --events 0" '{accelerators: ([.. | .accelerator? // empty] | unique), starts: .item.observed.starts} | tojson' | tee "$work/out")"
  expect_text "$work/out" '"accelerators":\["kvm"\].*"restore_failures":0'
  await_app
  expect_notes 'written in a VM'
}

# back_up VOLUME: leaves the backup's id in $home/backup.
back_up() {
  operator "vt backups create --volume $1 --yes --wait --wait-timeout 20m"
  printed backup > "$home/backup"
}

# restore OLD NEW: replaces the volume OLD with the last backup, on the first machine.
restore() {
  operator "vt restores create --backup $(cat "$home/backup") --name $2 --node first --yes --wait"
  operator 'cd notes && vt scale web=0 --yes --wait'
  operator "vt volumes replace $1 $2 --yes"
  operator 'cd notes && vt scale web=1 redis=1 --yes --wait'
  await_app
}

step_backup() {
  back_up notes-prod-data
  add_note 'written after the backup'
}

step_containers() {
  expect_exit 1 as_root_on "$first" test -e /dev/kvm
  restore notes-prod-data from-vm
  expect_driver container
  expect_notes 'written in a VM'
  expect_outbound "192.0.2.$first"
}

step_restore() {
  add_note 'written in a container'
  back_up from-vm
  add_note 'written after the backup'
  restore from-vm from-container
  expect_notes 'written in a VM' 'written in a container'
}
