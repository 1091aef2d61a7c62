#!/usr/bin/env bash
# VMs that boot by firmware, in production mode on a server and two nodes: an installation from an ISO through the graphical console in
# Chromium, and a Debian guest with user data and the QEMU guest agent. Needs root and a built program (./dev build).
# e2e/vm-iso.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab vms
nodes=(2 3)
secret=only-the-guest-knows

all_steps() { printf '%s\n' up iso install eject user_data freeze; }

is() { vm_field "$@" >/dev/null; }
# printed VM TEXT: the number of lines of its serial console with this text.
printed() {
  api "/v1/vms/$(id_of /v1/vms "$1")/logs?tail_lines=200" |
    jq -e --arg text "$2" '[.items[] | select(.line) | if .encoding then .line | @base64d else .line end | select(contains($text))] | length'
}
has_printed() { [ "$(printed "$1" "$2")" -ge "${3:-1}" ]; }
guest() {
  on 2 ssh -6 -i "$home/key" -o BatchMode=yes -o ConnectTimeout=20 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR \
    "debian@$(vm_field debian .overlay_ipv6)" "$@" </dev/null || { sleep 5 && false; }
}
# Takes a snapshot of the Debian VM and prints its consistency.
snapshot() {
  expect_exit 0 operator vms snapshots create debian --wait --wait-timeout 5m
  operator vms snapshots list debian --json | jq -er '.items | max_by(.id) | .consistency'
}

step_up() { join_machines; }

step_iso() {
  samples/installer/build.sh
  printf '#cloud-config\nhostname: fresh\n' >"$home/fresh.yaml"
  show 0 vms create fresh --iso guest/build/samples/installer.iso --user-data "$home/fresh.yaml" --memory 128Mi --disk 256Mi --node node-2 --start --wait
  expect_within 120 has_printed fresh ISOLINUX
  expect_within 60 is fresh '.guest_agent == "not_running"'
  # The other node needs the ISO and the user data too.
  show 0 vms migrate fresh --to node-3 --wait
  compgen -G "$home/agent-3/scratch/*-iso.img" >/dev/null || fail "the target node does not have the ISO"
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
  has_no_files "$home/agent-3/scratch" -name '*-iso.img' || fail "the node still has the ejected ISO"
  # The guest ignores the power button.
  show 0 vms stop fresh --grace 1s --wait --yes
  show 0 vms start fresh --wait --yes
  expect_within 120 has_printed fresh 'Booted from the disk' $((before + 1))
  expect_exit 0 operator vms logs fresh
  expect_text "$work/out" 'Booted from the disk'
  show 0 vms delete fresh --force --yes
}

step_user_data() {
  samples/disk/build.sh >&2
  skopeo_push "$(cat "$home/api-token")" oci:guest/build/samples/disk:debian dev/debian:12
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
  # The search finds the user data in the node's tmpfs, and in nothing that vt writes to disk.
  expect_exit 0 grep -rlF "$secret" "$run/2/secrets"
  expect_no_match -rlF "$secret" "$home/server" "$home"/*.log "$home"/agent-2/{plan.json,objects,scratch,logs}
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
