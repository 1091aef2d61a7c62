# shellcheck shell=bash
# Fresh Debian machines with systemd, as systemd-nspawn containers in the network namespaces of hosts.sh. Needs root and $home.

: "${home:?}" "${hosts_prefix:?}"
# The package has this machine's Java runtime, which may need this machine's version of glibc.
machine_suite=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
machine_packages=()
machine_boot_arguments=()
# Controllers of cgroup v1 in which a machine gets its own cgroup.
machine_controllers=()

# Selects Debian 13 machines that can run containers after machine_allow_containers. The journeys that use them share one image.
use_container_machines() {
  machine_suite=trixie
  machine_packages+=(keepalived)
  machine_controllers=(blkio cpu cpuacct devices freezer memory pids)
  # Container runtimes create a keyring. Debian 13's systemd needs the variable on a build machine with cgroup v1.
  machine_boot_arguments=(--system-call-filter=@keyring SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1)
}

build_machine_image() {
  local mirror
  mirror=$(debian_source "$machine_suite")
  unshare --mount --propagation private mmdebstrap --quiet --variant=minbase --include="$packages" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    "$machine_suite" "$1" "$mirror"
}

# Prints the directory of a Debian root without a JDK. The machines cannot reach a mirror, so it has the package's dependencies.
machine_image() {
  local packages
  packages=$(sed -n 's/^Depends: //p' distribution/packaging/debian/control | sed 's/ ([^)]*)//g; s/ //g')
  packages+=,systemd-sysv,dbus,sudo,curl,procps,bubblewrap,wireguard-go,tayga
  packages=$(printf '%s\n' "${packages//,/$'\n'}" "${machine_packages[@]}" | sort -u | paste -sd,)
  fixture "machine-$machine_suite" build_machine_image "$packages" "$(renewed_every 30)"
}

# machine_cgroups N: the machine's own cgroups. Two systemd instances in one cgroup would stop each other's services.
machine_cgroups() {
  local hierarchy
  for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/unified /sys/fs/cgroup/systemd "${machine_controllers[@]/#//sys/fs/cgroup/}"; do
    [ ! -e "$hierarchy/cgroup.procs" ] || echo "$hierarchy/$(host "$1")"
  done
}

# machine_root_create N: a copy-on-write root with the user ops, who may use sudo.
machine_root_create() {
  local dir=$home/machine-$1 image
  image=$(machine_image)
  mkdir -p "$dir"/{upper,work,root}
  mount -t overlay overlay -o "lowerdir=$image,upperdir=$dir/upper,workdir=$dir/work" "$dir/root"
  # The machines reach no mirror, and do not need the distribution's own database.
  rm -f "$dir"/root/etc/apt/apt.conf.d/*proxy* "$dir/root/etc/systemd/system/multi-user.target.wants/postgresql.service"
  : > "$dir/root/etc/apt/sources.list"
  chroot "$dir/root" useradd --create-home --shell /bin/bash ops
  echo 'ops ALL=(ALL) NOPASSWD: ALL' > "$dir/root/etc/sudoers.d/ops"
}

# machine_create N NAME
machine_create() {
  local dir=$home/machine-$1
  machine_root_create "$1"
  echo "$2" > "$dir/root/etc/hostname"
  printf '127.0.0.1 localhost %s\n::1 localhost\n' "$2" > "$dir/root/etc/hosts"
  cp --remove-destination "/etc/netns/$(host "$1")/resolv.conf" "$dir/root/etc/resolv.conf"
}

machine_root() { echo "$home/machine-$1/root"; }

# machine_allow_containers N: from its next boot on, the machine has what systemd-nspawn withholds: loop devices and writable cgroups.
machine_allow_containers() {
  local root
  root=$(machine_root "$1")
  cat > "$root/opt/allow-containers" <<'SCRIPT'
mknod /dev/loop-control c 10 237
for n in $(seq 0 255); do mknod -m600 /dev/loop$n b 7 $n; done
for hierarchy in $(findmnt -nl -t cgroup -o TARGET); do mount -o remount,bind,rw $hierarchy; done
SCRIPT
  printf '[Unit]\nBefore=vt-agent.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sh -e /opt/allow-containers\n' \
    > "$root/etc/systemd/system/allow-containers.service"
  ln -s ../allow-containers.service "$root/etc/systemd/system/multi-user.target.wants/"
}

machine_boot() {
  local dir=$home/machine-$1
  (
    for cgroup in $(machine_cgroups "$1"); do
      mkdir -p "$cgroup"
      echo $BASHPID > "$cgroup/cgroup.procs"
    done
    # The agent sets the sysctls of its network namespace.
    export SYSTEMD_NSPAWN_API_VFS_WRITABLE=network
    exec systemd-nspawn --quiet --directory "$dir/root" --machine "$(host "$1")" --boot --register=no --keep-unit --console=pipe \
      --capability=CAP_NET_ADMIN --resolv-conf=off --link-journal=no --network-namespace-path "/run/netns/$(host "$1")" \
      "${machine_boot_arguments[@]}"
  ) >> "$dir/console" 2>&1 < /dev/null &
  echo $! > "$dir/pid"
  disown
  expect_within 180 prints 'running|degraded|starting' as_root_on "$1" sh -c 'systemctl is-active --quiet dbus.socket && systemctl is-system-running; :'
  # As on a real machine, the sandbox of the console's CLI can set the limits of its own user namespace.
  as_root_on "$1" sh -c 'mount --bind /proc/sys/user /proc/sys/user && mount -o remount,bind,rw /proc/sys/user'
}

# as_root_on N COMMAND...: exits with 255 if the machine is off, which a check cannot mistake for the command's failure.
as_root_on() {
  local init
  [ -f "$home/machine-$1/pid" ] || return 255
  init=$(pgrep -P "$(cat "$home/machine-$1/pid")" -x systemd) || return 255
  (
    # nsenter joins the cgroup namespace, but not its cgroups.
    for controller in "${machine_controllers[@]}"; do
      [ ! -d "/sys/fs/cgroup/$controller/$(host "$1")" ] || echo $BASHPID > "/sys/fs/cgroup/$controller/$(host "$1")/cgroup.procs"
    done
    exec nsenter --target "$init" --all env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root "${@:2}"
  )
}

# as_user_on N SHELL_COMMAND: in a login shell of ops.
as_user_on() { as_root_on "$1" runuser --login ops --command "$2"; }

machine_is_off() { ! kill -0 "$(cat "$home/machine-$1/pid")" 2>/dev/null; }

machine_poweroff() {
  [ -f "$home/machine-$1/pid" ] || return 0
  as_root_on "$1" systemctl poweroff --no-block || true
  await 300 machine_is_off "$1" || { kill -KILL "$(pgrep -P "$(cat "$home/machine-$1/pid")")" && await 30 machine_is_off "$1"; } ||
    say "machine $1 did not power off"
  rm "$home/machine-$1/pid"
  local cgroup
  for cgroup in $(machine_cgroups "$1"); do find "$cgroup" -depth -type d -exec rmdir {} + || true; done
}

# The link goes first, so that no peer sees a connection close. The page cache survives.
machine_lose_power() {
  ip -n "$hosts_prefix-sw" link set "p$1" down
  kill -KILL "$(pgrep -P "$(cat "$home/machine-$1/pid")" -x systemd)"
}

# The network namespace is replaced too, because a real reboot loses all devices, routes and packet filters.
machine_reboot() {
  machine_poweroff "$1"
  ip -n "$hosts_prefix-sw" link del "p$1"
  ip netns del "$(host "$1")"
  host_up "$1"
  machine_boot "$1"
}

machine_delete() {
  machine_poweroff "$1"
  ! mountpoint -q "$(machine_root "$1")" || umount "$(machine_root "$1")"
}
