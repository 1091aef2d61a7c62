#!/usr/bin/env bash
# Builds an apt repository with a second PHP version for a test site host once, and prints its directory.
#
# It has Debian 13's php8.4 packages with their maintainer scripts. Installing their dependencies would replace Debian 12's C library, so
# the programs load private copies of the libraries instead, and the packages install as cleanly as those of a third-party repository.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
repository=$(readlink -f guest/build)/sitehost/php-1
libraries=/opt/php8.4-libraries

# private_apt SUITE ARGUMENT...: apt with one source, on a system where nothing is installed.
private_apt() {
  apt-get -qq -o Dir::Etc::SourceList="$build/$1.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$build/$1-lists" \
    -o Dir::State::status="$build/status" -o Dir::Cache="$build/cache" -o APT::Sandbox::User="$(id -un)" "${@:2}"
}

download() {
  local suite packages
  touch "$build/status"
  for suite in bookworm trixie; do
    mkdir -p "$build/$suite-lists/partial"
    debian_source "$suite" >"$build/$suite.list"
    private_apt "$suite" update
  done
  (cd "$build" && private_apt bookworm download patchelf && dpkg-deb -x patchelf_*.deb patchelf)
  mapfile -t packages < <(sed -n 's/^  - php-/php8.4-/p' sites/ansible/roles/packages/vars/main.yml)
  private_apt trixie install -y --download-only --no-install-recommends "${packages[@]}"
}

# add_libraries TREE
add_libraries() {
  local package
  for package in "$build"/cache/archives/{lib,zlib}*.deb; do dpkg-deb -x "$package" "$build/libraries"; done
  mkdir -p "$1$libraries"
  cp -a "$build"/libraries/usr/lib/*-linux-gnu/*.so* "$1$libraries"
}

repack() {
  local name tree program depends patchelf=$build/patchelf/usr/bin/patchelf
  name=$(dpkg-deb --field "$1" Package)
  tree=$build/$name
  dpkg-deb --raw-extract "$1" "$tree"
  rm "$tree/DEBIAN/md5sums"
  depends=$(dpkg-deb --field "$1" Depends | grep -oE 'php8\.4-[a-z]+' | sort -u | sed 's/^/, /' | tr -d '\n' || true)
  sed -i -E "/^(Pre-Depends|Breaks|Conflicts|Replaces|Provides):/d; s/^Depends:.*/Depends: php-common$depends/" "$tree/DEBIAN/control"
  [ "$name" != php8.4-common ] || add_libraries "$tree"
  for program in "$tree/usr/bin/php8.4" "$tree/usr/sbin/php-fpm8.4"; do
    [ -f "$program" ] || continue
    "$patchelf" --set-interpreter "$libraries/$(basename "$("$patchelf" --print-interpreter "$program")")" "$program"
    # Unlike RUNPATH, RPATH also applies to the extensions and their libraries.
    "$patchelf" --force-rpath --set-rpath "$libraries" "$program"
  done
  dpkg-deb -Znone --root-owner-group --build "$tree" "$build/out/$name.deb"
}

mkdir -p "$(dirname "$repository")"
exec 9>"$repository.lock"
flock 9
if [ ! -d "$repository" ]; then
  say "building the packages of PHP 8.4"
  build=$repository.partial
  rm -rf "$build"
  mkdir -p "$build"/{cache/archives/partial,out}
  download >&2
  for package in "$build"/cache/archives/php8.4-*.deb; do repack "$package" >&2; done
  (cd "$build/out" && apt-ftparchive packages . >Packages)
  mv "$build/out" "$repository"
  rm -rf "$build"
fi
echo "$repository"
