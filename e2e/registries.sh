#!/usr/bin/env bash
# Images from wherever they are kept, in production mode, with server, node and client on three hosts. Instances are containers.
# It is the first stage of its lab, because a node does not pull an image that it has cached.
# Needs root and a built program (./dev build).
# e2e/registries.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab apps
nodes=(2)
edges=()
client_host=3

export VT_ORG=dev
target=(--org dev --project images --app web --env prod)

all_steps() { printf '%s\n' up built_in private archives build; }

deploy() { operator deploy "${target[@]}" --manifest "$home/vt.toml" --yes --wait --wait-timeout 3m "$@"; }
plan() { operator plan "${target[@]}" --manifest "$home/vt.toml" "$@"; }

step_up() {
  join_machines
  operator projects create images --org dev >/dev/null
  operator apps create web --org dev --project images >/dev/null
  operator envs create prod --org dev --project images --app web >/dev/null
  operator secrets confirm --none "${target[@]}" >/dev/null
  sed '/^\[\[routes\]\]/,$d' e2e/network/vt.toml >"$home/vt.toml"
}

step_built_in() {
  samples/hello/build.sh 1 >&2
  expect_exit 0 operator image push guest/build/samples/hello-1 "$registry/dev/hello:1"
  local name
  for name in "$registry" '[fd99:0:0:0:0:0:0:1]:8440' 127.0.0.1:8440 "$(hostname):8440"; do
    expect_exit 0 plan --image "$name/dev/hello:1"
  done
  expect_exit 2 plan --image "$registry/dev/hello:none"
  expect_text "$work/err" 'the built-in registry has no image'
  # On the node, localhost is not the server.
  skopeo_push "$(operator auth tokens create skopeo --format ids)" oci:guest/build/samples/hello-1 dev/copied:1
  expect_exit 0 deploy --image localhost:8440/dev/copied:1
}

# Debian's registry on the services' host, with a password and a certificate from a CA of its own.
private="[fd99::$services_host]:5000"
with_password() { operator "${@:2}" --username ci --password-stdin <<<"$1"; }
# refused CODE PATTERN COMMAND...
refused() {
  expect_exit "$1" "${@:3}"
  expect_text "$work/err" "$2"
  sed 's/^/   /' "$work/err" >&2
}

step_private() {
  start_private_registry
  samples/hello/build.sh 2 >&2
  local image=$private/team/hello:2 ca=(--ca-file "$home/services/ca.pem")
  expect_exit 0 with_password "$registry_password" image push guest/build/samples/hello-2 "$image" "${ca[@]}"
  refused 6 'private address.*registry.private_hosts' plan --image "$image"
  expect_exit 0 operator registries allow "$private"
  refused 6 'certificate .* is untrusted' plan --image "$image"
  refused 2 'rejected the username or password' with_password wrong registries login "$private" "${ca[@]}"
  expect_exit 0 with_password "$registry_password" registries login "$private" "${ca[@]}"
  expect_exit 0 operator registries list
  expect_text "$work/out" ' ci +CN=Test CA'
  refused 2 'has no tag team/hello:3' plan --image "$private/team/hello:3"

  # A node that cannot pull reports the cause.
  expect_exit 0 operator releases create "${target[@]}" --manifest "$home/vt.toml" --image "$image" --format ids
  local release
  release=$(cat "$work/out")
  expect_exit 0 operator registries logout "$private"
  expect_exit 0 operator deploy "${target[@]}" --release "$release" --yes --no-wait
  expect_within 60 prints 'untrusted_certificate: .*vt registries login' operator instances list "${target[@]}" --json
  operator status "${target[@]}" >&2 || true
  expect_exit 0 with_password "$registry_password" registries login "$private" "${ca[@]}"
  expect_within 180 runs_version 2
  # The server stores the registry's address in plain text, but not its password.
  expect_exit 0 grep -rqF "$private" "$home/server"
  expect_no_match -rlF "$registry_password" "$home/server" "$home/agent-2" "$home"/*.log
}
runs_version() {
  local instance
  instance=$(operator instances list "${target[@]}" --status ready --format ids | tail -n 1)
  prints "HELLO_VERSION=$1" operator exec "$instance" "${target[@]}" -- env
}

step_archives() {
  skopeo copy --quiet oci:guest/build/samples/hello-1 "docker-archive:$home/saved.tar:saved:1"
  gzip -c "$home/saved.tar" | operator image push - >"$work/out"
  expect_text "$work/out" '/dev/saved@sha256:'
  expect_exit 0 plan --image "$registry/dev/saved:1"
  head -c 100000 "$home/saved.tar" >"$home/cut.tar"
  refused 1 'damaged or incomplete' operator image push "$home/cut.tar" cut:1
}

step_build() {
  mkdir -p "$home/app"
  cp "$home/vt.toml" guest/build/samples/hello /bin/busybox "$home/app"
  cat >"$home/app/Dockerfile" <<'DOCKERFILE'
FROM scratch
ARG VERSION
ENV HELLO_VERSION=$VERSION PATH=/bin
COPY hello /hello
COPY busybox /bin/env
DOCKERFILE
  printf '[storage]\ndriver = "vfs"\ngraphroot = "%s"\nrunroot = "%s"\n' "$home/buildah" "$run/buildah" >"$home/storage.conf"
  # No Docker daemon listens there, so the build falls back to Buildah.
  DOCKER_HOST=unix://$home/no-docker.sock CONTAINERS_STORAGE_CONF=$home/storage.conf \
    expect_exit 0 operator deploy "${target[@]}" --manifest "$home/app/vt.toml" --build-arg VERSION=built --yes --wait --wait-timeout 3m
  sed 's/^/   /' "$work/err" >&2
  expect_within 60 runs_version built
}

run_steps registries "$@"
