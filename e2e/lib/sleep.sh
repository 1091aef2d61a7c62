# A cluster for apps with sleep_after: the server and the client on host 1, a node with QEMU and an edge on host 2. Sourced after nodes.sh.
# shellcheck shell=bash disable=SC2154,SC2034 # nodes.sh sets and reads the variables

export VT_ORG=dev VT_PROJECT=idle VT_ENV=prod
image=$registry/dev/hello:1
# The options of production: only the optimizing compiler uses AES instructions.
agent_java_options=

sleep_cluster_up() {
  local nodes=(2)
  samples/hello/build.sh 1 >/dev/null
  # As on a systemd host. A tmpfs that the agent mounts itself would end with its mount namespace.
  mount --mkdir -t tmpfs -o mode=0700 tmpfs "$run/2/secrets"
  cluster_up
  operator image push guest/build/samples/hello-1 "$image" >/dev/null 2>&1
  operator projects create idle >/dev/null
  operator certs ca >"$home/ca.pem"
}

# process NAME SLEEP_AFTER [LINE...]: prints a process of 256 MiB whose HTTP server listens on IPv4 only, and its route NAME.apps.internal.
process() {
  cat <<TOML
[processes.$1]
command = ["/bin/busybox", "httpd", "-f", "-p", "0.0.0.0:8080", "-h", "/etc"]
sleep_after = "$2"
resources = { memory = "256Mi", cpu = 0.1, disk = "1Gi" }
ports = [{ name = "http", internal = 8080 }]
health = { port = "http", type = "http", path = "/passwd", interval_seconds = 2, timeout_seconds = 2 }
stop.grace_seconds = 1
$(printf '%s\n' "${@:3}")
[[routes]]
kind = "http"
hostname = "$1.apps.internal"
process = "$1"
port = "http"
TOML
}

# deploy APP: deploys the processes on stdin.
deploy() {
  { printf 'schema_version = "v1"\napp.name = "%s"\n' "$1" && cat; } >"$home/$1.toml"
  if ! operator apps describe "$1" >/dev/null 2>&1; then
    operator apps create "$1" >/dev/null
    operator envs create prod --app "$1" >/dev/null
    operator secrets confirm --none --app "$1" >/dev/null
  fi
  expect_exit 0 operator deploy --app "$1" --manifest "$home/$1.toml" --image "$image" --allow-destructive --yes --wait --wait-timeout 6m
}

# limit_pool MIB: leaves instances twice this much of a node's memory, so that the default pool has this size.
limit_pool() {
  local total
  total=$(awk '/^MemTotal/ { print $2 }' /proc/meminfo)
  operator config set scheduler.reserved_memory_percent=0 "scheduler.reserved_memory_bytes=$((total * 1024 - ($1 << 21)))" --yes >/dev/null
}

# fetch PROCESS [CURL_OPTION...]
fetch() { on 1 curl -fsS --max-time 90 --cacert "$home/ca.pem" --resolve "$1.apps.internal:443:[fd99::2]" "https://$1.apps.internal/passwd" "${@:2}"; }
vm_count() { vm_pids "$1" | wc -l; }
no_vms() { [ "$(vm_count "$1")" = 0 ]; }
