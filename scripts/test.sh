#!/usr/bin/env bash
# ./dev test [STAGE]: lint, fast, e2e, console, sites_short, servers and failover_short (all, the default, and what CI runs), or one of them.
#   lint     formatter, Error Prone, NullAway, declared dependencies, and the linters of scripts and the console
#   fast     unit, property, golden and PostgreSQL tests
#   slow     the guest's tests under sanitizers and fuzzers, real VM boots, the Firecracker and container drivers, packet filters, restic; not in all
#   e2e      the whole scenario on the real program
#   console  the web console in headless Chromium, from the first run to a rollback, in production mode
#   sites_short  a site host is provisioned; in the console, a site is created, cloned, promoted past a block and opened by magic login
#   servers  three servers as hosts of their own, their leader killed under clients whose histories are checked; then each replays its log, and all have the same
#   failover_short  one of two nodes dies; its instance and its HA VM return on the other
#   failover [STEP...] three servers and three nodes under load: a node is killed, cut off and drained, and all servers are restored; not in all
#   stock    PostgreSQL and a Python app from two registries get an HTTPS address, on five hosts in production mode; not in all, because it takes minutes
#   sites    [STEP...] WordPress operations on a site host with systemd, from provisioning to promotion; not in all, because it takes minutes
#   install  the packages on fresh machines with systemd, by the commands of the manual; an upgrade under load, a reboot and a removal; not in all
#   rented   [STEP...] the package on Debian 13 with IPv4 only: an app and a VM on two emulated hosts with real KVM, then the app in containers; not in all
#   upgrade  an installation of each released version is upgraded role by role; not in all, because it builds those versions
#   network  three nodes and two edges as hosts of their own; not in all, because it takes minutes
#   images   nginx, Redis, a JVM and PostgreSQL from Debian's packages, and a database that is backed up and restored on another node under load;
#            a disk with Debian, booted by UEFI; not in all, because it makes the images first
#   cluster  servers as processes: joined, killed, removed, recovered; from one voter to five and back; gRPC; another certificate authority; then a
#            minute of random faults, whose seed it prints; not in all, because it takes minutes
#   monitoring  Prometheus scrapes every role, alerts fire and clear, and an OTLP receiver gets the metrics and a trace; not in all
#   recovery what is left of a cluster goes on, from one server of three and from a backup, with an agent that saw more; not in all
#   raft     the log and the servers of a Raft group in one process, killed at every step; not in all, because it takes minutes
#   kvm      VM boots under Firecracker, where KVM and pinned programs are (docs/guides/firecracker.md)
#   roles    the QEMU driver, and the agent, the edge and the server as processes, in more depth than e2e; not in all
#   matrices faults at every step (disk errors, kills, a full disk, failed migrations), limits and timeouts at full size, long simulations; not in all
#   soak     a thousand instances come and go, as VMs and as containers, and the node does not grow; not in all, because it takes minutes
#   faults   [SEED [SECONDS [KIND,...]]] three servers in network namespaces under random faults, and checkers of what their clients saw
#   rewrite  FILE: the URL rewriter of sites on a file of cases
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
case "${1:-all}" in
  rewrite)
    [ $# = 2 ] || die "usage: ./dev test rewrite FILE"
    need_packages python
    root=$PWD
    cd "${VT_CALLER_DIRECTORY:-$OLDPWD}"
    PYTHONPATH=$root/sites/host exec python3 -B "$root/sites/tests/rewrite_cases.py" "$2"
    ;;
  all) stages=(fast e2e console sites_short servers failover_short lint_result) ;;
  lint | fast | slow | e2e | console | sites_short | servers | failover_short | failover | stock | install | rented | sites | upgrade | network | images | cluster | recovery | monitoring | raft | kvm | s3 | roles | matrices | soak | faults) stages=("$1") ;;
  *) die "./dev test takes all, lint, fast, slow, e2e, console, sites_short, servers, failover_short, failover, stock, install, rented, sites, upgrade, network, images, cluster, recovery, monitoring, raft, kvm, s3, roles, matrices, soak or faults, not '$1'" ;;
esac
if [ "$(id -u)" != 0 ] && [ "${stages[*]}" != fast ] && [ "${stages[*]}" != lint ]; then
  say "some tests make VMs and network devices: going on with sudo"
  exec sudo -E "$0" "$@"
fi
need_packages build run test python

# Two modules at a time, for most tests wait more than they compute; how many JVMs a module's tests have, its pom.xml says.
stage_fast() {
  build_guest
  scripts/console.sh test
  /usr/bin/python3 -B -m pytest -q -c sites/pytest.ini sites/tests
  maven -T 2 test
}

stage_lint() { scripts/lint.sh; }

# In a whole run, the linters get the CPU time that the tests leave idle, and their result is the last stage.
lint_log=target/lint.log
start_lint() {
  need_packages lint
  # The tests would otherwise install the same npm packages at the same time.
  scripts/console.sh build
  mkdir -p target
  # Where the kernel schedules each session as a group, only the priority of the group counts against other sessions.
  setsid sh -c '[ ! -w /proc/self/autogroup ] || echo 19 > /proc/self/autogroup; exec chrt --idle 0 scripts/lint.sh' > $lint_log 2>&1 < /dev/null &
  lint_pid=$!
  trap 'kill -- "-$lint_pid" 2>/dev/null' EXIT
}
stage_lint_result() {
  trap - EXIT
  wait "$lint_pid" || { cat $lint_log >&2; die "lint failed; ./dev lint runs it alone"; }
}

stage_slow() {
  guest/test.sh
  build_all
  maven -T 2 test -Dvt.excludedGroups=matrix -Dvt.groups=slow
}

stage_roles() {
  build_all
  maven -T 2 test -pl agent,edge,control -am -Dvt.excludedGroups=matrix -Dvt.groups=roles
}

stage_matrices() {
  build_all
  maven -T 2 test -Dvt.excludedGroups= -Dvt.groups=matrix
}

stage_e2e() { e2e/run.sh; }

stage_console() {
  need_packages browser
  build_all
  e2e/console.sh
}

# The plan of this seed begins with the leader, killed with its database, and then the next leader, killed alone (FaultPlanTest).
# That writes go on, on a machine that may be busy; how soon, say faults.
stage_servers() { VT_FAULTS_GAP_SECONDS=30 stage_faults 14 8 KILL_9; }

stage_failover_short() {
  build_all
  e2e/failover-short.sh "$@"
}

stage_failover() {
  need_packages sitehost images
  build_all
  e2e/failover.sh "$@"
}

stage_stock() {
  need_packages stock
  build_all
  e2e/stock.sh
}

stage_sites() {
  need_packages sitehost browser
  build_all
  VT_E2E_SITE_HOST=bare e2e/sites.sh "$@"
}

stage_sites_short() {
  need_packages sitehost browser
  build_all
  e2e/sites-short.sh "$@"
}

stage_install() {
  need_packages install
  scripts/package.sh
  e2e/install.sh
}

stage_rented() {
  need_packages install rented
  command -v npm >/dev/null || need_packages console
  use_seaweedfs
  # Named steps continue on the machines of an earlier run, which have the package.
  [ $# -gt 0 ] || scripts/package.sh
  e2e/rented.sh "$@"
}

stage_upgrade() {
  build_all
  # It would name one checkout for both releases.
  unset VT_RELEASED_DIR
  e2e/upgrade.sh b118f669 direct
  e2e/upgrade.sh b118f669 raft
  e2e/upgrade.sh cbc874ef direct
  e2e/upgrade.sh cbc874ef raft
}

stage_network() {
  build_all
  e2e/network.sh
  e2e/address-change.sh
  e2e/vms.sh
}

stage_images() {
  need_packages images test
  build_all
  e2e/registries.sh
  e2e/images.sh
}

stage_cluster() {
  build_all
  e2e/three-servers.sh
  e2e/voters.sh
  e2e/full-disk.sh
  e2e/grpc.sh
  e2e/authority.sh
  stage_faults "$@"
}

stage_recovery() {
  build_all
  e2e/recovery.sh
}

# Sets $weed to SeaweedFS, an S3 store: from the PATH, or else from conda-forge.
use_seaweedfs() {
  local own=$PWD/guest/build/seaweedfs
  weed=$(command -v weed) || weed=$own/bin/weed
  [ -x "$weed" ] || micromamba create -y -q -p "$own" --override-channels -c conda-forge seaweedfs >&2 ||
    die "this stage needs SeaweedFS: put weed on the PATH, or micromamba, which installs it"
  export weed
}

stage_s3() {
  use_seaweedfs
  e2e/run.sh up secrets volume s3
}

stage_monitoring() {
  need_packages monitoring
  build_all
  e2e/monitoring.sh
}

stage_raft() { maven test -Dvt.excludedGroups= -Dvt.groups=cluster; }

stage_kvm() {
  build_guest
  maven test -pl runtime -am -Dvt.excludedGroups= -Dvt.groups=kvm -Dsurefire.failIfNoSpecifiedTests=false
}

stage_soak() {
  build_guest
  maven test -pl agent -am -Dvt.excludedGroups= -Dvt.cycles=1000 -Dtest='AgentOn*Test#instancesComeAndGo*' -Dsurefire.failIfNoSpecifiedTests=false
}

stage_faults() {
  build_all
  maven -q compile -pl simulation -am
  e2e/faults.sh "$@"
}

[ "${1:-all}" != all ] || start_lint
for stage in "${stages[@]}"; do
  say "== $stage"
  began=$SECONDS
  "stage_$stage" "${@:2}"
  say "== $stage ok, $((SECONDS - began)) s"
done
