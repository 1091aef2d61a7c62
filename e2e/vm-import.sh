#!/usr/bin/env bash
# Imports and exports of VM disks in production mode, on two hosts: the server, and a node with QEMU.
# Needs root, a mirror of Debian and a built program (./dev build).
# e2e/vm-import.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab vms
nodes=(2)
disks=$home/files

all_steps() { printf '%s\n' up formats refusals url console debian plain_qemu; }

sha256() { sha256sum "$1" | cut -d' ' -f1; }
field() { operator vms describe "$1" --json | jq -er ".item | $2"; }
blobs() { find "$home/server" -path '*/registry/*' -type f | sort; }
no_drafts() { has_no_files "$home/agent-2" -path '*/partial/*' -name 'exec_*'; }

# small.raw boots by BIOS, and then halts. Its second half is random.
step_up() {
  join_machines
  mkdir "$disks"
  truncate -s 32M "$disks/small.raw"
  printf 'start=2048, type=83, bootable\n' | sfdisk --quiet "$disks/small.raw"
  printf '\xfa\xf4' | dd of="$disks/small.raw" conv=notrunc status=none
  dd if=/dev/urandom of="$disks/small.raw" bs=1M seek=16 count=16 conv=notrunc status=none
  qemu-img convert -O vmdk -o subformat=streamOptimized "$disks/small.raw" "$disks/small.vmdk"
  qemu-img convert -O vhdx "$disks/small.raw" "$disks/small.vhdx"
  cat >"$disks/small.ovf" <<'OVF'
<?xml version="1.0"?>
<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
          xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
  <References><File ovf:id="file1" ovf:href="small.vmdk"/></References>
  <DiskSection><Disk ovf:diskId="disk1" ovf:fileRef="file1"/></DiskSection>
  <VirtualSystem ovf:id="small"><VirtualHardwareSection>
    <Item><rasd:ResourceType>3</rasd:ResourceType><rasd:VirtualQuantity>2</rasd:VirtualQuantity></Item>
    <Item><rasd:AllocationUnits>byte * 2^20</rasd:AllocationUnits><rasd:ResourceType>4</rasd:ResourceType><rasd:VirtualQuantity>192</rasd:VirtualQuantity></Item>
  </VirtualHardwareSection></VirtualSystem>
</Envelope>
OVF
  (cd "$disks" && sha256sum --tag small.ovf small.vmdk >small.mf && tar -cf small.ova small.ovf small.mf small.vmdk)
}

# What goes in as an OVA comes out unchanged, from a running VM and from a stopped one.
step_formats() {
  show 0 vms create small --import "$disks/small.ova" --sha256 "$(sha256 "$disks/small.ova")" --cpu 0.5 --start --wait --wait-timeout 5m
  expect_equal "$(field small '"\(.image.firmware) \(.resources.cpu_millis) \(.resources.memory_bytes)"')" "bios 500 $((192 << 20))" "the settings"
  show 0 vms export small --file "$disks/running.qcow2"
  expect_text "$work/out" "SHA-256 $(sha256 "$disks/running.qcow2")"
  qemu-img compare -q "$disks/small.raw" "$disks/running.qcow2"
  expect_equal "$(operator vms snapshots list small --json | jq '.items | length')" 0 "the number of snapshots"
  expect_exit 0 operator vms stop small --grace 1s --yes --wait
  show 0 vms export small --file "$disks/stopped.qcow2" --compress
  qemu-img compare -q "$disks/small.raw" "$disks/stopped.qcow2"
  expect_within 10 no_drafts
  expect_exit 0 operator audit query --cluster --json
  expect_text "$work/out" disk_imports.create
  expect_text "$work/out" disk_exports.download
}

refused() { # CAUSE SOURCE [FLAG...]
  show 1 vms create refused --import "${@:2}"
  expect_text "$work/all" "$1"
}

step_refusals() {
  local before
  before=$(blobs)
  head -c 8M "$disks/small.vmdk" >"$disks/truncated.vmdk"
  refused 'damaged or truncated' "$disks/truncated.vmdk"
  refused 'SHA-256 is' "$disks/small.vhdx" --sha256 "$(sha256 "$disks/small.raw")"
  qemu-img create -q -f qcow2 -b "$disks/small.raw" -F raw "$disks/overlay.qcow2"
  refused 'has a backing file' "$disks/overlay.qcow2"
  gzip -1 -c "$disks/small.raw" >"$disks/small.raw.gz"
  refused 'gunzip' "$disks/small.raw.gz"
  genisoimage -quiet -o "$disks/data.iso" "$disks/small.ovf"
  refused 'ISO image, not a disk' "$disks/data.iso"
  cp "$disks/small.ova" "$disks/changed.ova"
  printf 'changed' | dd of="$disks/changed.ova" bs=1M seek=8 conv=notrunc status=none
  refused 'small.vmdk does not match' "$disks/changed.ova"
  expect_within 10 no_drafts
  expect_equal "$(blobs)" "$before" "the files of the registry"
  expect_exit 4 operator vms describe refused
}

# The web server is on the lab's private network.
step_url() {
  local url='http://[fd99::2]:8080'
  start_background web 2 python3 -m http.server --bind fd99::2 --directory "$disks" 8080
  expect_within 30 on 1 curl -sfgI "$url/small.vhdx" -o /dev/null
  refused 'private address' "$url/small.vhdx?signature=s3cret"
  expect_no_text "$home/web.log" '"GET'
  expect_exit 0 operator registries allow '[fd99::2]:8080'
  refused 'status 404' "$url/missing.vhdx?signature=s3cret"
  show 0 vms create fetched --import "$url/small.vhdx?signature=s3cret" --sha256 "$(sha256 "$disks/small.vhdx")"
  operator api GET /v1/disk-imports >"$work/imports"
  expect_text "$home/web.log" '"GET /small\.vhdx\?signature=s3cret'
  expect_no_match s3cret "$home/server.log" "$work/imports"
  stop_role TERM web
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey vm-import.ts e2e/vm-import.sh
  qemu-img compare -q "$disks/small.raw" "$disks/browser.qcow2"
}

guest() { # ADDRESS PORT COMMAND: from the server's host
  on 1 ssh -i "$home/key" -p "$2" -o BatchMode=yes -o ConnectTimeout=20 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR \
    "debian@$1" "$3" </dev/null
}
guest_prints() { guest "${@:2}" 2>/dev/null | grep -q "$1" || { sleep 5 && false; }; }
leased() { grep -qi "$1" "$home/leases" || { sleep 2 && false; }; }

# Host 1 is the DHCP server of the LAN.
step_debian() {
  samples/disk/build.sh >&2
  local blob mac address
  blob=$(find guest/build/samples/disk/blobs -type f -size +10M)
  tar -xf "$blob" -C "$disks" --strip-components=1 disk/debian.qcow2
  qemu-img convert -O vmdk "$disks/debian.qcow2" "$disks/debian.vmdk"
  ssh-keygen -q -t ed25519 -N '' -f "$home/key"
  printf '#cloud-config\nwrite_files:\n  - {path: /srv/note, content: from user data}\n' >"$disks/user-data"
  start_background dhcp 1 dnsmasq --no-daemon --conf-file=/dev/null --port=0 --interface=eth0 --dhcp-range=192.0.2.100,192.0.2.199 \
    --dhcp-leasefile="$home/leases"

  show 0 vms create debian --import "$disks/debian.vmdk" --sha256 "$(sha256 "$disks/debian.vmdk")" --memory 1Gi --disk 4Gi \
    --ssh-key "$home/key.pub" --user-data "$disks/user-data"
  expect_equal "$(field debian .image.firmware)" uefi "the firmware"
  show 0 vms networks create office --bridge eth0
  show 0 vms networks join office debian
  show 0 vms start debian --wait --wait-timeout 5m
  mac=$(operator vms networks describe office --json | jq -er '.item.vms[0].mac')
  expect_within 900 leased "$mac"
  address=$(grep -i "$mac" "$home/leases" | cut -d' ' -f3)
  expect_within 600 guest_prints 'from user data' "$address" 22 'cat /srv/note'
  say "   $mac has $address, and answers by SSH"
  guest "$address" 22 'echo written in vt >note && sync'
  show 0 vms stop debian --grace 5m --yes --wait --wait-timeout 6m
  show 0 vms export debian --file "$disks/exported.qcow2"
}

# Without vt's seed, cloud-init does nothing, so the guest keeps its settings: DHCP on the interface with the LAN's MAC address.
step_plain_qemu() {
  local mac
  mac=$(operator vms networks describe office --json | jq -er '.item.vms[0].mac')
  qemu-img check -q "$disks/exported.qcow2"
  start_background qemu 1 qemu-system-x86_64 -m 1024 -display none -serial stdio -bios /usr/share/ovmf/OVMF.fd \
    -drive "file=$disks/exported.qcow2,if=virtio" -nic "user,model=virtio,restrict=on,mac=$mac,hostfwd=tcp:127.0.0.1:2222-:22" </dev/null
  expect_within 900 guest_prints 'written in vt' 127.0.0.1 2222 'cat note'
  stop_role TERM qemu
}

run_steps vm-import "$@"
