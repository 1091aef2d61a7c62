#!/usr/bin/env bash
# From the package, by the commands of the manual: a machine with an app, a volume, a database and a VM is backed up to S3. Its restore is
# rehearsed; then it is destroyed, and restored at another address. VMs are emulated. Needs root and the output of ./dev package.
# e2e/restore.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/steps.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-restore}
hosts_count=5
hosts_ipv4=yes
original=1 rehearsal=2 replacement=3 services_host=4 laptop=5
home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-restore-XXXXXX)}
source e2e/lib/services.sh
source e2e/lib/store.sh
source e2e/lib/machines.sh
source e2e/lib/manual.sh

# The references hold the address of the machine that is lost.
registry=192.0.2.$original:8440/main
image=$registry/hello:1
waiting='--wait --wait-timeout 10m'
all_steps=(services setup images app database machine store backups still_running destroy rehearse extract restore restored repeat continues)

# new_machine N: all have the same host name, as a reinstalled one would.
new_machine() {
  [ ! -d "$home/machine-$1" ] || return 0
  machine_create "$1" first
  machine_boot "$1"
  give "$1" distribution/target/vt_*_amd64.deb
  [ ! -e "$home/vt-recovery.json" ] || give "$1" "$home"/{vt-recovery.json,vt.toml}
}

# follow MACHINE BLOCK [EXIT_CODE_OF_SETUP]
follow() {
  local commands command
  commands=$(manual "$2")
  while read -r command; do
    if [[ $command == *"vt setup"* ]]; then run "${3:-0}" "$1" "$command --allow-emulation"; else run 0 "$1" "$command"; fi
  done <<<"$commands"
}

# query MACHINE ARGUMENTS FILTER
query() { as_user_on "$1" "vt $2 --json" </dev/null | jq -er "$3"; }
holds() { query "$@" >/dev/null || { sleep 3 && false; }; }
sql() { as_user_on "$1" "vt postgres connect ${3:-main} -- -qAt -c \"$2\"" </dev/null; }
in_app() { as_user_on "$1" "vt exec --process web --no-tty -- sh -c '$2'" </dev/null; }
in_vm() { as_user_on "$1" "vt vms console machine -- sh -c '$2'" </dev/null; }
ids() { for kind in postgres vms apps; do query "$1" "$kind list" '.items[] | .id + " " + .name'; done; query "$1" 'volumes describe shop-prod-data' .item.id; }
restorable_now() { expect_within 300 holds "$1" 'postgres describe main' ".item.backup.restorable_until > \"$(date -u -d '+1 second' +%FT%T)\""; }

# Changes with every write to the bucket, even of a lock that is deleted again.
store_content() { (cd "$home/services/s3" && sha256sum vt-backups_*.idx); }

has_everything() {
  expect_equal "$(ids "$1")" "$(cat "$home/ids")" "the ids and names"
  expect_within 300 prints '^in the volume$' in_app "$1" 'cat /data/note'
  expect_within 300 prints '^in the VM$' in_vm "$1" 'cat /srv/note'
  expect_within 300 prints '^1,2$' sql "$1" "SELECT string_agg(n::text, ',' ORDER BY n) FROM ledger"
  expect_within 120 prints 'hello from vt' on $laptop curl -sf --max-time 20 --cacert "$home/cluster-ca.pem" \
    --resolve "shop.apps.internal:443:192.0.2.$1" https://shop.apps.internal/
}

step_services() {
  samples/hello/build.sh 1
  samples/images/build.sh postgres17
  hosts_up
  services_certificate
  start_dns
  start_store
}

step_setup() {
  new_machine $original
  run 0 $original 'sudo apt install ./vt_*_amd64.deb'
  run 0 $original 'sudo vt setup --allow-emulation'
  expect_text "$work/all" '^warning: the cluster has no backup store'
  cp "$(machine_root $original)/var/lib/vt/server/ca.pem" "$home/cluster-ca.pem"
}

step_images() {
  local ops
  ops=$(machine_root $original)/home/ops
  cp -rT guest/build/samples/hello-1 "$ops/hello"
  skopeo copy --quiet oci:guest/build/samples/images:postgres17 "oci:$ops/postgres:1"
  chmod -R a+rX "$ops"/{hello,postgres}
  run 0 $original "vt image push hello $image && vt image push postgres $registry/postgres:1"
  run 0 $original "vt config set postgres.image=$registry/postgres:1 --yes"
  run 0 $original 'vt nodes label first zone=a'
}

step_app() {
  sed "s|@IMAGE@|$image|" e2e/restore/vt.toml >"$home/vt.toml"
  give $original "$home/vt.toml"
  run 0 $original 'vt projects create default && vt apps create shop && vt envs create prod && vt secrets confirm --none'
  run 0 $original "vt deploy --yes $waiting"
  expect_text "$work/all" 'no backup store'
  in_app $original 'echo in the volume >/data/note'
}

step_database() {
  run 0 $original "vt postgres create main --memory 256Mi --disk 1Gi $waiting"
  run 0 $original "vt postgres attach main --yes $waiting"
  sql $original 'CREATE TABLE ledger AS SELECT 1 AS n'
}

step_machine() {
  run 0 $original "vt vms create machine --image $image --memory 128Mi --disk 1Gi --start $waiting"
  in_vm $original 'echo in the VM >/srv/note'
}

step_store() {
  local command
  command="$(manual backup-store | sed "s|s3:https://[^ ]*|s3:$store_url|") --store-ca-file ca.pem"
  printf 'AWS_ACCESS_KEY_ID=vt\nAWS_SECRET_ACCESS_KEY=%s\n' "$store_key" >"$work/s3.env"
  give $original "$work/s3.env" "$home/services/ca.pem"
  run 2 $original "AWS_ACCESS_KEY_ID=vt AWS_SECRET_ACCESS_KEY=mistyped $command"
  expect_text "$work/all" 'cannot use the store, so nothing was changed'
  run 0 $original "$command --store-credentials-file s3.env"
  expect_text "$work/all" 'VM machine has no backup schedule'
  run 0 $original "$(grep -o 'vt vms backups policy.*' "$work/all")"
  cp "$(machine_root $original)/home/ops/vt-recovery.json" "$home"
  expect_no_match -F "$store_key" <(as_root_on $original journalctl --no-pager)
}

step_backups() {
  expect_within 600 holds $original 'backups status' '[.items[] | select(.last_backup).name] | contains(["shop-prod-data", "machine"])'
  restorable_now $original
  # This row is only in the WAL.
  sql $original 'DELETE FROM ledger WHERE n = 2; INSERT INTO ledger VALUES (2)'
  restorable_now $original
  run 0 $original 'vt nodes label first saved=yes'
  ids $original >"$home/ids"
  local head name
  head=$(query $original 'cluster backups status' .item.head_event_id)
  expect_within 300 holds $original 'cluster backups status' ".item | (.last_event_id | tonumber) >= $head and .blobs_queued == 0"
  has_everything $original
  for name in shop-prod-data machine main; do
    expect_within 120 holds $original "backups extract $name --recovery-file vt-recovery.json" '.items[0].backup_id'
  done
}

step_still_running() {
  new_machine $rehearsal
  follow $rehearsal restore 1
  expect_text "$work/all" 'the cluster is still running'
}

step_destroy() {
  kill -KILL "$(pgrep -P "$(cat "$home/machine-$original/pid")")"
  machine_delete $original
  rm -rf --one-file-system "$home/machine-$original"
  ip -n "$hosts_prefix-sw" link del "p$original"
}

step_rehearse() {
  [ -e "$home/content" ] || store_content >"$home/content"
  follow $rehearsal rehearse
  expect_text "$work/all" 'rehearsal of a restore'
  has_everything $rehearsal
  run 5 $rehearsal 'vt volumes backups create shop-prod-data'
  expect_text "$work/all" 'rehearsal'
  run 1 $rehearsal 'sudo vt setup --restore vt-recovery.json --allow-emulation'
  expect_text "$work/all" 'already has a rehearsal'
  machine_delete $rehearsal
  expect_equal "$(store_content)" "$(cat "$home/content")" "the store after the rehearsal"
}

step_extract() {
  new_machine $laptop
  give $laptop distribution/target/vt-client-*.tar.gz
  run 0 $laptop 'sudo tar -xf vt-client-*.tar.gz -C /usr/local --strip-components=1 && rm -rf data db vm'
  follow $laptop extract
  expect_equal "$(as_user_on $laptop 'cat data/files/note')" 'in the volume' "the extracted file"
  run 0 $laptop 'vt backups extract main --recovery-file vt-recovery.json --out db && test -s db/data/PG_VERSION'
  run 0 $laptop 'vt backups extract machine --recovery-file vt-recovery.json --out vm && grep -qa "in the VM" vm/root.raw'
  machine_delete $laptop
  expect_equal "$(store_content)" "$(cat "$home/content")" "the store after the extraction"
}

step_restore() {
  local item
  new_machine $replacement
  follow $replacement restore
  for item in 'control plane +[a-z0-9_]+' 'database +main' 'volume +shop-prod-data' 'vm +machine'; do
    expect_text "$work/all" "^$item +restored +20.* [0-9]+m *$"
  done
}

step_restored() {
  has_everything $replacement
  expect_within 120 prints '^ok +problems +none' as_user_on $replacement 'vt doctor --problems'
  expect_equal "$(query $replacement 'nodes list' '[.items[].labels.zone] | join(",")')" a "the label of the only node"
}

step_repeat() {
  sql $replacement 'DELETE FROM ledger WHERE n = 3; INSERT INTO ledger VALUES (3)'
  in_app $replacement 'echo later >/data/later'
  run 0 $replacement 'sudo vt setup --restore vt-recovery.json --allow-emulation'
  expect_equal "$(sql $replacement 'SELECT max(n) FROM ledger') $(in_app $replacement 'cat /data/later')" '3 later' "the data after a repeated restore"
}

# Deploys and backups work as before, with the references to the old address.
step_continues() {
  run 0 $replacement "sed -i s/128Mi/160Mi/ vt.toml && vt deploy --yes $waiting"
  run 0 $replacement "vt volumes backups create shop-prod-data $waiting"
  restorable_now $replacement
  run 0 $replacement "vt postgres restore main --as copy $waiting"
  expect_equal "$(sql $replacement 'SELECT sum(n) FROM ledger' copy)" 6 "the rows in a restore of the restored database"
  [ "$(store_content)" != "$(cat "$home/content")" ] || fail "the check of the store does not notice writes"
}

finish() {
  local status=$? n file
  if [ $status -ne 0 ]; then
    for n in $original $rehearsal $replacement; do as_root_on "$n" journalctl --no-pager -u 'vt-*' -n 30 -o cat >&2 || true; done
  fi
  if ! keeps_hosts $status; then
    for n in $laptop $replacement $rehearsal $original; do machine_delete "$n"; done
    for file in "$home"/*.pid; do [ ! -f "$file" ] || kill "$(cat "$file")" || true; done
    hosts_down
    rm -rf --one-file-system "$home"
  else
    say "kept: VT_E2E_HOME=$home"
  fi
  rm -rf "$work"
  exit $status
}

compgen -G 'distribution/target/vt_*_amd64.deb' >/dev/null || die "there is no package; run ./dev package"
trap finish EXIT
touch "$home/.hosts"
[ $# -gt 0 ] || set -- "${all_steps[@]}"
run_named_steps "$@"
echo "restore: passed"
