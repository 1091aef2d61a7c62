# The steps that e2e/failover.sh and e2e/failover-short.sh share: the workloads, and the death of a node.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

export VT_ORG=dev VT_PROJECT=failover VT_APP=shop VT_ENV=prod
image=$registry/dev/hello:1

vm_field() { api /v1/vms | jq -er --arg name "$1" ".items[] | select(.name == \$name) | $2"; }
node_field() { api /v1/nodes | jq -er --arg name "node-$1" ".items[] | select(.name == \$name) | $2"; }
host_of_node() { api /v1/nodes | jq -er --arg id "$1" '.items[] | select(.id == $id) | .name | ltrimstr("node-")'; }
host_of_vm() { host_of_node "$(vm_field "$1" .node_id)"; }
in_vm() { operator vms console "$1" --no-tty -- sh -c "$2" </dev/null; }
is_online() { [ "$(node_field "$1" .health)" = online ]; }

all_protected() { api /v1/vms | jq -e '.items | all(.ha.state == "protected")' >/dev/null; }
guard_has_own_cgroup() { grep -qs . /sys/fs/cgroup/{,pids/}"vt-vms-vtw$tag$1/lease-guard/cgroup.procs"; }

# The node of each ready instance.
ready_on() { api "$(jq -r .instances_path "$home/watch.json")" | jq -r '.items[] | select(.status == "ready") | .node_id'; }
spread_over() { [ "$(ready_on | sort -u | wc -l) $(ready_on | wc -l)" = "$1 ${#nodes[@]}" ]; }

# One instance per node, and the HA VMs of $ha_vms, which must not share a node.
create_workloads() {
  local vm
  samples/hello/build.sh 1 >&2
  operator projects create failover >/dev/null
  operator apps create shop >/dev/null
  operator envs create prod >/dev/null
  echo 'kept-secret' | operator secrets set API_KEY=- >/dev/null
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
  show 0 policies create apart --rule 'forbid vm_labels role=db'
  for vm in "${ha_vms[@]}"; do
    show 0 vms create "$vm" --image "$image" --memory 128Mi --cpu 0.25 --disk 256Mi --label role=db --policy apart --ha restart --start --no-wait
  done
  expect_exit 0 operator deploy --manifest e2e/failover/vt.toml --image "$image" --yes --wait --wait-timeout 5m
  expect_exit 0 operator scale "web=${#nodes[@]}" --yes --wait --wait-timeout 5m
  for vm in "${ha_vms[@]}"; do
    expect_exit 0 operator wait vm "$vm" --wait-timeout 5m
    in_vm "$vm" "echo data of $vm >/srv/mine && busybox sync"
    show 0 vms backup "$vm" --wait
  done
  touch "$home/has-workloads"
}

step_workloads() {
  [ -f "$home/has-workloads" ] || create_workloads
  start_watcher
  expect_within 120 spread_over ${#nodes[@]}
  expect_within 60 all_protected
  expect_within 30 guard_has_own_cgroup "$(host_of_vm db-1)"
}

# expect_failover HOST VM: the host failed at the mark.
expect_failover() {
  local elsewhere=".node != \"node-$1\" and .node != \"\"" new_instance
  new_instance=".kind == \"instance\" and $elsewhere and (.name | IN($(instances_before_mark)) | not)"
  expect_event "the VM is no longer reported as running" 15 ".kind == \"vm\" and .name == \"$2\" and .state != \"running\""
  expect_event "the instance is replaced" 15 "$new_instance"
  expect_event "the VM's restart begins" 30 ".kind == \"vm\" and .name == \"$2\" and .node != \"node-$1\""
  expect_event "the new instance is ready" 60 "$new_instance and .state == \"ready\""
  expect_event "the VM runs" 90 ".kind == \"vm\" and .name == \"$2\" and $elsewhere and .state == \"running\""
  print_timeline
  expect_within 30 prints "^data of $2" in_vm "$2" 'cat /srv/mine'
  show 0 vms describe "$2"
  expect_text "$work/out" "$(vm_field "$2" .restored_from.backup_id)"
  show 0 cluster status
  expect_text "$work/all" "node-$1"
  expect_failed_requests_within 25
  expect_no_violation
}

step_node_killed() {
  local victim
  victim=$(host_of_vm db-1)
  echo "$victim" >"$home/victim"
  mark
  power_off "$victim"
  expect_failover "$victim" db-1
}
