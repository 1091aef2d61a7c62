# A step of e2e/failover.sh: a pool, a data disk, and the backup and restore of its VM. It deletes what it creates.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

disk_field() { api /v1/disks | jq -er ".items[] | select(.name == \"data\") | $1"; }
has_no() { api "$1" | jq -e --arg name "$2" '.items | all(.name != $name)' >/dev/null; }
no_disk_files() {
  local found
  found=$(find "$home/pool" "$home"/agent-* -name 'disk_*' -print -quit) && [ -z "$found" ]
}

# The sample's user cannot open a block device, so this VM has an image that runs as root.
push_root_image() {
  local root=$work/root-image tool
  mkdir -p "$root"/{bin,etc,data}
  cp /bin/busybox "$root/bin"
  for tool in sh cat dd sleep sync mke2fs mount blockdev sha256sum; do ln -s busybox "$root/bin/$tool"; done
  echo 'root:x:0:0:root:/:/bin/sh' >"$root/etc/passwd"
  echo 'root:x:0:' >"$root/etc/group"
  "$vt_program" image layout "$root" "$work/root-layout" --env PATH=/bin --user root --cmd /bin/sh >/dev/null
  expect_exit 0 operator image push "$work/root-layout" "$1"
}

# in_files COMMAND: runs a command in the VM "files" and expects success. $work/out has the output.
in_files() {
  expect_within 60 in_vm files true
  expect_exit 0 in_vm files "$1"
}

step_disks() {
  local first=node-${nodes[0]} second=node-${nodes[1]} mount='mount -t ext4 /dev/vdc /data' checksum
  push_root_image "$registry/dev/busybox:1"
  show 0 pools create fast --node "$first" --path "$home/pool" --allow-root-filesystem --wait --wait-timeout 2m
  show 0 disks create data --size 64Mi --pool fast
  show 0 vms create files --image "$registry/dev/busybox:1" --memory 128Mi --cpu 0.25 --disk 256Mi -- /bin/sleep 86400
  show 0 disks attach data --vm files
  expect_text "$work/out" /dev/vdc
  expect_exit 0 operator vms start files --wait --wait-timeout 5m
  [ -f "$home/pool/devices/$(disk_field .id).raw" ] || fail "the disk is not in its pool"
  in_files "mke2fs /dev/vdc && $mount && dd if=/dev/urandom of=/data/random bs=1M count=32 && sync && sha256sum /data/random"
  checksum=$(grep -Eo '^[0-9a-f]{64}' "$work/out")

  expect_exit 0 operator vms stop files --wait --wait-timeout 2m
  show 0 disks grow data --size 128Mi
  expect_exit 0 operator vms start files --wait --wait-timeout 5m
  in_files "$mount && blockdev --getsize64 /dev/vdc"
  expect_text "$work/out" "^$((128 << 20))\$"

  expect_exit 0 operator vms backup files --wait --wait-timeout 5m
  in_files 'echo backed-up >/data/note && sync'
  expect_exit 0 operator vms backup files --wait --wait-timeout 5m
  show 0 vms backups files
  api '/v1/vm-backups?vm_name=files' | jq -e '.items | map(.stored_bytes) | .[0] > 32e6 and .[1] < .[0] / 2' >/dev/null ||
    fail "the second backup is not incremental"
  api '/v1/vm-backups?vm_name=files' | jq -e '.items | all(.pause_ms > 0)' >/dev/null || fail "a backup does not report its pause"

  in_files 'echo too-late >/data/note && sync'
  expect_exit 0 operator vms stop files --wait --wait-timeout 2m
  show 0 vms restore files --node "$second" --start --yes --wait --wait-timeout 5m
  expect_exit 0 operator wait vm files --wait-timeout 5m
  [ "node-$(host_of_vm files) node-$(host_of_node "$(disk_field .node_id)")" = "$second $second" ] || fail "the VM and its disk are not on $second"
  in_files "$mount && cat /data/note && sha256sum /data/random"
  expect_text "$work/out" '^backed-up$'
  expect_text "$work/out" "^$checksum"
  show 0 disks list

  expect_exit 0 operator vms stop files --wait --wait-timeout 2m
  show 0 disks detach data
  expect_exit 0 operator vms delete files --yes
  show 0 disks delete data --yes
  expect_within 60 no_disk_files
  # The pool is in use until its node has reported the deletion of the disk's old copy.
  expect_within 60 prints '^OK' operator pools delete fast --yes
  expect_within 60 has_no /v1/vms files
  expect_no_violation
}
