#!/usr/bin/env bash
# Builds an apt repository with a second PHP version for a test site host once, and prints its directory.
#
# It has Debian 13's php8.4 packages with their maintainer scripts. Installing their dependencies would replace Debian 12's C library, so
# the programs load private copies of the libraries instead, and the packages install as cleanly as those of a third-party repository.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
libraries=/opt/php8.4-libraries
mapfile -t packages < <(sed -n 's/^  - php-/php8.4-/p' sites/ansible/roles/packages/vars/main.yml)

download() {
  (cd "$build" && debian_apt bookworm download patchelf && dpkg-deb -x patchelf_*.deb patchelf)
  debian_apt trixie -o Dir::Cache::Archives="$build/cache/archives" install --download-only "${packages[@]}"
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
  dpkg-deb -Znone --root-owner-group --build "$tree" "$repository/$name.deb"
}

build_repository() {
  local repository=$1 build=$1/build package
  mkdir -p "$build/cache/archives/partial"
  download
  for package in "$build"/cache/archives/php8.4-*.deb; do repack "$package"; done
  rm -rf "$build"
  (cd "$repository" && apt-ftparchive packages . >Packages)
}

fixture php-repository build_repository e2e/sites/build-php.sh "${packages[*]}" "$(debian_generation)"
