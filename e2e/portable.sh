#!/usr/bin/env bash
# The portable client against a cluster in production mode: with this machine's Java, and with Debian's arm64 Java under qemu-user.
# Needs root, a mirror of Debian and a built program (./dev build).
# e2e/portable.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab apps
nodes=(2)
edges=()
client_host=3

prefix="$home/my tools"
client=$prefix/bin/vt

all_steps() { printf '%s\n' up install workflow native without_proc arm64_java arm64; }

# laptop COMMAND...: runs a command as a user whose home is $user_home.
laptop() { on "$client_host" env -i -C "$user_home" HOME="$user_home" PATH="$PATH" TERM=xterm JAVA_HOME="$JAVA_HOME" VT_ORG=dev VT_ENV=prod "$@"; }

# first_app NAME: signs in, deploys an image from a zstd archive, which needs a native library, and runs a command in a terminal.
first_app() {
  local image=$registry/dev/$1:1
  mkdir "$user_home"
  expect_exit 0 laptop "$client" login "$api_urls" --ca-file "$home/server/ca.pem" --token-file "$home/laptop-token"
  expect_exit 0 laptop "$client" image push "$home/hello.tar.zst" "$image"
  expect_exit 0 laptop "$client" launch --name "$1" --project "$1" --starter worker --image "$image"
  expect_exit 0 laptop "$client" deploy --yes --wait
  expect_exit 0 laptop script -qec "stty rows 50 cols 132; '$client' exec --process worker --tty -- stty size" /dev/null
  expect_text "$work/out" '50 132'
}

step_up() {
  samples/hello/build.sh 1 >&2
  join_machines
}

step_install() {
  scripts/package.sh --no-build --portable >&2
  mkdir -p "$prefix"
  tar -xzf distribution/target/vt-portable-client-*.tar.gz -C "$prefix" --strip-components=1
  tar -C guest/build/samples/hello-1 --zstd -cf "$home/hello.tar.zst" .
  operator auth tokens create laptop --format ids >"$home/laptop-token"
  expect_exit 0 busybox sh "$client" --help
  expect_exit 2 "$client" server run
  expect_text "$work/err" 'this is the client archive'
  # shellcheck disable=SC2016 # the inner shell expands it
  expect_exit 1 unshare -m sh -c '[ ! -d /usr/lib/jvm ] || mount -t tmpfs none /usr/lib/jvm; JAVA_HOME= PATH=/usr/bin "$0" --help' "$client"
  expect_text "$work/err" 'needs Java 25'
}

# install_on_runner CHECKSUM: runs the step of the GitHub workflow that installs the client.
install_on_runner() {
  local script
  script=$(/usr/bin/python3 -c 'import sys, yaml; print(*(s["run"] for s in yaml.safe_load(sys.stdin)["jobs"]["vt"]["steps"] if s.get("id") == "install"))' \
    <samples/ci/github.yml)
  env RUNNER_TEMP="$runner" GITHUB_PATH="$runner/path" GITHUB_ENV="$runner/env" CLIENT_URL="file://$archive" CLIENT_SHA256="${1%% *}" \
    CA="$(cat "$home/server/ca.pem")" bash -eo pipefail -c "$script"
}

step_workflow() {
  local archive runner=$home/runner
  archive=$(readlink -f distribution/target/vt-portable-client-*.tar.gz)
  mkdir "$runner"
  expect_exit 1 install_on_runner "$(sha256sum </dev/null)"
  expect_exit 0 install_on_runner "$(sha256sum "$archive")"
  expect_exit 0 on "$client_host" env -i HOME="$runner" JAVA_HOME="$JAVA_HOME" PATH="$(cat "$runner/path"):/usr/bin" "$(cat "$runner/env")" \
    VT_SERVER="$api_urls" VT_TOKEN="$(cat "$home/laptop-token")" vt nodes list
  expect_text "$work/out" node-2
}

step_native() {
  local user_home=$home/native
  first_app native
}

# macOS has no /proc. The client must still know that it can prompt.
step_without_proc() {
  local user_home=$home/native delete="mount -t tmpfs none /proc/\$\$/fd && exec '$client' apps delete native"
  expect_exit 2 laptop unshare -m script -qec "$delete" /dev/null
  expect_text "$work/out" "Type 'native'"
  expect_exit 2 laptop unshare -m sh -c "$delete"
  expect_text "$work/err" 'without confirmation'
}

build_arm64_java() {
  local root=$1/root java=$1/java link
  # Newer versions make all mounts of their namespace private, after which network namespaces cannot be deleted.
  unshare --mount --propagation private mmdebstrap --quiet --variant=extract --architectures=arm64 --include=openjdk-25-jre-headless \
    trixie "$root" "$(debian_source trixie)"
  ln -sfT usr/lib "$root/lib"
  # Debian links the configuration of Java to /etc.
  while read -r link; do ln -sfT "$root$(readlink "$link")" "$link"; done < <(find "$root/usr/lib/jvm" -lname '/*')
  mkdir -p "$java/bin"
  cp "$root/usr/lib/jvm/java-25-openjdk-arm64/release" "$java/"
  printf '#!/bin/sh\nexec qemu-aarch64 -cpu cortex-a72 -L %s %s "$@"\n' "$root" "$root/usr/lib/jvm/java-25-openjdk-arm64/bin/java" >"$java/bin/java"
  chmod +x "$java/bin/java"
}

step_arm64_java() {
  local built
  built=$(fixture arm64-java build_arm64_java "$(renewed_every 30)")
  ln -sfT "$built/java" "$home/arm64-java"
  expect_exit 0 env JAVA_HOME="$home/arm64-java" VT_JAVA_OPTIONS=-XshowSettings:properties "$client" --help
  expect_text "$work/err" 'os.arch = aarch64'
}

step_arm64() {
  local user_home=$home/arm64 JAVA_HOME=$home/arm64-java
  first_app arm64
}

run_steps portable "$@"
