# Site hosts and a WordPress mirror on the hosts of hosts.sh. Sourced after hosts.sh; needs root and a directory $home.
#
#   sitehost_up N [bare|installed]  boots Debian with systemd on host N (see e2e/sites/build-root.sh); changes go to $home/sitehost-N
#   sitehost_authorize N KEY        lets a public key log in as "admin", who has sudo
#   sitehost_exec N COMMAND...      runs a command as root on the site host
#   sitehost_down N                 stops it; call this before hosts_down
#   mirror_up N                     serves $home/mirror on host N and sets $mirror_url (see e2e/sites/mirror.py); hosts_down stops it
#   mirror_version PREFIX oldest|newest   prints a version, for a prefix such as release/wordpress- or plugin/akismet.
#
# e2e/sites/workbench.sh uses these to run playbooks, steps and queries without a server.
# shellcheck shell=bash disable=SC2154 # $home is set by the caller

# The directories of a site host's cgroup. Without systemd on this machine, nspawn would put all site hosts in the caller's cgroup.
sitehost_cgroups() {
  local hierarchy
  for hierarchy in /sys/fs/cgroup{,/unified,/systemd,/cpu}; do
    [ ! -e "$hierarchy/cgroup.procs" ] || echo "$hierarchy/$(host "$1")"
  done
}

sitehost_up() {
  local n=$1 dir=$home/sitehost-$1 lower cgroups cgroup
  lower=$(e2e/sites/build-root.sh "${2:-installed}") || return
  mkdir -p "$dir"/{upper/etc,work,root}
  [ ! -f "/etc/netns/$(host "$n")/resolv.conf" ] || cp "/etc/netns/$(host "$n")/resolv.conf" "$dir/upper/etc/"
  [ -f "$dir/upper/etc/resolv.conf" ] || echo 'nameserver ::1' >"$dir/upper/etc/resolv.conf"
  mapfile -t cgroups < <(sitehost_cgroups "$n")
  mkdir -p "${cgroups[@]}"
  # The weight that scripts/stage.sh gives a stage, so that the stage in another lane cannot starve the site host.
  for cgroup in "${cgroups[@]}"; do
    [ ! -f "$cgroup/cpu.shares" ] || echo 4096 >"$cgroup/cpu.shares"
    [ ! -f "$cgroup/cpu.weight" ] || echo 400 >"$cgroup/cpu.weight"
  done
  # The overlay is mounted in a namespace of its own, and so disappears with the site host.
  # shellcheck disable=SC2016 # expanded by the inner shell
  setsid unshare --mount --propagation private sh -ec '
    dir=$1 lower=$2 name=$3
    shift 3
    for cgroup; do echo $$ >"$cgroup/cgroup.procs"; done
    echo $$ >"$dir/nspawn.pid"
    mount -t overlay overlay -o "lowerdir=$lower,upperdir=$dir/upper,workdir=$dir/work" "$dir/root"
    exec systemd-nspawn --quiet --directory="$dir/root" --machine="$name" --boot --register=no --keep-unit --console=pipe --resolv-conf=off \
      --timezone=off --link-journal=no --capability=CAP_NET_ADMIN --network-namespace-path="/run/netns/$name"
  ' sh "$dir" "$lower" "$(host "$n")" "${cgroups[@]}" </dev/null >"$dir/console.log" 2>&1 &
  disown
  await 180 sitehost_exec "$n" systemctl --quiet is-active ssh multi-user.target 2>/dev/null || die "site host $n did not boot; see $dir/console.log"
}

sitehost_init_pid() {
  local nspawn
  nspawn=$(cat "$home/sitehost-$1/nspawn.pid" 2>/dev/null) && pgrep --parent "$nspawn" --exact systemd
}

sitehost_exec() {
  local init
  init=$(sitehost_init_pid "$1") || return
  nsenter --target "$init" --all env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin HOME=/root LC_ALL=C.UTF-8 "${@:2}"
}

sitehost_authorize() {
  sitehost_exec "$1" runuser -u admin -- sh -c 'mkdir -p -m 700 ~/.ssh && cat >>~/.ssh/authorized_keys' <<<"$2"
}

sitehost_down() {
  local init cgroup
  # Killing init ends every process of its PID namespace.
  if init=$(sitehost_init_pid "$1"); then kill -9 "$init"; fi
  for cgroup in $(sitehost_cgroups "$1"); do
    [ ! -d "$cgroup" ] || await 30 find "$cgroup" -depth -type d -delete 2>/dev/null || say "cannot remove $cgroup"
  done
  rm -f "$home/sitehost-$1/nspawn.pid"
}

mirror_up() {
  local files
  files=$(e2e/sites/build-mirror.sh) || return
  [ -d "$home/mirror" ] || cp -rs "$files" "$home/mirror"
  mirror_url="http://[fd99::$1]:8090"
  setsid ip netns exec "$(host "$1")" /usr/bin/python3 e2e/sites/mirror.py "$home/mirror" 8090 </dev/null >>"$home/mirror.log" 2>&1 &
  disown
  await 60 on "$1" curl -sfg --max-time 5 -o /dev/null "$mirror_url/core/version-check/1.7/" || die "the mirror did not start; see $home/mirror.log"
}

mirror_version() {
  local file
  for file in "$home/mirror/$1"[0-9]*.zip; do basename "${file#"$home/mirror/$1"}" .zip; done | sort -V |
    if [ "$2" = oldest ]; then sed -n 1p; else tail -1; fi
}
