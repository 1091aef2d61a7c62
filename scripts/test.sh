#!/usr/bin/env bash
# ./dev test: runs the stages of scripts/stages.txt.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh

usage() {
  cat << 'EOF'
Usage: ./dev test                  the default stages
       ./dev test extended         the stages that CI always runs after them, with the linters
       ./dev test release          the default, extended and further stages
       ./dev test further MINUTES [BASE]
                                   the further stages that fit: one by rotation, then those that changes since the commit BASE affect
                                   (default: the commits of the last day)
       ./dev test STAGE [STEP...]  one stage; failover_short, rented and sites_short take the names of steps
       ./dev test GROUP            the further stages named GROUP_*, such as cluster, sites or upgrade
       ./dev test rewrite FILE     the URL rewriter of sites on a file of cases (see sites/tests/rewrite_cases.py)

EOF
  awk -F ' *[|] *' '!/^#/ { gsub("`", ""); printf "  %-19s %-8s %2d min  %s\n", $1, $2, $3, $6 }' scripts/stages.txt
}

# stages_in SET_PATTERN
stages_in() { awk -F ' *[|] *' -v sets="^($1)\$" '!/^#/ && $2 ~ sets { print $1 }' scripts/stages.txt; }

# stages_of GROUP
stages_of() { stages_in further | awk -v prefix="$1_" 'index($0, prefix) == 1'; }

minutes_of() { awk -F ' *[|] *' -v name="$1" '$1 == name { print $3 }' scripts/stages.txt; }

# plan_further MINUTES [BASE]: the same commit always gets the same plan, also after a rebase or a merge.
plan_further() {
  local committed base
  committed=$(git log -1 --no-merges --format=%at)
  base=${2:-$(git rev-list -1 --before=$((committed - 86400)) HEAD)}
  git diff --name-only "${base:-HEAD}" | /usr/bin/python3 -B scripts/stages.py plan "$1" $((committed / 3600))
}

selection=${1:-all}
group=
case " $* " in *" --help "* | *" -h "*) usage; exit ;; esac
case "$selection" in
  rewrite)
    [ $# = 2 ] || die "usage: ./dev test rewrite FILE"
    need_packages python
    root=$PWD
    cd "${VT_CALLER_DIRECTORY:-$OLDPWD}"
    PYTHONPATH=$root/sites/host exec python3 -B "$root/sites/tests/rewrite_cases.py" "$2"
    ;;
  all | extended | release) [ $# -le 1 ] || die "./dev test $selection takes no arguments" ;;
  further) [[ ${2:-} =~ ^[0-9]+$ ]] || die "usage: ./dev test further MINUTES [BASE]" ;;
  *)
    if ! grep -qxF -- "$selection" <<< "$(stages_in '.*')"; then
      group=$(stages_of "$selection")
      [ -n "$group" ] || die "'$selection' is not a test stage; to list them: ./dev test --help"
      [ $# = 1 ] || die "the group $selection takes no arguments; to run single steps, call the journey in e2e"
    fi
    ;;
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

# In the extended stages, the linters get the CPU time that the tests leave idle, so lint is the last of them in the table.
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
  command -v micromamba >/dev/null || die "this stage needs micromamba, which installs PostgreSQL 17"
  build_all
  maven -T 2 test -pl runtime,agent,edge,control -am -Dvt.excludedGroups=matrix -Dvt.groups=roles
}

stage_matrices() {
  build_all
  maven -T 2 test -Dvt.excludedGroups=kvm -Dvt.groups=matrix
}

stage_e2e() { e2e/run.sh; }

stage_billing() {
  need_packages browser
  build_all
  e2e/billing.sh
}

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

stage_failover_nodes() {
  build_all
  e2e/failover.sh up workloads node_killed node_returns node_cut_off drain_and_leader_killed false_alarms summary
}

stage_failover_restore() {
  need_packages sitehost images
  build_all
  e2e/failover.sh up site workloads disks servers_destroyed restored_data backups summary
}

stage_stock() {
  need_packages stock
  build_all
  e2e/stock.sh
}

stage_routes() {
  need_packages routes
  command -v npm >/dev/null || need_packages console
  build_all
  e2e/routes.sh
}

stage_sleep() {
  need_packages browser
  build_all
  e2e/sleep.sh
}

stage_previews() {
  need_packages images browser previews
  command -v micromamba >/dev/null || die "this stage needs micromamba, which installs PostgreSQL 17"
  build_all
  e2e/previews.sh
}

stage_stacks() {
  need_packages stock compose
  build_all
  e2e/stacks.sh up launch restarts export without_vt
}

stage_stacks_apply() {
  need_packages stock
  build_all
  e2e/stacks.sh up launch export empty_cluster apply drift settings prune
}

stage_sso() {
  need_packages browser
  build_all
  e2e/sso.sh
}

prepare_postgres() {
  need_packages images browser
  command -v micromamba >/dev/null || die "this stage needs micromamba, which installs PostgreSQL 17 and 18"
  build_all
}

stage_postgres() {
  prepare_postgres
  e2e/postgres.sh up create store attach laptop restore before_deploy console node_loss growth delete
}

stage_postgres_upgrades() {
  prepare_postgres
  e2e/postgres.sh up create store attach upgrade major_upgrade import full_disk drill launch
}

stage_region_data() {
  prepare_postgres
  e2e/region-data.sh
}

stage_postgres_standby() {
  prepare_postgres
  e2e/postgres-standby.sh up create writer switchover resize console no_alerts restore forced remove
}

stage_postgres_failover() {
  prepare_postgres
  e2e/postgres-standby.sh up create writer faults no_servers
}

stage_sites_tools() {
  need_packages sitehost browser
  build_all
  VT_E2E_SITE_HOST=bare e2e/sites.sh up provision create staging configure first_site domain wrong_dns wildcard wp_cli magic_login caches \
    isolation sftp cron mail php_limits rules php_version cancel_and_reset server_crash unreachable_host delete
}

stage_sites_deploys() {
  need_packages sitehost
  build_all
  e2e/sites.sh up provision create staging deploy break_production faults interrupted_pause guilty_plugin
}

stage_sites_promotion() {
  need_packages sitehost
  build_all
  e2e/sites.sh up provision create staging update promote launch promote_settings late_rollback no_lost_order
}

stage_sites_imports() {
  need_packages sitehost
  build_all
  e2e/sites.sh up provision create staging backup_and_restore import bad_imports wpress multisite \
    agency_import private_content inert_copy recovery trusted_proxy
}

stage_sites_fleet() {
  need_packages sitehost
  build_all
  e2e/sites.sh up provision fleet_update uptime
}

stage_sites_moves() {
  need_packages sitehost
  build_all
  e2e/sites.sh up provision second_host shop_import failed_move move interrupted_moves lost_host returned_host
}

stage_grants() {
  need_packages browser
  build_all
  e2e/grants.sh
}

stage_sites_short() {
  need_packages sitehost browser
  build_all
  e2e/sites-short.sh "$@"
}

# Once for all stages of a run.
build_package() {
  [ -n "${packaged:-}" ] || scripts/package.sh
  packaged=yes
}

stage_install_upgrade() {
  need_packages install
  build_package
  e2e/install.sh machines first second laptop app upgrade reboot edge remove archive
}

stage_install_servers() {
  need_packages install
  build_package
  e2e/install.sh nixos machines ports first second laptop console_cli repeat certificate wildcard servers password
}

stage_portable() {
  need_packages portable
  build_all
  e2e/portable.sh
}

stage_rented() {
  need_packages install rented
  command -v npm >/dev/null || need_packages console
  use_seaweedfs
  # Named steps continue on the machines of an earlier run, which have the package.
  [ $# -gt 0 ] || build_package
  e2e/rented.sh "$@"
}

# VT_RELEASED_DIR would name one checkout for all releases.
stage_upgrade_b118_direct() {
  build_all
  VT_RELEASED_DIR='' e2e/upgrade.sh b118f669 direct
}

stage_upgrade_b118_raft() {
  build_all
  VT_RELEASED_DIR='' e2e/upgrade.sh b118f669 raft
}

stage_upgrade_cbc8_direct() {
  build_all
  VT_RELEASED_DIR='' e2e/upgrade.sh cbc874ef direct
}

stage_upgrade_cbc8_raft() {
  build_all
  VT_RELEASED_DIR='' e2e/upgrade.sh cbc874ef raft
}

stage_upgrade_6be5_direct() {
  prepare_postgres
  VT_RELEASED_DIR='' e2e/upgrade.sh 6be5845c direct
}

stage_upgrade_6be5_raft() {
  prepare_postgres
  VT_RELEASED_DIR='' e2e/upgrade.sh 6be5845c raft
}

stage_network_overlay() {
  build_all
  e2e/network.sh
}

stage_vm_access() {
  need_packages browser lan
  build_all
  e2e/vm-access.sh
}

stage_network_vms() {
  build_all
  e2e/address-change.sh
  e2e/vms.sh
}

stage_images_services() {
  need_packages images
  build_all
  e2e/registries.sh
  e2e/images.sh up serve
}

stage_images_database() {
  need_packages images
  build_all
  e2e/images.sh up database agent_killed backup restore move adopt
}

stage_vm_import() {
  need_packages images browser lan
  build_all
  e2e/vm-import.sh
}

stage_images_disk() {
  need_packages images
  build_all
  e2e/images.sh up disk
}

stage_vm_iso() {
  need_packages images browser iso
  build_all
  e2e/vm-iso.sh
}

stage_cluster_members() {
  build_all
  e2e/three-servers.sh
  e2e/voters.sh
}

stage_cluster_faults() {
  build_all
  e2e/full-disk.sh
  stage_faults
}

stage_cluster_api() {
  build_all
  e2e/grpc.sh
  e2e/authority.sh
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

stage_regions() {
  need_packages regions browser
  build_all
  e2e/regions.sh
}

stage_autoscale() {
  need_packages browser
  build_all
  e2e/autoscale.sh
}

stage_monitoring() {
  need_packages monitoring
  PATH=$PATH:$PWD/guest/build/mailpit/bin
  command -v mailpit >/dev/null || micromamba create -y -q -p "$PWD/guest/build/mailpit" --override-channels -c conda-forge mailpit >&2 ||
    die "this stage needs Mailpit: put it on the PATH, or micromamba, which installs it"
  build_all
  e2e/monitoring.sh
}

stage_raft() { maven test -Dvt.excludedGroups= -Dvt.groups=cluster; }

# stage_team [SEED [OPERATIONS]]
stage_team() {
  [[ $* =~ ^([0-9]+( [1-9][0-9]*)?)?$ ]] || die "usage: ./dev test team [SEED [OPERATIONS]]"
  maven -q test -pl simulation -am -Dvt.excludedGroups= -Dvt.groups=team -Dtest=TeamTest -Dsurefire.failIfNoSpecifiedTests=false \
    ${1:+"-Dvt.team.seed=$1"} ${2:+"-Dvt.team.operations=$2"}
}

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

# run_set SET
run_set() {
  [ "$1" != extended ] || start_lint
  for stage in $(stages_in "$1"); do run_stage "$stage"; done
}

times=()
case "$selection" in
  all) run_set default ;;
  extended) run_set extended ;;
  release)
    run_set default
    run_set extended
    run_set further
    ;;
  further)
    planned=$(plan_further "${@:2}")
    say "further stages: ${planned//$'\n'/ }"
    deadline=$((SECONDS + $2 * 60))
    for stage in $planned; do
      # The half minute keeps the first stage from being skipped when it needs all of the time.
      if [ $((SECONDS + $(minutes_of "$stage") * 60)) -le $((deadline + 30)) ]; then
        run_stage "$stage"
      else
        say "== $stage skipped: earlier stages took longer than planned"
      fi
    done
    ;;
  *)
    for stage in ${group:-$selection}; do run_stage "$stage" "${@:2}"; done
    ;;
esac
[ ${#times[@]} -le 1 ] || printf '%s\n' "all stages passed:" "${times[@]}" >&2
