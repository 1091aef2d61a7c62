#!/usr/bin/env bash
# ./dev test: runs the stages of scripts/stages.txt.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh

usage() {
  cat << 'EOF'
Usage: ./dev test                  the default stages
       ./dev test release          the default and all further stages
       ./dev test further MINUTES [BASE]
                                   the further stages that fit: one by rotation, then those that changes since the commit BASE affect
                                   (default: the commits of the last day)
       ./dev test STAGE [STEP...]  one stage; failover, failover_short, rented, sites and sites_short take the names of steps
       ./dev test rewrite FILE     the URL rewriter of sites on a file of cases (see sites/tests/rewrite_cases.py)

EOF
  awk -F ' *[|] *' '!/^#/ { gsub("`", ""); printf "  %-15s %-8s %2d min  %s\n", $1, $2, $3, $6 }' scripts/stages.txt
}

# stages_in SET_PATTERN
stages_in() { awk -F ' *[|] *' -v sets="^($1)\$" '!/^#/ && $2 ~ sets { print $1 }' scripts/stages.txt; }

# plan_further MINUTES [BASE]: the same commit always gets the same plan, also after a rebase or a merge.
plan_further() {
  local committed base
  committed=$(git log -1 --no-merges --format=%at)
  base=${2:-$(git rev-list -1 --before=$((committed - 86400)) HEAD)}
  git diff --name-only "${base:-HEAD}" | /usr/bin/python3 -B scripts/stages.py plan "$1" $((committed / 3600))
}

selection=${1:-all}
case " $* " in *" --help "* | *" -h "*) usage; exit ;; esac
case "$selection" in
  rewrite)
    [ $# = 2 ] || die "usage: ./dev test rewrite FILE"
    need_packages python
    root=$PWD
    cd "${VT_CALLER_DIRECTORY:-$OLDPWD}"
    PYTHONPATH=$root/sites/host exec python3 -B "$root/sites/tests/rewrite_cases.py" "$2"
    ;;
  all | release) [ $# -le 1 ] || die "./dev test $selection takes no arguments" ;;
  further) [[ ${2:-} =~ ^[0-9]+$ ]] || die "usage: ./dev test further MINUTES [BASE]" ;;
  *) grep -qxF -- "$selection" <<< "$(stages_in '.*')" || die "'$selection' is not a test stage; to list them: ./dev test --help" ;;
esac
if [ "$(id -u)" != 0 ] && [ "$selection" != fast ] && [ "$selection" != lint ]; then
  say "some tests create VMs and network devices: continuing with sudo"
  exec sudo -E "$0" "$@"
fi
need_packages build run test python
# The roles of a journey run for minutes, in which the optimizing compiler costs more than it saves. It gets only the hottest code.
export VT_JAVA_OPTIONS=${VT_JAVA_OPTIONS--XX:Tier4InvocationThreshold=200000 -XX:Tier4MinInvocationThreshold=20000 -XX:Tier4CompileThreshold=400000 \
  -XX:Tier4BackEdgeThreshold=400000 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining}

# Two modules at a time, for most tests wait more than they compute; how many JVMs a module's tests have, its pom.xml says.
stage_fast() {
  build_guest
  scripts/console.sh test
  /usr/bin/python3 -B -m pytest -q -c sites/pytest.ini sites/tests
  /usr/bin/python3 -B -m pytest -q -c scripts/pytest.ini scripts/tests
  maven -T 2 test
}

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
stage_lint() {
  [ -n "${lint_pid:-}" ] || { scripts/lint.sh; return; }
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
  maven -T 2 test -pl runtime,agent,edge,control -am -Dvt.excludedGroups=matrix -Dvt.groups=roles
}

stage_matrices() {
  build_all
  maven -T 2 test -Dvt.excludedGroups=kvm -Dvt.groups=matrix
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

# run_stage NAME [ARGUMENT...]
run_stage() {
  local began=$EPOCHSECONDS classes
  say "== $1"
  "stage_$1" "${@:2}"
  classes=$(/usr/bin/python3 -B scripts/stages.py slowest "$began")
  [ -z "$classes" ] || say "slowest classes:"$'\n'"$classes"
  say "== $1 ok, $((EPOCHSECONDS - began)) s"
  times+=("$(printf '%6d s  %s' $((EPOCHSECONDS - began)) "$1")")
}

run_default_stages() {
  start_lint
  for stage in $(stages_in default | grep -vx lint) lint; do run_stage "$stage"; done
}

times=()
case "$selection" in
  all) run_default_stages ;;
  release)
    run_default_stages
    for stage in $(stages_in further); do run_stage "$stage"; done
    ;;
  further)
    planned=$(plan_further "${@:2}")
    say "further stages: ${planned//$'\n'/ }"
    for stage in $planned; do run_stage "$stage"; done
    ;;
  *) run_stage "$@" ;;
esac
[ ${#times[@]} -le 1 ] || printf '%s\n' "all stages passed:" "${times[@]}" >&2
