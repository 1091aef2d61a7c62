# shellcheck shell=bash disable=SC2154 # rented.sh sets the variables
# A standalone VM under KVM: what it sees of the CPU, its clock, and its live migration.

pause_seconds=40
max_clock_error_seconds=5

in_vm() { operator "vt vms console machine --no-tty -- sh -c '$1'"; }

step_vm() {
  samples/hello/build.sh 1
  cp -rT guest/build/samples/hello-1 "$(machine_root "$first")/home/ops/hello"
  chmod -R a+rX "$(machine_root "$first")/home/ops/hello"
  operator "vt image push hello $registry/hello:1"
  operator "vt vms create machine --image $registry/hello:1 --memory 128Mi --disk 512Mi --node kvm-2 --start --wait --wait-timeout 20m"
  expect_exit 0 on_kvm_host 2 'grep -w svm /proc/cpuinfo'
  in_vm 'busybox grep -m1 ^flags /proc/cpuinfo; cat /sys/devices/system/clocksource/*/available_clocksource'
  expect_text "$work/out" '^flags.* hypervisor'
  expect_text "$work/out" 'kvm-clock'
  expect_no_match -Ew 'svm|vmx' "$work/out"
}

# The guest reads its clock at some time during the command.
expect_correct_clock() {
  local before=$EPOCHSECONDS guest
  in_vm 'busybox date +%s'
  guest=$(cat "$work/out")
  say "   the true time was between $before and $EPOCHSECONDS"
  ((guest >= before - max_clock_error_seconds && guest <= EPOCHSECONDS + max_clock_error_seconds)) || fail "the guest's clock is wrong"
}

step_clock() {
  operator 'vt vms pause machine --yes --wait'
  sleep $pause_seconds
  operator 'vt vms resume machine --yes --wait'
  expect_correct_clock
}

step_migrate() {
  local boot_id
  in_vm 'cat /proc/sys/kernel/random/boot_id'
  boot_id=$(cat "$work/out")
  expect_text "$work/out" '^[0-9a-f-]{36}$'
  operator 'vt vms migrate machine --to kvm-3 --yes --wait --wait-timeout 20m'
  holds 'vms describe machine --events 0' ".item | .node_id == \"$(node_id kvm-3)\" and .status == \"running\"" || fail "the VM does not run on kvm-3"
  in_vm 'cat /proc/sys/kernel/random/boot_id'
  expect_text "$work/out" "^$boot_id\$"
  expect_correct_clock
  operator 'vt vms delete machine --force --yes'
}
