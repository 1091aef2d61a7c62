#!/usr/bin/env bash
# VMs that boot by firmware, in production mode on a server and two nodes: an installation from an ISO through the graphical console in
# Chromium, and a Debian guest with user data and the QEMU guest agent. Needs root and a built program (./dev build).
# e2e/vm-iso.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/browser.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-iso}
hosts_count=3
nodes=(2 3)
edges=()
nodes_begin vm-iso
secret=only-the-guest-knows

all_steps() { printf '%s\n' up iso install eject user_data freeze; }

# of VM FILTER: applies a jq filter to the VM.
of() { operator vms describe "$1" --json | jq -er ".item | $2"; }
is() { of "$@" >/dev/null || { sleep 2 && false; }; }
printed() { operator vms logs "$1" | grep -c "$2" || true; }
has_printed() { [ "$(printed "$1" "$2")" -ge "${3:-1}" ] || { sleep 2 && false; }; }
guest() {
  on 2 ssh -6 -i "$home/key" -o BatchMode=yes -o ConnectTimeout=20 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR \
    "debian@$(of debian .overlay_ipv6)" "$@" </dev/null || { sleep 5 && false; }
}
# Takes a snapshot of the Debian VM and prints its consistency.
snapshot() {
  expect_exit 0 operator vms snapshots create debian --wait --wait-timeout 5m
  operator vms snapshots list debian --json | jq -er '.items | max_by(.id) | .consistency'
}

step_up() {
  local n
  # As on a systemd host. A tmpfs that the agent mounts itself would end with its mount namespace.
  for n in "${nodes[@]}"; do mount --mkdir -t tmpfs -o mode=0700 tmpfs "$run/$n/secrets"; done
  cluster_up
}

step_iso() {
  samples/installer/build.sh
  printf '#cloud-config\nhostname: fresh\n' >"$home/fresh.yaml"
  show 0 vms create fresh --iso guest/build/samples/installer.iso --user-data "$home/fresh.yaml" --memory 128Mi --disk 256Mi --node node-2 --start --wait
  expect_within 120 has_printed fresh ISOLINUX
  expect_within 60 is fresh '.guest_agent == "not_running"'
  # The other node needs the ISO and the user data too.
  show 0 vms migrate fresh --to node-3 --wait
}

step_install() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) VT_E2E_DISPLAY=$(operator vms console fresh --graphical) \
    run_journey vm-iso.ts e2e/vm-iso.sh
  show 0 audit query --cluster --action exec.grant
  expect_text "$work/out" 'exec.grant'
}
# The browser's journey calls these.
step_installed() { expect_within 60 has_printed fresh 'Installed. Press Ctrl-Alt-Del'; }
step_rebooted() { expect_within 60 has_printed fresh 'Booted from the disk'; }
step_pointed() { expect_within 60 has_printed fresh 'The pointer moved'; }

# The journey has ejected the ISO from the running VM.
step_eject() {
  local before
  before=$(printed fresh 'Booted from the disk')
  is fresh '.iso == null and .status == "running"'
  ! compgen -G "$home/agent-3/scratch/*-iso.img" >/dev/null || fail "the node still has the ejected ISO"
  # The guest ignores the power button.
  show 0 vms stop fresh --grace 1s --wait --yes
  show 0 vms start fresh --wait --yes
  expect_within 120 has_printed fresh 'Booted from the disk' $((before + 1))
  show 0 vms delete fresh --force --yes
}

step_user_data() {
  samples/disk/build.sh >&2
  skopeo_push "$(operator auth tokens create skopeo --format ids)" oci:guest/build/samples/disk:debian dev/debian:12
  ssh-keygen -q -t ed25519 -N '' -f "$home/key"
  local create=(vms create debian --image "$registry/dev/debian:12" --firmware uefi --ssh-key "$home/key.pub" --memory 1Gi --disk 4Gi --node node-2)
  printf 'password: %s\n' "$secret" >"$home/headless.yaml"
  show 2 "${create[@]}" --user-data "$home/headless.yaml"
  expect_text "$work/err" '#cloud-config'
  # As Notepad saves it.
  printf '\xef\xbb\xbf#!/bin/sh\r\necho %s > /etc/from-user-data\r\n' "$secret" >"$home/script"
  show 0 "${create[@]}" --user-data "$home/script" --start --wait --wait-timeout 10m
  expect_within 900 is debian '.guest_agent == "responding"'
  expect_within 600 guest grep -qx "$secret" /etc/from-user-data
  show 0 vms describe debian
  ! grep -rlF "$secret" "$home/server" "$home"/*.log "$home"/agent-2/{plan.json,objects,scratch,logs} || fail "user data is stored in plain text"
}

step_freeze() {
  expect_equal "$(snapshot)" application "the consistency with a guest agent"
  guest timeout 60 sudo touch /etc/thawed

  say "   the node's agent is killed while the guest is frozen"
  stop_role KILL agent-2
  python3 e2e/lib/freeze_guest.py "$(find "$run/2" -name qga)"
  start_agent 2
  expect_within 300 grep -q 'thawing a guest that was left frozen' "$home/agent-2.log"
  expect_within 120 guest timeout 60 sudo touch /etc/thawed

  say "   the guest agent hangs"
  guest sudo systemctl kill --signal STOP qemu-guest-agent
  expect_within 120 is debian '.guest_agent == "not_responding"'
  expect_equal "$(snapshot)" crash "the consistency with a hanging guest agent"
  guest sudo systemctl kill --signal CONT qemu-guest-agent
  expect_within 120 is debian '.guest_agent == "responding"'
}

run_steps vm-iso "$@"
