#!/usr/bin/env bash
# build-root.sh bare|installed: builds the root file system of a test site host once, and prints its directory. Needs root.
#   bare       Debian 12 with systemd, sshd, Python and sudo. Its only apt source is a local repository of the packages that provisioning installs.
#   installed  the same with those packages installed, but not configured.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
variant=${1:-}
[[ $variant = bare || $variant = installed ]] || die "usage: build-root.sh bare|installed"

mapfile -t packages < <(sed -n 's/^  - //p' sites/ansible/roles/packages/vars/main.yml)
on_demand=(python3-certbot-dns-rfc2136)

build_bare() {
  local root=$1 file
  debian_root bookworm "$root"
  debian_install bookworm "$root" systemd systemd-sysv dbus openssh-server python3 sudo procps
  mkdir -p "$root/srv/apt/partial"
  debian_apt bookworm -o Dir::State::status="$root/var/lib/dpkg/status" -o Dir::Cache::Archives="$root/srv/apt" \
    install --download-only "${packages[@]}" "${on_demand[@]}"
  # apt encodes the colon of an epoch in file names, and would decode it again when it reads the repository.
  for file in "$root"/srv/apt/*%*; do mv "$file" "${file//%/_}"; done
  (cd "$root/srv/apt" && apt-ftparchive packages . >Packages)
  echo 'deb [trusted=yes] file:/srv/apt ./' >"$root/etc/apt/sources.list"
  echo site-host >"$root/etc/hostname"
  printf '127.0.0.1 localhost site-host\n::1 localhost\n' >"$root/etc/hosts"
  chroot "$root" useradd --create-home --shell /bin/bash --password '*' admin
  echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/admin"
  chroot "$root" systemctl --quiet mask apt-daily.timer apt-daily-upgrade.timer console-getty.service
}

build_installed() {
  cp -aT "$bare" "$1"
  echo 'postfix postfix/main_mailer_type select No configuration' | chroot "$1" debconf-set-selections
  in_debian_root "$1" apt-get update -qq
  in_debian_root "$1" apt-get install -qq --no-install-recommends "${packages[@]}"
}

bare=$(fixture sitehost-bare build_bare "${packages[*]} ${on_demand[*]}" "$(debian_generation)")
if [ "$variant" = bare ]; then echo "$bare"; else fixture sitehost-installed build_installed "$bare"; fi
