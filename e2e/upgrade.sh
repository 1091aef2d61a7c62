#!/usr/bin/env bash
# Upgrades an installation of a released version role by role. Its VMs must keep running, its data must open whole, and the released
# client, agent and edge must work against the new server. Needs root, a built program (./dev build) and the project's git history.
# e2e/upgrade.sh RELEASE direct|raft [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# VT_RELEASED_DIR may name a built checkout of that release.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
release=${1:?the released commit: b118f669, cbc874ef or 6be5845c}
mode=${2:?the mode of the log: direct or raft}
released=${VT_RELEASED_DIR:-$PWD/guest/build/released-$release}
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-upg}
hosts_count=1
nodes=(1)
edges=(1)
nodes_begin upgrade
source e2e/postgres/common.sh
source e2e/upgrade/data.sh

export VT_ORG=dev VT_PROJECT=sample VT_ENV=prod
current=$PWD

case $release in
  b118f669)
    # This release can pull from its own registry only with --dev, which serves plain HTTP.
    registry=127.0.0.1:8440 api_urls=http://127.0.0.1:8440 server_flags=(--dev)
    operator() {
      on 1 env VT_SERVER="$api_urls" XDG_CONFIG_HOME="$home/client" XDG_DATA_HOME="$home/client" XDG_STATE_HOME="$home/client" "$vt_program" "$@"
    }
    serves() { on 1 curl -sf --max-time 2 "$api_urls/readyz" -o /dev/null; }
    all_steps() { printf '%s\n' build up populate server agent config restore_volume restore_server; }
    ;;
  cbc874ef | 6be5845c)
    server_flags=(--listen '[::]:8440' --advertise fd99::1)
    [ "$mode" = direct ] || server_flags+=(--raft-listen '[fd99::1]:8442')
    serves() { on 1 curl -sf -g --max-time 2 --cacert "$home/server/ca.pem" "$api_urls/readyz" -o /dev/null; }
    all_steps() {
      printf '%s\n' build package_layout up populate populate_more
      [ "$release" = cbc874ef ] || printf '%s\n' populate_database populate_shop populate_exports
      printf '%s\n' server agent
      [ "$release" = cbc874ef ] || printf '%s\n' billing audit_export shop database project_export
      printf '%s\n' config sites restore_volume restore_vm continuous_backup restore_server restore_store
    }
    ;;
  *) die "$release is not a release; use b118f669, cbc874ef or 6be5845c" ;;
esac
image=$registry/dev/hello:1

# Selects the program and the kernel bundle for the client and for roles that start from now on.
use() { vt_program=$1/vt bundle_link=$1/guest/build/bundle; }

start_server() { role server 1 server run --data-dir "${1:-$home/server}" --mode "$mode" --grpc-listen '[fd99::1]:8441' "${server_flags[@]}"; }

deploy() { operator deploy --app "$1" --manifest "$released/samples/$1/vt.toml" --image "$image" --yes --wait --wait-timeout 5m; }
in_keeper() { operator exec --app keeper --process keeper --no-tty -- "$@"; }
answers() { prints 'secrets DATABASE_URL' on 1 curl -sf -g --max-time 5 'http://[fd99::1]:8080/'; }

# What an upgrade must not change: the VMs' processes, the instances and their boots.
running() {
  local app pid
  # The agent briefly runs a VM of its own to make a template.
  for pid in $(vm_pids 1 | sort -u); do
    ! grep -qsE '/vt-vms-[^/]+/(inst|vm|standby)_' "/proc/$pid/cgroup" || echo "$pid"
  done
  for app in $(operator apps list --format ids); do
    operator instances list --app "$app" --env "$(operator envs list --app "$app" --format ids)" --json | jq -c '.items[] | select(.status != "stopped") | [.id, .status, .boot_id]'
  done
  operator vms list --json | jq -c '.items[] | [.id, .status, .overlay_ipv6]'
}
unchanged() { running >"$home/running.now" && cmp -s "$home/running" "$home/running.now"; }

# The installation works as before, and deploying the same manifests again changes nothing.
check() {
  expect_within 120 online 1
  expect_within 60 answers
  expect_within 60 prints '^written once$' in_keeper cat /data/file
  expect_within 30 prints '^kept$' operator vms console machine --no-tty -- cat /srv/mine
  local app
  for app in hello keeper; do
    expect_exit 0 deploy $app
    [ "$(operator releases list --app $app --format ids | wc -l)" = 1 ] || fail "the unchanged manifest of $app became a new release"
    expect_exit 0 operator status --app $app
    expect_exit 0 operator logs --app $app
  done
  await 30 unchanged || { diff "$home/running" "$home/running.now" >&2; fail "something was restarted"; }
  expect_exit 0 operator cluster verify
}

step_build() {
  [ ! -f "$released/$dist/built" ] || return 0
  mkdir -p "$released"
  git archive "$release" | tar -x -C "$released"
  "$released/dev" build
}

# package_layout CHECKOUT: the users, directories and configuration files that an installed package relies on.
package_layout() {
  (cd "$1/distribution/packaging/systemd" &&
    grep -E '^(User|StateDirectory|RuntimeDirectory|ConditionPathExists)=' ./*.service && grep '^[a-zA-Z]' sysusers.conf tmpfiles.conf) | sort
}

step_package_layout() {
  package_layout "$released" >"$work/before"
  expect_text "$work/before" 'StateDirectory=vt/server'
  package_layout "$current" | comm -23 "$work/before" - >"$work/lost"
  [ ! -s "$work/lost" ] || fail "the package no longer has: $(cat "$work/lost")"
}

step_up() {
  use "$released"
  # The key of suspended instances must outlive the agent's mount namespace, as on a systemd host.
  [ "$release" != 6be5845c ] || mount --mkdir -t tmpfs -o mode=0700 tmpfs "$run/1/secrets"
  cluster_up
}

step_populate() {
  use "$released"
  samples/hello/build.sh 1 >&2
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
  operator projects create sample >/dev/null
  local app backup
  for app in hello keeper; do
    operator apps create $app >/dev/null
    operator envs create prod --app $app >/dev/null
    printf 'correct horse' | operator secrets set DATABASE_URL=- --app $app >/dev/null
    expect_exit 0 deploy $app
  done
  in_keeper sh -c 'echo written once >/data/file'
  mkdir "$home/backups"
  operator config set "backup.stores=[\"main=dir:$home/backups\"]" >/dev/null
  backup=$(operator backups create --volume keeper-prod-data --yes --format ids)
  expect_exit 0 operator wait backup "$backup" --for succeeded --wait-timeout 3m
  echo "$backup" >"$home/backup-id"
  expect_exit 0 operator vms create machine --image "$image" --memory 128Mi --disk 512Mi --start
  expect_exit 0 operator wait vm machine --wait-timeout 3m
  operator vms console machine --no-tty -- sh -c 'echo kept >/srv/mine'
  on 1 "$vt_program" server backup --data-dir "$home/server" --out "$home/server.backup" >&2
  running | tee "$home/running" >&2
  [ "$(grep -c '^[0-9]' "$home/running")" -ge 3 ] || fail "the processes of the VMs were not found"
}

all_stored() {
  operator cluster backups status --json | jq -e '.item | .state == "current" and .last_event_id == .head_event_id and .blobs_queued == 0' >/dev/null
}
sites_data() { operator sites settings get --json && operator site-hosts get web1 --json | jq '.item | {id, address, public_key}'; }

# What b118f669 did not have: VM backups, sites and the continuous backup.
step_populate_more() {
  use "$released"
  operator vms console machine --no-tty -- busybox sync
  expect_exit 0 operator vms backup machine --wait
  expect_exit 0 operator sites settings set --preview-domain preview.example.test
  expect_exit 0 operator site-hosts add web1 --address fd99::1 --user admin
  sites_data >"$home/sites"
  operator config set backup.segment_every_seconds=10 >/dev/null
  expect_within 180 all_stored
  mkdir "$home/released-store"
  cp -a "$home/backups/control-plane" "$home/released-store"
}

feature_level() { operator cluster status --json | jq -er .item.feature_level; }
level_above() { [ "$(feature_level)" -gt "$1" ]; }

step_server() {
  local level
  use "$released"
  level=$(feature_level)
  stop_role TERM server
  use "$current"
  start_server
  expect_within 300 serves
  use "$released"
  expect_within 120 level_above "$level"
  check
  # The released agent also starts what the new server plans.
  expect_exit 0 operator restart --app hello --process web --yes --wait --wait-timeout 5m
  expect_within 60 one_instance hello
  running >"$home/running"
}
one_instance() { operator instances list --app "$1" --json | jq -e '[.items[] | select(.status != "stopped")] | length == 1' >/dev/null; }

step_agent() {
  stop_role TERM agent-1
  stop_role TERM edge-1
  use "$current"
  start_agent 1
  start_edge 1
  check
}

set_keys() { operator config get --json | jq -r '.item.set_keys | . - ["backup.segment_every_seconds", "postgres.image"] | join(" ")'; }
# Prints the keys that differ from the defaults of this version although they are not set.
outdated_keys() {
  operator config diff 0 --json | jq -r '.item | (.changes | map(.path)) - .set_keys | join(" ")'
}

# Only what was set under the release counts as set. All other keys, including new ones, have the new defaults.
step_config() {
  use "$current"
  expect_within 60 prints '^$' outdated_keys
  [ "$(set_keys)" = "backup.stores limits.reads_per_minute limits.writes_per_minute" ] || fail "these keys count as set: $(set_keys)"
  expect_exit 0 operator config unset limits.writes_per_minute
  # The released client sends back every key.
  use "$released"
  expect_exit 0 operator config set limits.page_items=150
  use "$current"
  [ "$(set_keys)" = "backup.stores limits.page_items limits.reads_per_minute" ] || fail "these keys count as set: $(set_keys)"
}

# No SSH server listens at the host's address. The check gets that far only if the host's private key opens.
step_sites() {
  use "$current"
  sites_data | diff "$home/sites" - >&2 || fail "the settings or the host of the sites changed"
  expect_exit 9 operator site-hosts check web1
  expect_text "$work/out" '^unreachable: '
}

step_restore_vm() {
  use "$current"
  operator vms console machine --no-tty -- sh -c 'echo changed >/srv/mine'
  expect_exit 0 operator vms stop machine --wait
  expect_exit 0 operator vms restore machine --start --wait --yes
  expect_within 120 prints '^kept$' operator vms console machine --no-tty -- cat /srv/mine
}

step_continuous_backup() {
  use "$current"
  expect_within 180 all_stored
}

step_restore_volume() {
  use "$current"
  local restore
  in_keeper sh -c 'echo written later >/data/file'
  restore=$(operator restores create --backup "$(cat "$home/backup-id")" --name restored --yes --format ids)
  expect_exit 0 operator wait restore "$restore" --for succeeded --wait-timeout 3m
  expect_exit 0 operator scale keeper=0 --app keeper --yes --wait --wait-timeout 2m
  expect_exit 0 operator volumes replace keeper-prod-data restored --yes
  expect_exit 0 operator scale keeper=1 --app keeper --yes --wait --wait-timeout 5m
  expect_within 60 prints '^written once$' in_keeper cat /data/file
}

# restore_into DIRECTORY FLAG...: replaces the server with one that is restored from a backup of the release.
restore_into() {
  use "$current"
  stop_role TERM server
  expect_exit 0 on 1 ./vt server restore --data-dir "$1" --master-key-file "$home/server/master.key" "${@:2}"
  cat "$work/err" "$work/out" >&2
  ! grep -q ' WARN ' "$work/err" "$work/out" || fail "the restore of an intact backup logged a warning"
  start_server "$1"
  expect_within 300 serves
  expect_within 60 prints DATABASE_URL operator secrets list --app hello
  expect_within 30 prints machine operator vms list
  expect_exit 0 operator cluster verify
}

step_restore_server() { restore_into "$home/restored" --from "$home/server.backup"; }

step_restore_store() {
  # The machines have seen later events than this backup has, and would ask for another recovery.
  stop_role TERM agent-1
  stop_role TERM edge-1
  restore_into "$home/from-store" --from-store "dir:$home/released-store"
  expect_within 30 prints succeeded operator vms backups machine
  step_sites
}

run_steps "upgrade ($release, $mode)" "${@:3}"
