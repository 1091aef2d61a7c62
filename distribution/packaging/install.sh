#!/usr/bin/env bash
# Installs or upgrades vt from this archive, on a machine with systemd and without the Debian package.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")"
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

[ $# = 0 ] || die "usage: sudo ./install"
[ "$(id -u)" = 0 ] || die "the installation needs root: sudo $0"
[ "$(uname -sm)" = "Linux x86_64" ] || die "vt runs on Linux on x86-64 only"
[ ! -d /usr/lib/vt/package ] || die "the Debian package is installed; upgrade it with apt instead"
missing=()
for program in systemctl ip nft mkfs.ext4 qemu-system-x86_64 qemu-img tar2sqfs wg; do
  PATH=$PATH:/usr/sbin:/sbin command -v $program >/dev/null || missing+=("$program")
done
compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || compgen -G '/usr/pgsql-*/bin/initdb' >/dev/null || missing+=(initdb)
[ ${#missing[@]} = 0 ] || die "these programs are missing: ${missing[*]}; share/doc/getting-started/install.md lists their packages"

install -Dm644 -t /usr/local/lib/systemd/system share/systemd/*.service
install -Dm644 share/systemd/sysusers.conf /usr/local/lib/sysusers.d/vt.conf
install -Dm644 share/systemd/tmpfiles.conf /usr/local/lib/tmpfiles.d/vt.conf
install -Dm644 share/completion/vt.bash /usr/local/share/bash-completion/completions/vt
# The operator may have edited these two.
[ -e /etc/needrestart/conf.d/vt.conf ] || install -Dm644 share/needrestart/vt.conf /etc/needrestart/conf.d/vt.conf
[ -e /etc/needrestart/restart.d/vt-edge.service ] || install -Dm755 share/needrestart/reload-edge.sh /etc/needrestart/restart.d/vt-edge.service
mkdir -p /usr/local/bin
ln -sfn /usr/lib/vt/current/vt /usr/local/bin/vt
exec libexec/activate
