#!/usr/bin/env bash
# Builds wordpress.org's download files from Debian's packages once, and prints their directory: WordPress 6.1 (Debian 12) and 6.8 (Debian 13)
# in release/, and the Akismet and themes of each in plugin/ and theme/.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh

header() { sed -n 's/^[ *]*Version: *\([0-9.]*\).*/\1/p' "$1" | head -1; }
pack() { (cd "$(dirname "$1")" && zip -qr -1 "$mirror/$2" "$(basename "$1")"); }

# build_suite SUITE THEME...
build_suite() {
  local suite=$1 packages=(wordpress php-getid3 libjs-cropper libjs-underscore libjs-lodash) theme package site=$build/$1/wordpress
  for theme in "${@:2}"; do packages+=("wordpress-theme-$theme"); done
  mkdir "$build/$suite"
  (cd "$build/$suite" && debian_apt "$suite" download "${packages[@]}")
  for package in "$build/$suite"/*.deb; do dpkg-deb -x "$package" "$build/$suite/root"; done
  rm "$build/$suite"/root/usr/share/wordpress/{.htaccess,wp-config.php}
  # Debian replaces bundled libraries with links to other packages.
  cp -rL "$build/$suite/root/usr/share/wordpress" "$site"
  pack "$site" "release/wordpress-$(sed -n "s/^\$wp_version = '\(.*\)';/\1/p" "$site/wp-includes/version.php").zip"
  pack "$site/wp-content/plugins/akismet" "plugin/akismet.$(header "$site/wp-content/plugins/akismet/akismet.php").zip"
  for theme in "${@:2}"; do pack "$site/wp-content/themes/$theme" "theme/$theme.$(header "$site/wp-content/themes/$theme/style.css").zip"; done
}

build_mirror() {
  local mirror=$1 build=$1/build
  mkdir "$build" "$mirror"/{release,plugin,theme}
  build_suite bookworm twentytwentythree
  build_suite trixie twentytwentythree twentytwentyfour twentytwentyfive
  rm -rf "$build"
}

fixture wordpress-mirror build_mirror e2e/sites/build-mirror.sh "$(debian_generation)"
