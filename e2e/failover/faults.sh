# Steps of e2e/failover.sh: the faults that need three servers and three nodes.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

# expect_return HOST: the node is used again without an operator.
expect_return() {
  expect_within 120 is_online "$1"
  expect_within 300 spread_over 3
  say "   the instances are on three nodes again after $(($(date +%s) - $(cut -d. -f1 "$home/mark"))) s"
  expect_within 60 all_protected
  expect_no_violation
}

step_node_returns() {
  mark
  power_on "$(cat "$home/victim")"
  expect_return "$(cat "$home/victim")"
  expect_failed_requests_within 0
}

step_node_cut_off() {
  local victim
  victim=$(host_of_vm db-2)
  mark
  cut_off "$victim"
  expect_event "the node has killed its HA VM" 25 '.kind == "process" and .name == "db-2" and .state == "absent"'
  # Its edge is unreachable too, and its instance is still running.
  expect_failover "$victim" db-2
  mark
  reconnect "$victim"
  expect_return "$victim"
  expect_failed_requests_within 0
}

# The node of db-1 is the only one that has not failed.
step_drain_and_leader_killed() {
  local drained leader boot
  drained=$(host_of_vm db-1) leader=$(leader_host)
  boot=$(in_vm db-1 'cat /proc/sys/kernel/random/boot_id')
  mark
  show 0 nodes drain "node-$drained" --no-wait --yes
  max_pause_tenths=2 expect_within 120 prints migrate vm_field db-1 .operation.kind
  power_off "$leader"
  say "   killed the leader, on host $leader, while db-1 was migrating"
  show 0 nodes drain "node-$drained" --wait --wait-timeout 5m --yes
  print_timeline
  [ "$(host_of_vm db-1)" != "$drained" ] || fail "db-1 is still on the drained node"
  expect_within 30 prints "$boot" in_vm db-1 'cat /proc/sys/kernel/random/boot_id'
  expect_within 60 spread_over 2
  show 0 placement explain vm/db-1
  expect_text "$work/out" "node-$(host_of_vm db-2).*apart"
  power_on "$leader"
  expect_exit 0 operator nodes activate "node-$drained" --yes
  expect_within 300 all_vote
  expect_return "$drained"
  expect_failed_requests_within 0
}

# The instances of a suspect node are shown as unknown, and are not replaced.
expect_no_failover() {
  never_happened '.kind == "process" or (.kind == "instance" and .state != "ready" and .state != "unknown") or (.kind == "node" and .state == "offline")' ||
    { print_timeline; fail "$1 caused a failover"; }
  expect_no_violation
  say "   no failover after $1"
  print_failed_requests
}
settled() { [ "$(since_mark 'map(select(.kind != "request")) | last.time // 0 | floor')" -lt $(($(date +%s) - $(cut -d. -f1 "$home/mark") - 10)) ]; }

step_false_alarms() {
  local victim paused n other
  victim=$(host_of_vm db-1)
  expect_within 120 settled
  mark
  signal_host STOP "$victim"
  sleep 5
  signal_host CONT "$victim"
  sleep 20
  expect_no_failover "a pause of 5 s"

  for n in "${servers[@]}" "${nodes[@]}"; do [ "$n" = "$victim" ] || lose "$victim" "$n" 20; done
  sleep 45
  heal
  expect_no_failover "45 s of 20 % packet loss"

  for n in "${servers[@]}"; do for other in "${nodes[@]}"; do cut_between "$n" "$other"; done; done
  sleep 45
  heal
  for n in "${nodes[@]}"; do expect_within 120 is_online "$n"; done
  sleep 15
  expect_no_failover "45 s without servers"

  paused=$(leader_host)
  signal_host STOP "$paused"
  sleep 70
  signal_host CONT "$paused"
  expect_within 120 all_vote
  VT_TOKEN=$(cat "$home/api-token") expect_exit 0 operator projects create after-the-pause --server "https://[fd99::$paused]:8440"
  expect_no_failover "a pause of the leader for 70 s"
  show 0 cluster members
}

# A subshell, so that a failed check does not end the journey.
check_timeline() (expect_clean_timeline)

# Tests the watcher: a process in the cgroup of db-1 on a second node must fail the check that the other steps rely on.
step_second_copy() {
  # shellcheck disable=SC2034 # timeline.sh reads it
  local timeline=$home/second-copy.jsonl spare group
  spare=$(printf '%s\n' "${nodes[@]}" | grep -vx -e "$(host_of_vm db-1)" -e "$(host_of_vm db-2)")
  group=/sys/fs/cgroup/pids
  [ -d $group ] || group=/sys/fs/cgroup
  group+=/vt-vms-vtw$tag$spare/$(vm_field db-1 .id)-copy
  stop_role TERM watcher
  mark
  start_watcher
  expect_no_violation

  mkdir -p "$group"
  start_background second-copy "$spare" sleep 120
  cat "$home/second-copy.pid" >"$group/cgroup.procs"
  expect_within 30 happened ".kind == \"violation\" and .name == \"db-1\" and .state == \"runs twice\" and (.node | contains(\"node-$spare\"))"
  expect_refusal 1 'violation.* found a match' check_timeline

  stop_role TERM watcher
  stop_role TERM second-copy
  expect_within 10 rmdir "$group"
}
