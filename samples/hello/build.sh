#!/usr/bin/env bash
# samples/hello/build.sh VERSION: builds the sample's image as an OCI layout in guest/build/samples/hello-VERSION.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
version=${1:?usage: samples/hello/build.sh VERSION}

compile() {
  gcc -O2 -Wall -Wextra -static -o "$1/hello" samples/hello/hello.c -lssl -lcrypto -lz -lzstd 2> "$1/gcc.log" ||
    { cat "$1/gcc.log" >&2; die "the sample does not compile"; }
  strip "$1/hello"
}

build_layout() {
  local root=$1/root tool
  mkdir -p "$root"/{bin,etc,tmp}
  # Its user may write there.
  mkdir -m 1777 "$root/srv"
  cp "$program/hello" "$root/hello"
  cp /bin/busybox "$root/bin/busybox"
  for tool in sh ls cat env id ps sleep stty echo kill wget head true false; do ln -s busybox "$root/bin/$tool"; done
  printf 'root:x:0:0:root:/root:/bin/sh\nhello:x:1000:1000:hello:/:/bin/sh\n' > "$root/etc/passwd"
  printf 'root:x:0:\nhello:x:1000:\n' > "$root/etc/group"
  ./vt image layout "$root" "$1/layout" --env HELLO_VERSION="$version" --env PATH=/bin --user hello --cmd /hello
  rm -r "$root"
}

program=$(fixture hello-program compile samples/hello/hello.c /etc/debian_version)
image=$(fixture hello build_layout "version=$version" "$program" /bin/busybox "${image_layout_sources[@]}")
publish "$program/hello" guest/build/samples/hello
publish "$image/layout" "guest/build/samples/hello-$version"
