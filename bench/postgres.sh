#!/usr/bin/env bash
# ./dev bench postgres: pgbench on a managed database beside the same image as a plain app, and the memory that a base backup needs.
# Production mode with containers. Needs root and micromamba.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-bench-postgres}
hosts_count=2
nodes=(2)
edges=()
agent_flags=(--driver container --allow-weak-isolation)
nodes_begin postgres-bench
source e2e/postgres/common.sh

all_steps() { printf '%s\n' up plain pgbench backup; }

# A new store starts a base backup.
use_store() {
  mkdir "$home/$1"
  operator config set "backup.stores=[\"$1=dir:$home/$1\"]" --yes >/dev/null
  max_pause_tenths=100 expect_within 1800 has main ".backup | .store == \"$1\" and .restorable_since"
}

step_up() {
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

run_steps postgres "$@"
