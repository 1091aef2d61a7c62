#!/usr/bin/env bash
# Upgrades an installation of the oldest release to this checkout, role by role: through every release (chain), or directly (jump).
# A managed database is slow under emulation, so it has a path of its own (database), which starts at the first release that has one.
# The VMs must keep running, the data and backups must open, and the previous client, agent and edge must work against each new server.
# Needs root, a mirror of Debian, a built program (./dev build) and the project's git history. The database also needs micromamba.
# e2e/upgrade.sh chain|jump|database direct|raft [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh

# Oldest first. Each has a populate_RELEASE in upgrade/data.sh.
releases=(b118f669 cbc874ef 6be5845c)

path=${1:-} mode=${2:-}
[[ "$path $mode" =~ ^(chain|jump|database)\ (direct|raft)$ ]] || die "usage: e2e/upgrade.sh chain|jump|database direct|raft [STEP...]"
oldest=${releases[0]}
case $path in
  jump) releases=("$oldest") ;;
  database) releases=("${releases[@]:2}") ;;
esac
first=${releases[0]}
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-upg-$path}
hosts_count=1
nodes=(1)
edges=(1)
nodes_begin upgrade
source e2e/postgres/common.sh
source e2e/upgrade/build.sh
source e2e/upgrade/data.sh

export VT_ORG=dev VT_PROJECT=sample VT_ENV=prod
# The oldest release recognizes its registry by the text of its listen address, which is unambiguous only for IPv4.
address=192.0.2.1
registry=$address:8440
api_urls=https://$registry
image=$registry/dev/hello:1
server_flags=(--mode "$mode" --listen "$registry" --grpc-listen '[fd99::1]:8441')
[ "$mode" = direct ] || server_flags+=(--raft-listen "$address:8442")

all_steps() {
  local release
  printf '%s\n' build up
  for release in "${releases[@]}"; do
    [ "$release" = "$first" ] || printf '%s\n' {server,agent}_"$release"
    printf '%s\n' {populate,back_up}_"$release"
  done
  printf '%s\n' server_current agent_current
  case $path in
    jump) printf '%s\n' config restore_volume restore_server ;;
    database) printf '%s\n' database continuous_backup restore_server restore_store ;;
    chain)
      printf '%s\n' package_layout billing audit_export shop project_export sites restore_vms config restore_volume
      printf '%s\n' continuous_backup restore_server restore_store
      ;;
  esac
}

# Defines the steps that every version has. The version of this checkout is called "current".
define_steps() {
  local previous=$first version
  for version in "${releases[@]:1}" current; do
    eval "step_populate_$previous() { use $previous; populate_$previous; }"
    eval "step_back_up_$previous() { back_up $previous; }"
    eval "step_server_$version() { upgrade_server $previous $version; }"
    eval "step_agent_$version() { upgrade_agent $version; }"
    previous=$version
  done
}

checkout() { readlink -e "$home/versions/$1"; }

# use VERSION: selects the program and the kernel bundle for the client and for roles that start from now on.
use() {
  vt_program=$(checkout "$1")/vt
  bundle_link=$(checkout "$1")/guest/build/bundle
  # The oldest release reaches its own registry only if Java trusts the cluster's CA, or with --dev, which a Raft server can never drop.
  unset JAVA_TOOL_OPTIONS
  [ "$1" != "$oldest" ] || [ ! -f "$home/trust.p12" ] ||
    export JAVA_TOOL_OPTIONS="-Djavax.net.ssl.trustStore=$home/trust.p12 -Djavax.net.ssl.trustStorePassword=changeit"
}

serves() { on 1 curl -sf --max-time 2 --cacert "$home/server/ca.pem" "$api_urls/readyz" -o /dev/null; }

# restart_server VERSION [DIRECTORY]
restart_server() {
  stop_role TERM server
  use "$1"
  role server 1 server run --data-dir "${2:-$home/server}" "${server_flags[@]}"
  expect_within 300 serves
}

deploy() { operator deploy --app "$1" --manifest "$(checkout "$first")/samples/$1/vt.toml" --image "$image" --yes --wait --wait-timeout 5m; }
in_keeper() { operator exec --app keeper --process keeper --no-tty -- "$@"; }
# in_vm RELEASE COMMAND...: in the VM that the release created.
in_vm() { operator vms console "machine-$1" --no-tty -- "${@:2}"; }
answers() { prints 'secrets DATABASE_URL' on 1 curl -sf -g --max-time 5 'http://[fd99::1]:8080/'; }

# instances APP_PATTERN: prints those that are not stopped, one per line. Every app has one environment.
instances() {
  local org apps app env
  org=/v1/orgs/$(api /v1/orgs | jq -er '.items[0].id') || return
  apps=$(api "$org/apps" | jq -er --arg pattern "$1" '.items[] | select(.name | test($pattern)).id') || return
  for app in $apps; do
    env=$(api "$org/apps/$app/envs" | jq -er '.items[0].id') || return
    api "$org/envs/$env/instances" | jq -c '.items[] | select(.status != "stopped")' || return
  done
}
one_instance() { instances "$1" | jq -es 'length == 1' >/dev/null; }

# What an upgrade must not change: the VMs' processes, the instances and their boots.
running() {
  local pid
  # The agent briefly runs a VM of its own to create a template.
  for pid in $(vm_pids 1 | sort -u); do
    if grep -qsE '/vt-vms-[^/]+/(inst|vm|standby)_' "/proc/$pid/cgroup"; then echo "$pid"; fi
  done
  instances . | jq -c '[.id, .status, .boot_id]' | sort || return
  api /v1/vms | jq -c '.items[] | [.id, .status, .overlay_ipv6]' | sort
}
record_running() {
  running >"$home/running" || fail "the instances and VMs could not be listed"
  cat "$home/running" >&2
  [ "$(grep -c '^[0-9]' "$home/running")" -ge 3 ] || fail "the processes of the VMs were not found"
}
unchanged() { running >"$home/running.now" && cmp -s "$home/running" "$home/running.now"; }

# The installation works as before, and deploying the same manifests again changes nothing.
check() {
  expect_within 120 online 1
  expect_within 60 answers
  expect_within 60 prints '^written once$' in_keeper cat /data/file
  local app saved
  for saved in "$home"/saved/*; do expect_within 30 prints '^kept$' in_vm "${saved##*/}" cat /srv/mine; done
  for app in hello keeper; do
    expect_exit 0 deploy $app
    [ "$(operator releases list --app $app --format ids | wc -l)" = 1 ] || fail "the unchanged manifest of $app became a new release"
    expect_exit 0 operator status --app $app
    expect_exit 0 operator logs --app $app
    expect_exit 0 operator instances list --app $app
  done
  expect_exit 0 operator nodes list
  expect_exit 0 operator vms list
  expect_exit 0 operator cluster status --json
  await 30 unchanged || { diff "$home/running" "$home/running.now" >&2; fail "something was restarted"; }
  expect_exit 0 operator cluster verify
}

step_build() {
  local release dir
  mkdir -p "$home/versions"
  ln -sfT "$PWD" "$home/versions/current"
  for release in "${releases[@]}"; do
    dir=$(release_dir "$release")
    ln -sfT "$dir" "$home/versions/$release"
  done
  samples/hello/build.sh 1 >&2
  [ "$path" != database ] || build_images postgres17
}

step_up() {
  # The key of suspended instances must outlive the agent's mount namespace, as on a systemd host.
  mount --mkdir -t tmpfs -o mode=0700 tmpfs "$run/1/secrets"
  hosts_up
  on 1 ip address add $address dev lo
  restart_server "$first"
  sign_in
  if [ "$first" = "$oldest" ]; then
    expect_exit 0 "$JAVA_HOME/bin/keytool" -importcert -noprompt -file "$home/ca.pem" -keystore "$home/trust.p12" -storepass changeit
    restart_server "$oldest"
  fi
  join_machines
}

all_stored() {
  prints '^true$' jq '.state == "current" and .last_event_id == .head_event_id and .blobs_queued == 0' <(api /v1/cluster/continuous-backup)
}

# back_up RELEASE: creates a VM, and one backup of each kind that the release has.
back_up() {
  local dir=$home/saved/$1
  use "$1"
  mkdir -p "$dir"
  expect_exit 0 operator vms create "machine-$1" --image "$image" --memory 128Mi --disk 512Mi --start
  expect_exit 0 operator wait vm "machine-$1" --wait-timeout 3m
  in_vm "$1" sh -c 'echo kept >/srv/mine && busybox sync'
  operator backups create --volume keeper-prod-data --yes --format ids >"$dir/volume-backup"
  expect_exit 0 operator wait backup "$(cat "$dir/volume-backup")" --for succeeded --wait-timeout 3m
  on 1 "$vt_program" server backup --data-dir "$home/server" --out "$dir/server.backup" >&2
  if [ "$1" != "$oldest" ]; then
    expect_exit 0 operator vms backup "machine-$1" --wait
    expect_within 180 all_stored
    mkdir "$dir/store"
    cp -a "$home/backups/control-plane" "$dir/store"
  fi
  record_running
}

feature_level() { api /v1/cluster | jq -er .feature_level; }
level_above() { [ "$(feature_level)" -gt "$1" ]; }

# upgrade_server FROM TO
upgrade_server() {
  local level
  level=$(feature_level)
  restart_server "$2"
  use "$1"
  expect_within 120 level_above "$level"
  check
  # The previous agent also starts what the new server plans.
  expect_exit 0 operator restart --app hello --process web --yes --wait --wait-timeout 5m
  expect_within 60 one_instance hello
  record_running
}

# upgrade_agent TO: and the edge.
upgrade_agent() {
  stop_role TERM agent-1
  stop_role TERM edge-1
  use "$1"
  start_agent 1
  start_edge 1
  check
}

# package_layout CHECKOUT: the users, directories and configuration files that an installed package relies on.
package_layout() {
  (cd "$1/distribution/packaging/systemd" &&
    grep -E '^(User|StateDirectory|RuntimeDirectory|ConditionPathExists)=' ./*.service && grep '^[a-zA-Z]' sysusers.conf tmpfiles.conf) | sort
}

# The oldest release had no package.
step_package_layout() {
  local release
  for release in "${releases[@]:1}"; do
    package_layout "$(checkout "$release")" >"$work/before"
    expect_text "$work/before" 'StateDirectory=vt/server'
    package_layout . | comm -23 "$work/before" - >"$work/lost"
    [ ! -s "$work/lost" ] || fail "the package lacks these parts of $release: $(cat "$work/lost")"
  done
}

set_keys() { operator config get --json | jq -r '.item.set_keys | . - ["backup.segment_every_seconds"] | join(" ")'; }
# Prints the keys that differ from the defaults of this version although they are not set.
outdated_keys() {
  operator config diff 0 --json | jq -r '.item | (.changes | map(.path)) - .set_keys | join(" ")'
}

# Only what was set under a release counts as set. All other keys, including new ones, have the new defaults.
step_config() {
  local release items=150
  use current
  expect_within 60 prints '^$' outdated_keys
  expect_equal "$(set_keys)" "backup.stores limits.reads_per_minute limits.writes_per_minute" "the keys that count as set"
  expect_exit 0 operator config unset limits.writes_per_minute
  # An older client sends back every key.
  for release in "${releases[@]}"; do
    use "$release"
    expect_exit 0 operator config set limits.page_items=$((items--))
    use current
    expect_equal "$(set_keys)" "backup.stores limits.page_items limits.reads_per_minute" "the keys that count as set after $release set one"
  done
}

step_restore_vms() {
  local release
  use current
  for release in "${releases[@]:1}"; do
    in_vm "$release" sh -c 'echo changed >/srv/mine'
    expect_exit 0 operator vms stop "machine-$release" --wait
    expect_exit 0 operator vms restore "machine-$release" --start --wait --yes
    expect_within 120 prints '^kept$' in_vm "$release" cat /srv/mine
  done
}

step_restore_volume() {
  local release restore volume=keeper-prod-data
  use current
  for release in "${releases[@]}"; do
    in_keeper sh -c 'echo written later >/data/file'
    restore=$(operator restores create --backup "$(cat "$home/saved/$release/volume-backup")" --name "from-$release" --yes --format ids)
    expect_exit 0 operator wait restore "$restore" --for succeeded --wait-timeout 3m
    expect_exit 0 operator scale keeper=0 --app keeper --yes --wait --wait-timeout 2m
    expect_exit 0 operator volumes replace "$volume" "from-$release" --yes
    expect_exit 0 operator scale keeper=1 --app keeper --yes --wait --wait-timeout 5m
    expect_within 60 prints '^written once$' in_keeper cat /data/file
    volume=from-$release
  done
}

step_continuous_backup() { expect_within 180 all_stored; }

# restore_server RELEASE FLAG...: replaces the server with one that is restored from a backup of the release.
restore_server() {
  use current
  stop_role TERM server
  rm -rf "$home/restored"
  expect_exit 0 on 1 ./vt server restore --data-dir "$home/restored" --master-key-file "$home/server/master.key" "${@:2}"
  cat "$work/err" "$work/out" >&2
  expect_no_match ' WARN ' "$work/err" "$work/out"
  restart_server current "$home/restored"
  expect_within 60 prints DATABASE_URL operator secrets list --app hello
  expect_within 30 prints "machine-$1" operator vms list
  expect_exit 0 operator cluster verify
  # The machines have now seen a recovery that the other backups lack, and would ask for another one.
  stop_role TERM agent-1
  stop_role TERM edge-1
}

step_restore_server() {
  local release
  for release in $(printf '%s\n' "${releases[@]}" | tac); do
    restore_server "$release" --from "$home/saved/$release/server.backup"
  done
}

step_restore_store() {
  local release
  for release in "${releases[@]}"; do
    [ "$release" != "$oldest" ] || continue
    restore_server "$release" --from-store "dir:$home/saved/$release/store"
    expect_within 30 prints succeeded operator vms backups "machine-$release"
    step_sites
  done
}

define_steps
run_steps "upgrade ($path, $mode)" "${@:3}"
