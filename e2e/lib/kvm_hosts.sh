# shellcheck shell=bash disable=SC2154 # the journey sets $home
# Hosts with a working /dev/kvm on a machine that has none. QEMU emulates a CPU with SVM and nested paging, so the host's own kernel loads
# kvm_amd and runs guests. Each host boots the root of machines.sh, and takes over the IPv4 address of a host of hosts.sh.

# The root of machines.sh needs these to boot on its own kernel.
machine_packages+=(linux-image-amd64 udev kmod openssh-server)

# Emulating ERMS copies memory byte by byte, and LA57 adds a level to each page table walk.
kvm_host_cpu=max,erms=off,la57=off
kvm_host_kernel_arguments='console=ttyS0 quiet mitigations=off init_on_alloc=0 cryptomgr.notests no_timer_check tsc=reliable nowatchdog norandmaps'
# Each of these costs seconds under emulation, and vt needs none.
kvm_host_masked_units=(getty.target timers.target tayga.service e2scrub_reap.service ldconfig.service modprobe@.service systemd-hwdb-update.service
  systemd-journal-catalog-update.service systemd-udev-trigger.service)

# kvm_initrd ROOT: prints an initramfs that configures the network and mounts the disk. Debian's own takes a minute under emulation.
kvm_initrd() (
  mkdir -p "$work/initrd/root"
  cd "$work/initrd" || exit
  cp /bin/busybox .
  echo '#!/busybox sh' > init
  for module in $(chroot "$1" modprobe --set-version "$(ls "$1/lib/modules")" --show-depends --all virtio_blk virtio_net ext4 | cut -d' ' -f2); do
    xz -dc "$1$module" > "$(basename "$module" .xz)"
    echo "/busybox insmod /$(basename "$module" .xz)" >> init
  done
  cat >> init << 'INIT'
/busybox ip link set eth0 up
/busybox ip address add "$address" dev eth0
/busybox ip route add default via "$gateway"
/busybox mount -t devtmpfs dev /dev
/busybox mount -t ext4 /dev/vda /root
exec /busybox switch_root /root /sbin/init
INIT
  chmod +x init
  find . | cpio --quiet -o -H newc
)

# kvm_disk_create PACKAGE: the disk that all hosts start from. The package is installed here, because that takes minutes under emulation.
kvm_disk_create() {
  local dir=$home/kvm root n
  root=$(machine_root template)
  mkdir "$dir"
  machine_root_create template
  ssh-keygen -q -t ed25519 -N '' -f "$dir/key"
  install -D -m644 "$dir/key.pub" "$root/home/ops/.ssh/authorized_keys"
  echo "* $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" > "$dir/known_hosts"
  cp --remove-destination "/etc/netns/$(host 1)/resolv.conf" "$root/etc/resolv.conf"
  # Each host gets its name and address from the kernel's command line.
  rm -f "$root/etc/hostname"
  : > "$root/etc/machine-id"
  printf '127.0.0.1 localhost\n::1 localhost\n' > "$root/etc/hosts"
  for n in $(seq "$hosts_count"); do echo "192.0.2.$n kvm-$n"; done >> "$root/etc/hosts"
  echo kvm_amd > "$root/etc/modules-load.d/kvm.conf"
  # No generator has anything to do here, and each reload of systemd runs them all.
  rm "$root"/usr/lib/systemd/system-generators/*
  systemctl --quiet --root "$root" mask "${kvm_host_masked_units[@]}"
  cp "$1" "$root/tmp/vt.deb"
  # On one emulated CPU, the optimizing compiler takes more time from the agent and its guests than it saves.
  mkdir "$root/etc/systemd/system/vt-agent.service.d"
  printf '[Service]\nEnvironment="VT_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining"\n' \
    > "$root/etc/systemd/system/vt-agent.service.d/emulation.conf"
  # shellcheck disable=SC2016 # the inner shell expands it
  expect_exit 0 unshare --mount --pid --net --fork sh -ec 'mount -t proc proc "$1/proc"; exec chroot "$1" apt-get install -y /tmp/vt.deb' sh "$root"
  rm "$root/tmp/vt.deb"
  cp "$root"/boot/vmlinuz-* "$dir/vmlinuz"
  kvm_initrd "$root" > "$dir/initrd"
  mke2fs -q -t ext4 -d "$root" "$dir/disk.raw" 40G > /dev/null
  umount "$root"
}

# kvm_host_create N: the host kvm-N.
kvm_host_create() {
  local dir=$home/kvm/$1
  mkdir "$dir"
  qemu-img create -q -f qcow2 -F raw -b "$home/kvm/disk.raw" "$dir/disk.qcow2"
  on "$1" ip address flush dev eth0
  on "$1" ip link add br0 type bridge
  on "$1" ip tuntap add tap0 mode tap
  on "$1" ip link set eth0 master br0
  on "$1" ip link set tap0 master br0 up
  on "$1" ip link set br0 up
}

# kvm_host_boot N GATEWAY: returns immediately; kvm_host_is_up reports when the host accepts logins.
kvm_host_boot() {
  local dir=$home/kvm/$1
  ip netns exec "$(host "$1")" qemu-system-x86_64 -M q35 -accel tcg -cpu $kvm_host_cpu -m 3072 -nodefaults -no-user-config -display none \
    -kernel "$home/kvm/vmlinuz" -initrd "$home/kvm/initrd" -serial "file:$dir/console" \
    -append "$kvm_host_kernel_arguments systemd.hostname=kvm-$1 address=192.0.2.$1/24 gateway=$2" \
    -drive "file=$dir/disk.qcow2,if=virtio,cache=unsafe" \
    -netdev tap,id=uplink,ifname=tap0,script=no,downscript=no -device "virtio-net-pci,netdev=uplink,romfile=,mac=52:54:00:00:00:0$1" \
    >> "$dir/qemu.log" 2>&1 < /dev/null &
  echo $! > "$dir/pid"
  disown
}

# on_kvm_host N SHELL_COMMAND: as ops, by SSH from host 1.
on_kvm_host() {
  on 1 ssh -F none -i "$home/kvm/key" -o BatchMode=yes -o "UserKnownHostsFile=$home/kvm/known_hosts" -o ConnectTimeout=60 \
    -o ServerAliveInterval=60 -o ControlMaster=auto -o "ControlPath=$home/kvm/$1/ssh" -o ControlPersist=30m "ops@192.0.2.$1" "$2"
}

kvm_host_is_up() { on_kvm_host "$1" true 2> /dev/null < /dev/null; }
kvm_host_is_off() { [ ! -f "$home/kvm/$1/pid" ] || ! kill -0 "$(cat "$home/kvm/$1/pid")" 2> /dev/null; }

# Cuts the power.
kvm_host_poweroff() {
  kvm_host_is_off "$1" || kill "$(cat "$home/kvm/$1/pid")"
  expect_within 30 kvm_host_is_off "$1"
  rm -f "$home/kvm/$1/pid" "$home/kvm/$1/ssh"
}
