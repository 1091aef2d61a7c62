#!/usr/bin/env bash
# build-root.sh bare|installed: builds the root file system of a test site host once, and prints its directory. Needs root.
#   bare       Debian 12 with systemd, sshd, Python and sudo. Its only apt source is a local repository of the packages that provisioning installs.
#   installed  the same with those packages installed, but not configured.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
variant=${1:?usage: build-root.sh bare|installed}

mapfile -t packages < <(sed -n 's/^  - //p' sites/ansible/roles/packages/vars/main.yml)
on_demand=(python3-certbot-dns-rfc2136)
# Increment the revision when a change to this script changes the root.
revision=1
cache=$(readlink -f guest/build)/sitehost/root-$(echo "$revision ${packages[*]} ${on_demand[*]}" | sha256sum | cut -c1-12)

build_bare() {
  local root=$cache/bare.partial apt_source
  apt_source=$(debian_source bookworm)
  rm -rf "$root"
  say "building the site host's root file system"
  # In a mount namespace, so that an interrupted build leaves nothing of this machine mounted below a directory that is deleted later.
  # shellcheck disable=SC2016 # mmdebstrap passes the root as $1
  unshare --mount --propagation private mmdebstrap --quiet --variant=apt --include=systemd,systemd-sysv,dbus,openssh-server,python3,sudo,procps \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' \
    --customize-hook='mkdir -p "$1/srv/apt/partial"' \
    --customize-hook='APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install -qq --download-only --no-install-recommends \
      -o Dir::Cache::Archives="$1/srv/apt" '"${packages[*]} ${on_demand[*]}" \
    bookworm "$root" "$apt_source" >&2
  # apt encodes the colon of an epoch in file names, and would decode it again when it reads the repository.
  for file in "$root"/srv/apt/*%*; do mv "$file" "${file//%/_}"; done
  (cd "$root/srv/apt" && apt-ftparchive packages . >Packages)
  echo 'deb [trusted=yes] file:/srv/apt ./' >"$root/etc/apt/sources.list"
  echo site-host >"$root/etc/hostname"
  printf '127.0.0.1 localhost site-host\n::1 localhost\n' >"$root/etc/hosts"
  chroot "$root" useradd --create-home --shell /bin/bash --password '*' admin
  echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/admin"
  chroot "$root" systemctl --quiet mask apt-daily.timer apt-daily-upgrade.timer console-getty.service
  mv "$root" "$cache/bare"
}

build_installed() {
  local root=$cache/installed.partial
  rm -rf "$root"
  say "installing the site host's packages"
  cp -a "$cache/bare" "$root"
  printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
  chmod +x "$root/usr/sbin/policy-rc.d"
  echo 'postfix postfix/main_mailer_type select No configuration' | chroot "$root" debconf-set-selections
  # shellcheck disable=SC2016 # expanded by the inner shell
  unshare --mount --pid --net --fork --mount-proc="$root/proc" chroot "$root" env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive \
    sh -c 'apt-get update -qq && apt-get install -y -qq --no-install-recommends "$@"' sh "${packages[@]}" >"$cache/installed.log" 2>&1 ||
    die "the packages could not be installed; see $cache/installed.log"
  rm "$root/usr/sbin/policy-rc.d"
  mv "$root" "$cache/installed"
}

mkdir -p "$cache"
if [ ! -d "$cache/$variant" ]; then
  exec 9>"$cache/lock"
  flock 9
  [ -d "$cache/bare" ] || build_bare
  [ -d "$cache/$variant" ] || build_installed
fi
echo "$cache/$variant"
