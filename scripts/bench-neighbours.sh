#!/usr/bin/env bash
# scripts/bench-neighbours.sh [-n ROUNDS] [-d qemu|container] [-k "cpu memory disk logs forks"]: what an instance that floods CPU, memory, disk, logs or processes does to the answers of
# another on its node (runtime.md RT35). Quiet and noisy in turn, so that what else this machine does is in both.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
[ "$(id -u)" = 0 ] || die "this bench boots VMs: run it as root (sudo ./dev bench neighbours)"
need_packages build run test
rounds=3
driver=qemu
kinds="cpu memory disk logs forks"
while getopts n:d:k: option; do
  case "$option" in
    n) rounds=$OPTARG ;;
    d) driver=$OPTARG ;;
    k) kinds=$OPTARG ;;
    *) die "./dev bench neighbours takes -n ROUNDS, -d DRIVER and -k KINDS" ;;
  esac
done
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=vt-bench-nb
hosts_count=2
nodes=(2)
edges=()
nodes_begin neighbours
agent_flags=(--driver "$driver")
[ "$driver" != container ] || agent_flags+=(--allow-weak-isolation)

all_steps() { printf '%s\n' up measure memory; }

step_up() {
  cluster_up
  operator projects create bench --org dev >/dev/null
  samples/hello/build.sh 1 >&2
  operator image push guest/build/samples/hello-1 "$registry/dev/hello:1" >/dev/null
  local app
  for app in quiet noisy hungry; do
    operator apps create $app --org dev --project bench >/dev/null
    operator envs create prod --org dev --project bench --app $app >/dev/null
    operator secrets confirm --none --org dev --project bench --app $app --env prod >/dev/null
  done
  deploy quiet '["/hello"]' --wait --wait-timeout 15m
  # Its own log is flooded, so it has to begin to write by itself when it is told to.
  deploy noisy '["sh", "-c", "while :; do if [ -f /srv/flood ]; then head -c 65536 /srv/flood; sleep 0.01; else sleep 0.2; fi; done"]' --wait --wait-timeout 15m
}
deploy() { # APP COMMAND [FLAG...]
  cat >"$home/$1.toml" <<TOML
schema_version = "v1"
[app]
name = "$1"
project = "bench"
[processes.web]
command = $2
[processes.web.resources]
memory = "128Mi"
cpu = 0.5
TOML
  operator deploy --org dev --project bench --app "$1" --env prod --manifest "$home/$1.toml" --image "$registry/dev/hello:1" --yes \
    "${@:3}" >"$home/deploy-$1.out" 2>&1 || { cat "$home/deploy-$1.out" >&2; fail "the deploy of $1 failed"; }
}
of() { operator instances list --org dev --project bench --app "$1" --env prod --json | jq -er "[.items[] | select(.status == \"ready\") | .$2][0]"; }

# Each ends by itself.
noise() {
  case "$1" in
    cpu) echo 'for i in 1 2 3 4; do timeout 12 sh -c "while :; do :; done" & done; wait' ;;
    memory) echo 'for i in 1 2 3 4 5 6; do timeout 2 busybox tail /dev/zero; done' ;;
    disk) echo 'timeout 12 sh -c "while :; do dd if=/dev/zero of=/srv/noise bs=1M count=64 conv=fsync; done"; rm -f /srv/noise' ;;
    logs) echo 'yes flood | head -c 65536 > /srv/flood.new; mv /srv/flood.new /srv/flood; sleep 12; rm /srv/flood' ;;
    forks) echo 'bomb() { bomb | bomb & }; (ulimit -t 12; timeout 12 sh -c "bomb() { bomb | bomb & }; bomb"; sleep 11)' ;;
  esac
}

step_measure() {
  local kind round address noisy
  address=$(of quiet overlay_ipv6)
  printf '%-8s %10s %10s %8s   ms, %s\n' noise quiet noisy ratio "$driver"
  for kind in $kinds; do
    : >"$home/$kind.quiet"
    : >"$home/$kind.noisy"
    for round in $(seq "$rounds"); do
      on 2 python3 bench/answers.py "$address" 8080 8 >>"$home/$kind.quiet"
      noisy=$(of noisy id)
      : >"$home/noise.log"
      operator exec "$noisy" --org dev --no-tty -- busybox sh -c "echo began; $(noise $kind)" >"$home/noise.log" 2>&1 </dev/null &
      # The start of the command line takes both cores for a second, and is no neighbour.
      await 60 grep -q "^began" "$home/noise.log" || { cat "$home/noise.log" >&2; fail "the noise did not run"; }
      on 2 python3 bench/answers.py "$address" 8080 8 >>"$home/$kind.noisy"
      # Noise ends as it likes, also with its VM.
      wait $! || true
      # Its children live on for a while.
      [ "$kind" != forks ] || operator restart --org dev --project bench --app noisy --env prod --wait --yes >"$home/restart.log" 2>&1 ||
        { cat "$home/restart.log" >&2; fail "the noisy instance did not start again"; }
    done
    python3 bench/answers.py --compare "$kind" "$home/$kind.quiet" "$home/$kind.noisy"
  done
  say "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
}

# OOM is told apart: the instance says it, not just an exit code.
step_memory() {
  deploy hungry '["sh", "-c", "sleep 5; busybox tail /dev/zero"]'
  expect_within 300 prints 'oom_killed' operator events query --org dev --project bench --app hungry --env prod --json
  of quiet id >/dev/null || fail "another instance suffered"
  say "an instance that takes more memory than it has: oom_killed"
}

run_steps neighbours
