#!/usr/bin/env bash
# One server and two nodes as hosts of their own, IPv6 only: snapshots and clones of a VM that a person owns, and its moves between the nodes.
# Real VMs. Needs root and a built program (./dev build).
# e2e/vms.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab network
nodes=(2 3)

all_steps() { printf '%s\n' up create disks migrate live killed kernel; }

vm() { vm_field machine ".$1"; }
# The operation that the last command began.
operation() { sed -nE 's/^ +operation +(op_[0-9a-z]+)$/\1/p' "$work/out"; }
# operated COMMAND...: begins an operation and waits for its end.
operated() {
  expect_exit 0 operator "$@"
  expect_exit 0 operator wait operation "$(operation)" --wait-timeout 3m
}
serves_from() { prints 'hello from vt' on "$1" curl -sf -g --max-time 2 "http://[$(vm overlay_ipv6)]:8080/"; }

step_up() { join_machines; }

step_create() {
  samples/hello/build.sh 1 >&2
  operator image push guest/build/samples/hello-1 "$registry/dev/hello:1" >/dev/null
  expect_exit 0 operator vms create machine --image "$registry/dev/hello:1" --memory 128Mi --disk 512Mi --start
  expect_exit 0 operator wait vm machine --wait-timeout 5m
  expect_exit 0 operator vms console machine --no-tty -- sh -c 'echo kept > /srv/mine'
}

# L1, L4: a snapshot of what runs, its clone, and the way back.
step_disks() {
  local snapshot
  operated vms snapshot machine --note kept
  snapshot=$(operator vms snapshots machine --json | jq -er '.items[0].id')
  expect_exit 0 operator vms console machine --no-tty -- sh -c 'echo later > /srv/mine'
  operated vms clone machine twin --start
  expect_exit 0 operator wait vm twin --wait-timeout 3m
  expect_exit 0 operator vms console twin --no-tty -- cat /srv/mine
  expect_text "$work/out" '^later$'
  expect_exit 0 operator vms delete twin --force --yes
  expect_exit 0 operator vms stop machine --yes
  expect_exit 0 operator wait vm machine --for stopped --wait-timeout 1m
  operated vms revert machine --yes
  expect_exit 0 operator vms start machine --yes
  expect_exit 0 operator wait vm machine --wait-timeout 3m
  expect_exit 0 operator vms console machine --no-tty -- cat /srv/mine
  expect_text "$work/out" '^kept$'
  expect_exit 0 operator vms delete-snapshot machine "$snapshot" --yes
}

# L3: stopped, with its disk and its address. The node that it leaves has nothing of it.
step_migrate() {
  local address from to
  address=$(vm overlay_ipv6)
  from=2 to=3
  [ "$(vm node_id)" = "$(node_id 2)" ] || from=3 to=2
  expect_exit 0 operator vms stop machine --yes
  expect_exit 0 operator wait vm machine --for stopped --wait-timeout 1m
  operated vms migrate machine --to "node-$to"
  [ "$(vm node_id)" = "$(node_id $to)" ] || fail "the VM is not on node-$to"
  expect_within 30 freed "$from"
  expect_exit 0 operator vms start machine --yes
  expect_exit 0 operator wait vm machine --wait-timeout 3m
  [ "$(vm overlay_ipv6)" = "$address" ] || fail "the VM has another address"
  expect_exit 0 operator vms console machine --no-tty -- cat /srv/mine
  expect_text "$work/out" '^kept$'
  expect_within 20 serves_from "$to"
}

# L3: while it runs. The guest does not notice but for the time that it stood still.
step_live() {
  local boot to=2
  [ "$(vm node_id)" = "$(node_id 3)" ] || to=3
  expect_exit 0 operator vms console machine --no-tty -- sh -c 'echo in memory > /tmp/mine && cat /proc/sys/kernel/random/boot_id'
  boot=$(cat "$work/out")
  operated vms migrate machine --to "node-$to"
  [ "$(vm node_id)" = "$(node_id $to)" ] || fail "the VM is not on node-$to"
  [ "$(vm status)" = running ] || fail "the VM does not run"
  expect_within 60 goes_on "$boot"
  grep -h 'moved vm resumed' "$home/agent-$to.log" | tail -n 1 | sed 's/^.*moved/   moved/' >&2
  # Neither do those who speak to it.
  expect_within 6 serves_from "$to"
  expect_within 30 freed $((5 - to))
}
goes_on() { # BOOT_ID
  operator vms console machine --no-tty -- cat /tmp/mine /proc/sys/kernel/random/boot_id /srv/mine >"$work/out" 2>/dev/null &&
    [ "$(cat "$work/out")" = "$(printf 'in memory\n%s\nkept' "$1")" ]
}
freed() { has_no_files "$home/agent-$1/volumes/devices" -name 'vm_*'; }

# H1, L3: an agent is killed (-9) while a VM moves, the one that sends or the one that takes, while the disk and memory are copied or when both have
# the whole. One VM goes on, with its memory and with every write that its guest knew to be on disk.
step_killed() {
  local moment victim
  for moment in copying sent; do
    for victim in source target; do killed "$victim" "$moment"; done
  done
}
killed() { # VICTIM MOMENT
  local id boot from=2 to moving victim writer at last writes=/srv/writes-$1-$2
  [ "$(vm node_id)" = "$(node_id 2)" ] || from=3
  to=$((5 - from))
  victim=$from
  [ "$1" = source ] || victim=$to
  id=$(vm id)
  expect_exit 0 operator vms console machine --no-tty -- cat /proc/sys/kernel/random/boot_id
  boot=$(cat "$work/out")
  # It ends by itself, should nobody be there to end it.
  operator vms console machine --no-tty -- busybox timeout 60 sh -c \
    'n=0; while n=$((n + 1)); echo $n >> "$0" && busybox sync && echo $n; do busybox usleep 20000; done' "$writes" \
    >"$home/written" 2>/dev/null </dev/null &
  writer=$!
  expect_within 30 grep -q '^5$' "$home/written"
  sent_before=$(sent_from "$from")
  expect_exit 0 operator vms migrate machine --to "node-$to"
  moving=$(operation)
  expect_within 120 "is_$2" "$from" "$id"
  stop_role KILL "agent-$victim"
  start_agent "$victim"
  expect_within 180 ended "$moving"
  at=2
  [ "$(vm node_id)" = "$(node_id 2)" ] || at=3
  expect_within 120 alone "$at" "$id"
  kill "$writer" 2>/dev/null || true
  wait "$writer" || true
  expect_within 60 goes_on "$boot"
  # If the agent took long to restart, its node is suspect until the next heartbeat, and the VM's status is unknown.
  expect_within 30 prints running vm status
  last=$(grep -E '^[0-9]+$' "$home/written" | tail -n 1)
  expect_exit 0 operator vms console machine --no-tty -- cat "$writes"
  [ "$(head -n "$last" "$work/out")" = "$(seq "$last")" ] || fail "$last writes were acknowledged, the disk has $(xargs <"$work/out")"
  say "   $1 killed, $2: goes on $([ "$at" = "$to" ] && echo there || echo 'where it was'), with all of $last writes"
}
# Its driver listens for what its VMM sends.
is_copying() { [ -n "$(find "$run/$1" -path "*/$2/memory")" ]; }
is_sent() { [ "$(sent_from "$1")" -gt "$sent_before" ]; }
sent_from() { grep -c 'DiskOperations vm sent' "$home/agent-$1.log" || true; }
ended() { api "/v1/operations/$1" | jq -e '.status != "running"' >/dev/null; }
alone() { [ "$(vmms "$1" "$2")" = 1 ] && [ "$(vmms $((5 - $1)) "$2")" = 0 ] && freed $((5 - $1)); }
vmms() { # NODE VM: how many processes of the VMM are there
  local pid
  for pid in $(vm_pids "$1"); do
    tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" || true
    echo
  done | grep -c "^qemu-system[^ ]* -name vt-$2 " || true
}

# RT15, RT18, as docs/guides/kernels.md has it: a signed bundle becomes the default, and one that does not boot is set back.
step_kernel() {
  local n
  openssl genpkey -algorithm ed25519 -out "$home/kernel.key"
  bundle vtk-good vt_bundle=good
  bundle vtk-bad rdinit=/none
  expect_within 30 all_say vtk-good '.state == "signature_rejected"'
  expect_exit 2 operator kernel set-default vtk-good
  for n in "${nodes[@]}"; do
    mkdir "$home/agent-$n/kernel-keys"
    openssl pkey -in "$home/kernel.key" -pubout -out "$home/agent-$n/kernel-keys/ours.pub"
  done
  expect_within 30 all_say vtk-bad '.state == "ready"'
  expect_exit 0 operator kernel set-default vtk-good
  expect_within 30 all_say vtk-good .in_use
  step_live # what runs keeps its kernel, also on another node
  expect_exit 0 operator vms console machine --no-tty -- cat /proc/cmdline
  expect_text "$work/out" 'panic='
  expect_no_text "$work/out" vt_bundle=good
  start_again
  expect_within 120 is_good

  expect_exit 0 operator config set kernel.rollback_boots=2
  expect_exit 0 operator kernel set-default vtk-bad
  expect_within 30 all_say vtk-bad .in_use
  start_again
  expect_within 240 prints 'boots of vtk-bad failed' operator config versions --json
  expect_within 240 is_good
  operator kernel list >&2
  operator config versions >&2
}
bundle() { # NAME PARAMETER: the first one with one more parameter of the kernel, signed
  local to=$home/kernels/$1
  cp -r "$bundle_link" "$to"
  jq --arg name "$1" --arg more " $2" '.name = $name | .command_line.common += $more' "$bundle_link/bundle.json" >"$to/bundle.json"
  openssl pkeyutl -sign -rawin -inkey "$home/kernel.key" -in "$to/bundle.json" -out "$to/bundle.sig"
}
all_say() { [ "$(operator kernel list --json | jq "[.items[] | select(.name == \"$1\" and $2)] | length")" = ${#nodes[@]} ]; }
is_good() { prints vt_bundle=good operator vms console machine --no-tty -- cat /proc/cmdline; }
start_again() {
  expect_exit 0 operator vms stop machine --yes
  expect_exit 0 operator wait vm machine --for stopped --wait-timeout 1m
  expect_exit 0 operator vms start machine --yes
}

run_steps vms "$@"
