#!/usr/bin/env bash
# ./dev bench postgres: pgbench on a managed database beside the same image as a plain app, the memory that a base backup needs,
# and a switchover at two sizes (alone: bench/postgres.sh up pair switchover). Production mode with containers. Needs root and micromamba.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-bench-postgres}
hosts_count=3
nodes=(2 3)
edges=()
agent_flags=(--driver container --allow-weak-isolation)
nodes_begin postgres-bench
source e2e/postgres/common.sh

all_steps() { printf '%s\n' up plain pgbench backup pair switchover; }

# A new store starts a base backup.
use_store() {
  mkdir "$home/$1"
  operator config set "backup.stores=[\"$1=dir:$home/$1\"]" --yes >/dev/null
  max_pause_tenths=100 expect_within 1800 has main ".backup | .store == \"$1\" and .restorable_since"
}

step_up() {
  local nodes=(2)
  build_images postgres17
  cluster_up
  push_images postgres17
  expect_exit 0 operator postgres create main --disk 14Gi "${waiting[@]}"
  use_store first
}

# PostgreSQL's defaults, with the buffers of the managed database: no checksums and no backup.
step_plain() {
  operator apps create plain >/dev/null
  operator envs create prod --app plain >/dev/null
  operator secrets set UNUSED=- --app plain <<<none >/dev/null
  cat >"$home/plain.toml" <<'TOML'
schema_version = "v1"
volumes = [{ name = "data", size = "4Gi", backup_enabled = false }]
[processes.db]
command = ["sh", "-ec", "initdb -A trust; exec postgres -c shared_buffers=256MB -c listen_addresses='*'"]
user = "postgres"
vars.PGDATA = "/data/postgres"
resources.memory = "1Gi"
ports = [{ internal = 5432 }]
mounts = [{ volume = "data", path = "/data" }]
TOML
  expect_exit 0 operator deploy --app plain --manifest "$home/plain.toml" --image "$registry/dev/postgres17:1" --yes "${waiting[@]}"
}

pgbench_managed() { operator exec --app pg-main --env db --reason benchmark -- pgbench -U postgres "$@" postgres </dev/null 2>&1; }
pgbench_plain() { operator exec --app plain -- pgbench -U postgres "$@" postgres </dev/null 2>&1; }
await_wal() { expect_within 900 restorable_after main "$EPOCHSECONDS"; }

step_pgbench() {
  local kind
  for kind in plain managed; do "pgbench_$kind" -iq -s 10 >/dev/null; done
  for _ in 1 2 3; do
    await_wal
    for kind in plain managed; do
      echo "$kind: $("pgbench_$kind" -c 4 -T 30 | grep -o 'tps = [0-9]*'), load $(cut -d' ' -f1 /proc/loadavg)"
    done
  done
}

step_backup() {
  local gigabytes role began
  for gigabytes in 1 10; do
    # A base backup streams every file of the data directory alike, so a sparse one stands in for tables.
    operator postgres connect main --superuser -- -qc "COPY (SELECT) TO PROGRAM 'truncate -s ${gigabytes}GB filler'" </dev/null
    for role in server agent-2; do echo 5 >"/proc/$(cat "$home/$role.pid")/clear_refs"; done
    began=$SECONDS
    use_store "size-$gigabytes"
    for role in server agent-2; do
      echo "$gigabytes GB in $((SECONDS - began)) s, peak memory of $role: $(awk '/VmHWM/ { print int($2 / 1024) }' "/proc/$(cat "$home/$role.pid")/status") MiB"
    done
  done
}

step_pair() {
  join_machines
  expect_exit 0 operator postgres create pair --standby --memory 512Mi --disk 4Gi "${waiting[@]}"
  # With one row in each page, the table grows with little WAL and CPU time.
  sql pair 'CREATE TABLE filler (n int, pad char(400)) WITH (fillfactor = 10, autovacuum_enabled = off)'
}

pair_is() { api "$pair" | jq -e "$1" >/dev/null; }

# Prints the milliseconds from the request until the old primary is a synchronous standby.
time_switchover() {
  local target began
  expect_within 900 pair_is ".standby.status == \"in_sync\" and ((.backup.restorable_until // empty)[:19] + \"Z\" | fromdate) > $EPOCHSECONDS"
  target=$(api "$pair" | jq -e .standby.node)
  began=${EPOCHREALTIME/./}
  request_switchover "$pair"
  max_pause_tenths=4 expect_within 900 pair_is ".node == $target and .standby.status == \"in_sync\""
  echo $(((${EPOCHREALTIME/./} - began) / 1000))
}

step_switchover() {
  local pair megabytes medians=()
  pair=$(operator postgres describe pair --json | jq -r '.item | "/v1/orgs/\(.org_id)/databases/\(.id)"')
  sql pair 'TRUNCATE filler'
  for megabytes in 200 2000; do
    sql pair "INSERT INTO filler SELECT n, '' FROM generate_series(pg_relation_size('filler') / 8192 + 1, $megabytes * 128) n"
    for _ in 1 2 3; do time_switchover; done >"$work/times"
    medians+=("$(sort -n "$work/times" | sed -n 2p)")
    echo "switchover at $(sql pair "SELECT pg_size_pretty(pg_database_size('app'))"): $(xargs <"$work/times") ms, load $(cut -d' ' -f1 /proc/loadavg)"
  done
  [ "${medians[1]}" -le $((2 * medians[0])) ] || fail "the median grew from ${medians[0]} to ${medians[1]} ms, more than twofold"
}

run_steps postgres "$@"
