#!/usr/bin/env bash
# ./dev bench [loop|boot|neighbours|rootfs|append|age|lag|api|raft|scheduler|edge|http]: measures on this machine and prints its load beside the figures. Never a gate.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
need_packages build run test
use_jdk
run() {
  say "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
  # In one run, so that the other modules are taken from this tree.
  maven -q compile dependency:build-classpath -pl bench -am -Dmdep.outputFile=target/classpath -Dmdep.includeScope=runtime
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "bench/target/classes:$(cat bench/target/classpath)" "dev.vt.bench.$1" "${@:2}"
}
case "${1:-append}" in
  loop) exec scripts/bench-loop.sh "${@:2}" ;;
  append) run AppendBench "${@:2}" ;;
  age) run AgeBench "${@:2}" ;;
  lag) run ViewLagBench "${@:2}" ;;
  api) exec scripts/bench-api.sh "${@:2}" ;;
  raft)
    need_packages rival
    ETCD=$(command -v etcd) run RaftBench "${@:2}"
    ;;
  boot)
    [ "$(id -u)" = 0 ] || die "this bench boots VMs: run it as root (sudo ./dev bench boot)"
    build_all
    exec ./vt bench boot --kernel-bundle "$(readlink -f $bundle_link)" "${@:2}"
    ;;
  footprint | sites | postgres | sleep)
    [ "$(id -u)" = 0 ] || die "this bench creates network namespaces: run it as root (sudo ./dev bench $1)"
    [ "$1" != sites ] || need_packages sitehost rival
    [ "$1" != postgres ] || need_packages images
    build_all
    exec "bench/$1.sh" "${@:2}"
    ;;
  fleet)
    [ "$(id -u)" = 0 ] || die "this bench creates network namespaces: run it as root (sudo ./dev bench fleet)"
    need_packages browser
    build_all
    maven -q compile -pl bench -am
    exec bench/fleet.sh "${@:2}"
    ;;
  neighbours) exec scripts/bench-neighbours.sh "${@:2}" ;;
  unready) exec scripts/bench-unready.sh "${@:2}" ;;
  rootfs) exec scripts/bench-rootfs.sh "${@:2}" ;;
  rootfs-java) run RootfsBench "${@:2}" ;;
  scheduler) run SchedulerBench "${@:2}" ;;
  edge) exec scripts/bench-edge.sh "${@:2}" ;;
  http) exec scripts/bench-http.sh "${@:2}" ;;
  *) die "./dev bench takes loop, boot, neighbours, unready, rootfs, append, age, lag, api, footprint, fleet, sites, postgres, sleep, raft, scheduler, edge or http, not '$1'" ;;
esac
