#!/usr/bin/env bash
# Makes the release that contains this script the current one, and moves running services to it. No VM is restarted.
#
# A JVM opens its jars and helper programs long after it has started. Services therefore run from a copy in releases/, which the
# package manager does not own, and which is deleted only when no process uses it.
set -euo pipefail
source_dir=$(dirname "$(dirname "$(readlink -f "$0")")")
root=/usr/lib/vt
kernels=/var/lib/vt/kernels

# copy_once FROM TO CP_OPTION: TO is complete or absent, also after a power loss.
# Modification times are kept, because the start-up caches depend on them.
copy_once() {
  [ ! -d "$2" ] || return 0
  rm -rf "$2.new"
  cp -a "$3" "$1" "$2.new" 2>/dev/null || { rm -rf "$2.new" && cp -a --no-preserve=ownership "$1" "$2.new"; }
  sync --file-system "$2.new"
  mv "$2.new" "$2"
}

# point LINK TARGET
point() { ln -sfn "$2" "$1.new" && mv -T "$1.new" "$1" && sync "${1%/*}"; }

# Debian's wrapper respects the administrator's policy-rc.d.
control() { if command -v deb-systemd-invoke >/dev/null; then deb-systemd-invoke "$@"; else systemctl "$@"; fi; }

# switch UNIT VERB
switch() {
  if systemctl is-active --quiet "$1"; then
    echo "vt: switching $1 to $release"
    control "$2" "$1" || echo "vt: 'systemctl $2 $1' failed; see 'journalctl -u $1', and repeat that command" >&2
  elif [ $reinstalled = yes ] && systemctl is-enabled --quiet "$1"; then
    control start "$1" || echo "vt: $1 did not start; see: journalctl -u $1" >&2
  fi
}

# Agents and edges may not be newer than their server, and would compete with its start for the CPU.
await_server() {
  local pid waited began=$SECONDS reported=0
  while pid=$(systemctl show --value --property MainPID vt-server.service) && [ "$pid" != 0 ]; do
    [[ $(ss -Hltnp) != *"pid=$pid,"* ]] || return 0
    waited=$((SECONDS - began))
    if [ $waited -ge 300 ]; then
      echo "vt: vt-server is not listening after $waited s, continuing; see: journalctl -u vt-server" >&2
      return 0
    elif [ $((waited - reported)) -ge 20 ]; then
      reported=$waited
      echo "vt: waiting for vt-server to start ($waited s)"
    fi
    sleep 1
  done
}

delete_unused_releases() {
  local directory running
  running=$(readlink /proc/[0-9]*/exe 2>/dev/null || true)
  for directory in "$root"/releases/*; do
    [ "$directory" = "$root/releases/$release" ] || [[ $running == *"$directory/"* ]] || rm -rf "$directory"
  done
}

release=$(cat "$source_dir/release")
bundle=$(basename "$source_dir"/kernels/*)
reinstalled=yes
[ ! -e $root/current ] || reinstalled=no

systemd-sysusers vt.conf
systemd-tmpfiles --create vt.conf
mkdir -p $root/releases
# Hard links cost no space, but only dpkg's files are safe to share: they belong to root, and are replaced instead of rewritten.
sharing=--no-preserve=ownership
[ "$source_dir" != $root/package ] || sharing=--link
copy_once "$source_dir" "$root/releases/$release" $sharing
# Earlier bundles stay, because running VMs and their snapshots refer to them.
copy_once "$source_dir/kernels/$bundle" "$kernels/$bundle" --no-preserve=ownership
point $kernels/current "$bundle"
point $root/current "releases/$release"

if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  switch vt-server.service restart
  await_server
  switch vt-edge.service reload
  switch vt-agent.service restart
fi
delete_unused_releases
[ -e /etc/vt/agent.toml ] || [ -e /etc/vt/server.toml ] || echo "vt is installed. Next: sudo vt setup"
