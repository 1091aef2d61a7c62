#!/usr/bin/env bash
# bench/shared-volume.sh: times file operations of one VM on a private and on a shared volume, and prints the median of three runs.
# Needs root and a built program.
# shellcheck disable=SC2016 # the guest's shell expands the scripts
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/sleep.sh
hosts_prefix=${VT_BENCH_PREFIX:-vt-bench-share}
hosts_count=2
nodes=(2)
edges=(2)
nodes_begin bench-shared-volume
trap nodes_end EXIT

sleep_cluster_up
deploy files <<'TOML'
volumes = [{ name = "private", size = "1Gi" }, { name = "shared", size = "1Gi", shared = true }]
[processes.web]
command = ["/bin/busybox", "sleep", "100000"]
user = "0"
resources.memory = "256Mi"
mounts = [{ volume = "private", path = "/private" }, { volume = "shared", path = "/shared" }]
TOML

# seconds DIRECTORY SCRIPT: each run has its own subdirectory, and starts with an empty page cache in the client.
seconds() {
  operator exec --app files --process web -- /bin/busybox sh -ec '
    for run in 1 2 3; do
      mkdir -p "$0/$run"; cd "$0/$run"; sync; echo 3 >/proc/sys/vm/drop_caches
      read -r start _ </proc/uptime; eval "$1"; read -r end _ </proc/uptime; echo "$start $end"
    done' "$1" "$2" </dev/null | awk '{ printf "%.2f\n", $2 - $1 }' | sort -n | sed -n 2p
}

row() {
  local private shared
  private=$(seconds /private "$2")
  shared=$(seconds /shared "$2")
  echo "| $1 | $private s | $shared s |"
}

printf '| operation | private | shared |\n| --- | --- | --- |\n'
row 'write and sync 64 MiB' 'dd if=/dev/zero of=large bs=1M count=64 conv=fsync 2>/dev/null'
row 'read 64 MiB' 'dd if=large of=/dev/null bs=1M 2>/dev/null'
row 'create 500 small files' 'for n in $(seq 500); do echo text >small$n; done; sync'
row 'read 500 small files' 'cat small* >/dev/null'
row 'delete 500 small files' 'rm small*; sync'
echo "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
