# shellcheck shell=bash
# Debian packages and root file systems for fixtures, independent of the release that this machine runs. Sourced by common.sh.

# Prints an input for fixtures that contain Debian packages. It changes with this file, and every 30 days to follow the mirror.
debian_generation() { content_digest scripts/debian.sh "$(renewed_every 30)"; }

# apt_state SUITE: prints a directory with the suite's package lists and downloads. It lasts a day, because mirrors delete old versions.
apt_state() {
  local apt_source
  apt_source=$(debian_source "$1") || return
  fixture "apt-$1" build_apt_state "$apt_source" "$(renewed_every 1)"
}

build_apt_state() {
  remove_unused_fixtures apt 2
  mkdir -p "$1"/{lists/partial,archives/partial,empty}
  touch "$1/status"
  echo "$apt_source" >"$1/sources.list"
  # The machine's proxy settings apply. Its hooks must not run: some delete the downloads of the machine's own apt.
  cat >"$1/apt.conf" <<CONFIG
#clear APT::Update;
#clear APT::Default-Release;
#clear APT::Architectures;
Dir::Etc { SourceList "$1/sources.list"; SourceParts "$1/empty"; Preferences "$1/preferences"; PreferencesParts "$1/empty"; };
Dir::State { Lists "$1/lists"; status "$1/status"; extended_states "$1/extended_states"; };
Dir::Cache "$1";
Dir::Cache { Archives "archives"; pkgcache ""; srcpkgcache "srcpkgcache.bin"; };
Acquire { Languages "none"; GzipIndexes "false"; Retries "3"; };
APT { Architectures { "amd64"; }; Install-Recommends "false"; Sandbox::User "$(id -un)"; };
CONFIG
  apt-get -c "$1/apt.conf" -qq update --error-on=any
}

# debian_apt SUITE ARGUMENT...: runs apt-get, for downloads only, as on a system of that suite where nothing is installed.
debian_apt() {
  local state
  state=$(apt_state "$1") || return
  flock "$state" apt-get -c "$state/apt.conf" -qq "${@:2}"
}

# debian_root SUITE ROOT: copies a system with only the essential packages and apt to ROOT. Needs root.
debian_root() {
  local suite=$1 base
  base=$(fixture "debian-$suite" build_debian_base "$(debian_generation)") || return
  cp -aT "$base" "$2"
}

build_debian_base() {
  local apt_source
  apt_source=$(debian_source "$suite")
  # In a mount namespace, so that an interrupted build leaves nothing of this machine mounted below a directory that is deleted later.
  unshare --mount --propagation private mmdebstrap --quiet --mode=root --variant=apt --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    "$suite" "$1" "$apt_source"
}

# in_debian_root ROOT COMMAND...: runs a command with /proc and /dev, without a network, and without letting packages start services.
# Prints its output only if it fails. If $shared_directory is set, the command sees it at /mnt.
in_debian_root() {
  local output
  printf '#!/bin/sh\nexit 101\n' >"$1/usr/sbin/policy-rc.d"
  chmod 755 "$1/usr/sbin/policy-rc.d"
  # shellcheck disable=SC2016 # expanded by the inner shell
  output=$(unshare --mount --pid --net --fork --kill-child --mount-proc="$1/proc" sh -ec '
    shared=$1 root=$2
    shift 2
    mount --bind /dev "$root/dev"
    [ -z "$shared" ] || mount --bind "$shared" "$root/mnt"
    exec chroot "$root" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin DEBIAN_FRONTEND=noninteractive "$@"
  ' sh "${shared_directory:-}" "$@" </dev/null 2>&1) || die "$2 failed in $1:"$'\n'"$output"
  rm "$1/usr/sbin/policy-rc.d"
}

# debian_install SUITE ROOT PACKAGE...: installs packages into the absolute path ROOT, from the shared lists and downloads.
debian_install() {
  local shared_directory
  shared_directory=$(apt_state "$1") || return
  debian_apt "$1" -o Dir::State::status="$2/var/lib/dpkg/status" install --download-only "${@:3}" || return
  in_debian_root "$2" apt-get -qq -o Dir::Etc::SourceList=/mnt/sources.list -o Dir::State::Lists=/mnt/lists -o Dir::Cache::Archives=/mnt/archives \
    -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o Debug::NoLocking=true -o Dpkg::Use-Pty=false install --no-install-recommends "${@:3}"
  # Each machine that boots this root generates its own ID.
  [ ! -f "$2/etc/machine-id" ] || : >"$2/etc/machine-id"
  rm -f "$2/var/lib/dbus/machine-id"
}
