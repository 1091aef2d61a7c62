#!/usr/bin/env bash
# Images as people have them (nginx, Redis, a JVM, PostgreSQL, of Debian's packages), pushed with skopeo and deployed to real VMs on two nodes.
# PostgreSQL keeps every transaction it acknowledged while its node's agent is killed, its volume snapshotted, backed up, and restored on
# the other node, moved back, and adopted from a node that is lost.
# And a disk as Debian publishes them for clouds, which a VM boots by UEFI, and whose cloud-init sets up its networks. Needs root, a mirror of Debian and a built program (./dev build).
# e2e/images.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab vms
nodes=(2 3)
edges=(2 3)

project=(--org dev --project images)
db=("${project[@]}" --app postgres --env prod)
password='correct horse battery staple'
export PGPASSWORD=$password PGCONNECT_TIMEOUT=10
edge=fd99::2
sql() { on 1 psql -h "$edge" -U postgres -d postgres -X -q -At -v ON_ERROR_STOP=1 -c "$1"; }

all_steps() { printf '%s\n' up serve database agent_killed backup restore move disk restarted_disk adopt; }

step_up() {
  join_machines
  operator projects create images --org dev >/dev/null
}

push() { # NAME...
  samples/images/build.sh "$@" >&2
  local name token
  token=$(cat "$home/api-token")
  for name in "$@"; do
    skopeo_push "$token" "oci:guest/build/samples/images:$name" "dev/$name:1"
  done
}

deploy() { # NAME
  operator deploy "${project[@]}" --app "$1" --env prod --manifest "samples/images/$1.toml" --image "$registry/dev/$1:1" --yes \
    --wait --wait-timeout 10m >"$home/deploy-$1.out" 2>&1 || { cat "$home/deploy-$1.out" >&2; fail "the deploy of $1 failed"; }
}
app() { # NAME
  operator apps create "$1" "${project[@]}" >/dev/null
  operator envs create prod "${project[@]}" --app "$1" >/dev/null
}

step_serve() {
  local name
  push nginx redis java
  for name in nginx redis java; do
    app "$name"
    operator secrets confirm --none "${project[@]}" --app "$name" --env prod >/dev/null
    deploy "$name"
  done
  expect_within 20 prints 'Welcome to nginx' on 1 curl -sf -g --max-time 5 'http://[fd99::2]:8080/'
  expect_within 20 prints 'hello from java 17.*, 1 processors, heap [0-9]+ MiB' on 1 curl -sf -g --max-time 5 'http://[fd99::2]:8081/'
  expect_within 20 redis_answers
  # What nginx writes to /dev/stdout is the app's log.
  expect_within 20 prints 'GET / HTTP' operator logs "${project[@]}" --app nginx --env prod
}
redis_answers() { prints '^.PONG' on 1 timeout 5 bash -c 'exec 3<>/dev/tcp/fd99::2/6379; printf "PING\r\n" >&3; head -n 1 <&3'; }

step_database() {
  mkdir "$home/backups"
  operator config set "backup.stores=[\"main=dir:$home/backups\"]" >/dev/null
  push postgres
  app postgres
  printf %s "$password" >"$home/password"
  operator secrets set "POSTGRES_PASSWORD=@$home/password" "${db[@]}" >/dev/null
  deploy postgres
  expect_within 30 sql 'SELECT 1'
  on 1 pgbench -h fd99::2 -U postgres -i -s 1 -q postgres 2>>"$home/pgbench.log"
  sql 'CREATE TABLE ledger (client int, n int, aid int, PRIMARY KEY (client, n))'
  # Each client counts its transactions, so that one that is missing is seen.
  cat >"$home/transfer.sql" <<'SQL'
\set n :n + 1
\set aid random(1, 100000 * :scale)
BEGIN;
UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = :aid;
INSERT INTO ledger VALUES (:first + :client_id, :n, :aid);
END;
SQL
}

# load FIRST SECONDS: four clients, numbered from FIRST; what was acknowledged, and when, is in $home/load-FIRST.*
load() {
  on 1 pgbench -h fd99::2 -U postgres -n -c 4 -T "$2" -D n=0 -D "first=$1" -D scale=1 -f "$home/transfer.sql" -l --log-prefix "$home/load-$1" \
    postgres >"$home/load-$1.out" 2>&1
}
# acknowledged FIRST [UNTIL]: client and number of each transaction that was committed, until a second since 1970.
acknowledged() {
  cat "$home/load-$1".[0-9]* | awk -v first="$1" -v until="${2:-9999999999}" '$5 < until { print first + $1 "|" $2 }' | sort
}
# The accounts are what the ledger says, to the last transaction.
balanced() {
  [ "$(sql "SELECT count(*) FROM (SELECT aid, count(*) n FROM ledger GROUP BY aid) l FULL JOIN
    (SELECT aid, abalance n FROM pgbench_accounts WHERE abalance <> 0) a USING (aid) WHERE l.n IS DISTINCT FROM a.n")" = 0 ]
}
# none_lost FIRST [UNTIL]: all that was acknowledged is there.
none_lost() {
  sql "SELECT client, n FROM ledger" | sort >"$home/ledger"
  acknowledged "$@" >"$home/acknowledged"
  [ -s "$home/acknowledged" ] || fail "nothing was acknowledged"
  [ "$(comm -13 "$home/ledger" "$home/acknowledged" | wc -l)" = 0 ] || fail "transactions are lost: $(comm -13 "$home/ledger" "$home/acknowledged" | head -n 5)"
  balanced || fail "accounts and ledger differ"
  say "   $(wc -l <"$home/acknowledged") transactions were acknowledged, all are there"
}

instance() { api "$(env_path postgres prod)/instances" | jq -r '.items[] | select(.status == "ready") | [.id, .node_id, .boot_id] | @tsv'; }
node_of_db() { api /v1/nodes | jq -er --arg id "$(instance | cut -f2)" '.items[] | select(.id == $id) | .name[5:]'; }

still() { [ "$(instance)" = "$1" ]; }

step_agent_killed() {
  local before n running
  before=$(instance)
  n=$(node_of_db)
  load 0 60 &
  running=$!
  sleep 8
  stop_role KILL "agent-$n"
  sleep 4
  start_agent "$n"
  wait $running || { cat "$home/load-0.out" >&2; fail "the database did not go on while its agent was dead"; }
  expect_within 180 grep -q "instance adopted instance=$(cut -f1 <<<"$before")" "$home/agent-$n.log"
  expect_within 60 still "$before"
  none_lost 0
}

step_backup() {
  # Under load, and none of it is quiet: the snapshot is what a power failure would leave.
  local running since backup
  load 10 45 &
  running=$!
  sleep 5
  expect_exit 0 operator snapshots create --volume postgres-prod-data --org dev --yes
  since=$(date +%s)
  expect_exit 0 operator backups create --volume postgres-prod-data --org dev --yes
  backup=$(sed -nE 's/^ +backup +(bak_[0-9a-z]+)$/\1/p' "$work/out")
  expect_exit 0 operator wait backup "$backup" --org dev --for succeeded --wait-timeout 15m
  wait $running || { cat "$home/load-10.out" >&2; fail "the database did not go on during the backup"; }
  none_lost 10
  sql 'SELECT * FROM ledger' | sort >"$home/source"
  echo "$backup $since" >"$home/backup"
}

step_restore() {
  local backup since from to restore
  read -r backup since <"$home/backup"
  from=$(node_of_db)
  to=$((5 - from))
  expect_exit 0 operator restores create --backup "$backup" --name postgres-restored --node "node-$to" --org dev --yes
  restore=$(sed -nE 's/^ +restore +(rst_[0-9a-z]+)$/\1/p' "$work/out")
  expect_exit 0 operator wait restore "$restore" --org dev --for succeeded --wait-timeout 15m
  expect_exit 0 operator scale db=0 "${db[@]}" --yes --wait --wait-timeout 10m
  expect_exit 0 operator volumes replace postgres-prod-data postgres-restored --org dev --yes
  expect_exit 0 operator scale db=1 "${db[@]}" --yes --wait --wait-timeout 15m
  expect_within 60 sql 'SELECT 1'
  [ "$(node_of_db)" = "$to" ] || fail "the database is not on node $to"
  none_lost 0
  none_lost 10 "$since"
  # Nothing is in it that was not in the source, and each client's transactions are there up to the moment, without a gap.
  sql 'SELECT * FROM ledger' | sort >"$home/restored"
  [ "$(comm -13 "$home/source" "$home/restored" | wc -l)" = 0 ] || fail "the restored database has rows that the source had not"
  [ "$(sql 'SELECT count(*) FROM (SELECT 1 FROM ledger GROUP BY client HAVING count(*) <> max(n)) gaps')" = 0 ] || fail "transactions are missing in between"
  say "   source $(wc -l <"$home/source") rows, restored $(wc -l <"$home/restored")"
}

# Storage.md §7: off a node that drains, under load until the process is told to stop, and the server is killed half-way.
# What was acknowledged is on the other node.
step_move() {
  local from to running move old
  from=$(node_of_db)
  to=$((5 - from))
  old=$(volume_of_db .id)
  load 20 600 &
  running=$!
  expect_exit 0 operator nodes drain "node-$from" --yes
  expect_exit 0 operator volumes move postgres-restored --to "node-$to" --org dev --yes
  move=$(sed -nE 's/^ +move +(mov_[0-9a-z]+)$/\1/p' "$work/out")
  max_pause_tenths=5 expect_within 300 prints '"step": ?"(saving|restoring)"' api "$(org_path)/moves/$move"
  stop_role KILL server
  start_server
  expect_within 120 serves
  expect_exit 0 operator wait move "$move" --org dev --for succeeded --wait-timeout 15m
  expect_exit 2 wait $running
  expect_text "$home/load-20.out" 'Run was aborted'
  expect_within 60 sql 'SELECT 1'
  [ "$(node_of_db)" = "$to" ] || fail "the database is not on node $to"
  [ "$(volume_of_db .id)" != "$old" ] || fail "the volume was not replaced"
  none_lost 20
  expect_exit 0 operator nodes activate "node-$from" --yes
}
volume_of_db() { operator volumes list --org dev --json | jq -er ".items[] | select(.name == \"postgres-restored\") | $1"; }

# Storage.md §8, disks intact: a node is gone, and its disk is in the other one.
step_adopt() {
  local from to volume
  from=$(node_of_db)
  to=$((5 - from))
  volume=$(volume_of_db .id)
  load 30 15
  spend_lab
  stop_role KILL "agent-$from"
  stop_vms "$from"
  cp --sparse=always "$home/agent-$from/volumes/devices/$volume.raw" "$home/agent-$to/volumes/devices/"
  expect_exit 5 operator volumes adopt postgres-restored --node "node-$to" --org dev
  expect_text "$work/err" 'may still use it'
  expect_within 180 prints '"health": ?"offline"' api /v1/nodes
  expect_exit 0 operator nodes delete "node-$from" --force --yes
  edge=fd99::$to
  expect_exit 0 operator volumes adopt postgres-restored --node "node-$to" --org dev
  expect_within 180 sql 'SELECT 1'
  [ "$(node_of_db)" = "$to" ] || fail "the database is not on node $to"
  none_lost 30
}

# ADR 103. Without KVM each of its starts takes minutes.
step_disk() {
  samples/disk/build.sh >&2
  local token
  token=$(cat "$home/api-token")
  skopeo_push "$token" oci:guest/build/samples/disk:debian "dev/debian:12"
  ssh-keygen -q -t ed25519 -N '' -f "$home/key"
  expect_exit 0 operator vms create own --image "$registry/dev/debian:12" --firmware uefi --ssh-key "$home/key.pub" --memory 1Gi --disk 4Gi --start
  expect_exit 0 operator wait vm own --wait-timeout 5m
  locate_guest
  expect_within 900 prints '^own$' guest hostname
  expect_within 60 prints "$address" guest getent ahosts own.vm.vt.internal
  # The partition has grown to the VM's disk.
  expect_within 60 prints '^ *[34][.0-9]*G$' guest df -h --output=size /

  # What it joins is there after its next start, and it is still the same system.
  guest cat /etc/ssh/ssh_host_ed25519_key.pub >"$home/host-key"
  expect_exit 0 operator networks create lan --cidr4 10.9.0.0/24
  expect_exit 0 operator vms stop own --grace 5m --yes
  expect_exit 0 operator wait vm own --for stopped --wait-timeout 6m
  expect_exit 0 operator networks join lan own --ipv4 10.9.0.7
  expect_exit 0 operator vms start own --yes
  expect_exit 0 operator wait vm own --wait-timeout 5m
}

step_restarted_disk() {
  local before
  locate_guest
  expect_within 900 prints 'inet 10\.9\.0\.7/24' guest ip -4 address show eth1
  expect_exit 0 guest cat /etc/ssh/ssh_host_ed25519_key.pub
  expect_equal "$(cat "$work/out")" "$(cat "$home/host-key")" "the VM's host key"
  expect_within 60 prints "$address" guest getent ahosts own.vm.vt.internal

  # It moves while it runs.
  before=$(guest cat /proc/sys/kernel/random/boot_id)
  at=$((5 - at))
  expect_exit 0 operator vms migrate own --to "node-$at"
  expect_exit 0 operator wait operation "$(sed -nE 's/^ +operation +(op_[0-9a-z]+)$/\1/p' "$work/out")" --wait-timeout 10m
  expect_within 60 prints "$before" guest cat /proc/sys/kernel/random/boot_id
  expect_exit 0 operator vms delete own --force --yes
}

# Sets the VM's $address, and $at to the host of its node.
locate_guest() {
  address=$(operator vms describe own --json | jq -er .item.overlay_ipv6)
  at=$(api /v1/nodes | jq -er --arg id "$(operator vms describe own --json | jq -er .item.node_id)" '.items[] | select(.id == $id) | .name[5:]')
}
guest() { # COMMAND...: in the VM, from the host of its node
  on "$at" ssh -6 -i "$home/key" -o BatchMode=yes -o ConnectTimeout=30 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR \
    "debian@$address" "$@"
}

run_steps images "$@"
