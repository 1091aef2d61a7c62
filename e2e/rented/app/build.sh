#!/usr/bin/env bash
# Builds the app's image, with Debian's Node.js and Redis, and prints the directory of its OCI layout. Needs root, npm and a mirror of Debian.
# The image has only the programs and their libraries, because an emulated node unpacks it slowly.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../../.."
source scripts/common.sh
app=e2e/rented/app

extract_debian() {
  local apt_source
  apt_source=$(debian_source bookworm)
  unshare --mount --propagation private mmdebstrap --quiet --variant=extract --include=nodejs,redis-server bookworm "$1" "$apt_source"
  cp /bin/busybox "$1/"
}

build() {
  local program file root=$1/root
  mkdir -p "$root"/{app,bin,etc} && mkdir -m1777 "$root/tmp"
  for program in /usr/bin/node /usr/bin/redis-server; do
    for file in $program $(chroot "$debian" /lib64/ld-linux-x86-64.so.2 --list $program | grep -o '/[^ ]*'); do
      install -D "$debian$(chroot "$debian" /busybox realpath "$file")" "$root$file"
    done
  done
  # Debian's Node.js loads some of its built-in modules from here.
  mkdir -p "$root/usr/share"
  cp -r "$debian/usr/share/nodejs" "$root/usr/share/"
  cp /bin/busybox "$root/bin/"
  for program in sh cat grep; do ln -s busybox "$root/bin/$program"; done
  echo 'app:x:1000:1000::/app:/bin/sh' > "$root/etc/passwd"
  echo 'app:x:1000:' > "$root/etc/group"
  cp $app/{.npmrc,package.json,package-lock.json,server.js} "$root/app/"
  (cd "$root/app" && npm ci --ignore-scripts --loglevel=error)
  ./vt image layout "$root" "$1/layout" --env PATH=/usr/bin:/bin --user app --cmd node
  rm -r "$root"
}

debian=$(fixture notes-debian extract_debian "$(renewed_every 30)")
built=$(fixture notes build "$debian" $app/{.npmrc,package.json,package-lock.json,server.js} /bin/busybox "${image_layout_sources[@]}")
echo "$built/layout"
