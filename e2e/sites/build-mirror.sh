#!/usr/bin/env bash
# Builds wordpress.org's download files from Debian's packages once, and prints their directory: WordPress 6.1 (Debian 12) and 6.8 (Debian 13)
# in release/, and the Akismet and themes of each in plugin/ and theme/.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
mirror=$(readlink -f guest/build)/sitehost/mirror-1

# apt with a source list and state of its own.
private_apt() {
  apt-get -qq -o Dir::Etc::SourceList="$build/sources.list" -o Dir::Etc::SourceParts=/dev/null -o Dir::State::Lists="$build/lists" \
    -o Dir::Cache="$build/cache" -o APT::Sandbox::User="$(id -un)" "$@"
}

header() { sed -n 's/^[ *]*Version: *\([0-9.]*\).*/\1/p' "$1" | head -1; }
pack() { (cd "$(dirname "$1")" && zip -qr -1 "$build/out/$2" "$(basename "$1")"); }

# build_suite SUITE THEME...
build_suite() {
  local suite=$1 packages=(wordpress php-getid3 libjs-cropper libjs-underscore libjs-lodash) theme package site=$build/$1/wordpress
  for theme in "${@:2}"; do packages+=("wordpress-theme-$theme"); done
  mkdir "$build/$suite"
  (cd "$build/$suite" && private_apt download "${packages[@]/%//$suite}")
  for package in "$build/$suite"/*.deb; do dpkg-deb -x "$package" "$build/$suite/root"; done
  rm "$build/$suite"/root/usr/share/wordpress/{.htaccess,wp-config.php}
  # Debian replaces bundled libraries with links to other packages.
  cp -rL "$build/$suite/root/usr/share/wordpress" "$site"
  pack "$site" "release/wordpress-$(sed -n "s/^\$wp_version = '\(.*\)';/\1/p" "$site/wp-includes/version.php").zip"
  pack "$site/wp-content/plugins/akismet" "plugin/akismet.$(header "$site/wp-content/plugins/akismet/akismet.php").zip"
  for theme in "${@:2}"; do pack "$site/wp-content/themes/$theme" "theme/$theme.$(header "$site/wp-content/themes/$theme/style.css").zip"; done
}

mkdir -p "$(dirname "$mirror")"
exec 9>"$mirror.lock"
flock 9
if [ ! -d "$mirror" ]; then
  say "building the WordPress mirror"
  build=$mirror.partial
  rm -rf "$build"
  mkdir -p "$build"/{lists/partial,cache,out/{release,plugin,theme}}
  for suite in bookworm trixie; do debian_source "$suite"; done >"$build/sources.list"
  private_apt update >&2
  build_suite bookworm twentytwentythree >&2
  build_suite trixie twentytwentythree twentytwentyfour twentytwentyfive >&2
  mv "$build/out" "$mirror"
  rm -rf "$build"
fi
echo "$mirror"
