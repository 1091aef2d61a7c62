#!/usr/bin/env bash
# bench/sleep.sh [PROCESSES]: puts that many processes of 256 MiB (50 by default, in tens) into a sleep pool of 2 GiB, and times the first
# HTTPS response of each while all others sleep. Needs root and a built program.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/sleep.sh
hosts_prefix=${VT_BENCH_PREFIX:-vt-bench-sleep}
hosts_count=2
nodes=(2)
edges=(2)
count=${1:-50}
[[ $count =~ ^[1-9][0-9]*0$ ]] || die "the number of processes must be a multiple of 10"
nodes_begin bench-sleep
trap nodes_end EXIT

sleep_cluster_up
limit_pool 2048
for first in $(seq 1 10 "$count"); do
  for n in $(seq "$first" $((first + 9))); do process "p$n" 1s; done | deploy "app$first"
done
expect_within 300 no_vms 2
echo "asleep: $(find "$home/agent-2/sleep" -type f | wc -l) instances, $(du -sm "$home/agent-2/sleep" | cut -f1) MiB on disk," \
  "pool of $(jq '.sleep_pool_bytes / 1048576' "$home/agent-2/plan.json") MiB"
for n in $(seq "$count"); do
  fetch "p$n" -o /dev/null -w '%{time_total}\n'
  expect_within 120 no_vms 2
done >"$work/seconds"
jq -rs 'map(. * 1000 | round) | sort | "first response: min \(.[0]) ms, p50 \(.[length / 2]) ms, p90 \(.[length * 9 / 10]) ms, max \(.[-1]) ms"' "$work/seconds"
echo "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
