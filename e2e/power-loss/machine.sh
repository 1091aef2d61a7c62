# shellcheck shell=bash disable=SC2154 # power-loss.sh sets the variables
# A machine of machines.sh whose writable layer is on a disk image, so that its page cache can be discarded.

disk=$home/disk
machine=$home/machine-$first

mount_disk() {
  mkdir -p "$disk"
  # A periodic commit of the journal would hide a missing fsync, and so would the flush that ext4 adds to a rename.
  mount -o loop,commit=600,noauto_da_alloc "$disk.raw" "$disk"
}

disk_is_released() { [ -z "$(losetup --associated "$disk.raw")" ]; }

# Removing a mount point also detaches its copies in other mount namespaces.
unmount_disk() {
  local point
  for point in "$machine/root" "$disk"; do
    ! grep -qF " $point " /proc/self/mounts || umount --no-canonicalize "$point"
    [ ! -d "$point" ] || rmdir "$point"
  done
}

create_machine() {
  local units=$machine/root/etc/systemd/system
  mke2fs -q -t ext4 "$disk.raw" 40G > /dev/null
  mount_disk
  mkdir "$machine" "$disk"/{upper,work}
  ln -s "$disk"/{upper,work} "$machine/"
  machine_image > "$home/image"
  machine_create "$first" first
  mkdir "$units"/vt-{,agent}.service.d
  # No role runs long enough to gain from the optimizing compiler.
  printf '[Service]\nEnvironment="VT_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining"\n' > "$units/vt-.service.d/jit.conf"
  # A real machine has its loop devices before any service starts.
  printf '[Service]\nExecStartPre=sh -c "until [ -e /run/devices-ready ]; do sleep 1; done"\n' > "$units/vt-agent.service.d/devices.conf"
  echo synced > "$disk/control"
  sync --file-system "$disk"
}

is_on() { [ -f "$machine/pid" ]; }

power_on() {
  if ! mountpoint -q "$disk"; then
    mount_disk
    mkdir "$machine/root"
    mount -t overlay overlay -o "lowerdir=$(< "$home/image"),upperdir=$disk/upper,workdir=$disk/work" "$machine/root"
  fi
  on "$first" ip route replace default via "$gateway"
  on 1 ip neighbour flush all
  machine_boot "$first"
  complete_first_machine
  as_root_on "$first" touch /run/devices-ready
}

power_off() {
  python3 e2e/power-loss/cut.py "$disk.raw" "$disk" "$(pgrep -P "$(< "$machine/pid")" -x systemd)"
  expect_within 300 machine_is_off "$first"
  machine_poweroff "$first"
  unmount_disk
  expect_within 300 disk_is_released
  # Devices, routes and packet filters are lost too.
  ip -n "$hosts_prefix-sw" link del "p$first"
  ip netns del "$(host "$first")"
  host_up "$first"
}
