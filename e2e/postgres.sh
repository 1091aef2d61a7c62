#!/usr/bin/env bash
# Managed PostgreSQL in production mode, on four hosts: the server, a node with containers, a node with VMs, and the client.
# It needs node 2 to be the only node at the start, so it precedes the stages of its lab that add others.
# Needs root, a mirror of Debian, micromamba and a built program (./dev build).
# e2e/postgres.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab apps
nodes=(2)
edges=()
client_host=4
source e2e/postgres/common.sh
source e2e/postgres/administration.sh
source e2e/postgres/launch.sh
source e2e/postgres/moving.sh

all_steps() { printf '%s\n' up create store attach settings roles other_user laptop dump import_file export apply_export delete_moved upgrade restore major_upgrade before_deploy import full_disk drill console launch node_loss lost_commits growth delete; }

# with_input TEXT COMMAND...
with_input() { "${@:2}" <<<"$1"; }
visit() { operator exec --app web --process web -- python3 -c \
  'import urllib.request; print(urllib.request.urlopen("http://localhost:8080/visit", timeout=20).read().decode())' </dev/null; }
deploy_web() {
  sed -e '/^\[\[routes\]\]/,$d' "$@" samples/stock/web/vt.toml >"$home/web.toml"
  operator deploy --app web --manifest "$home/web.toml" --image "$registry/dev/stock_web:1" --yes "${waiting[@]}" --json | jq -er .receipt.ids.deploy
}

step_up() {
  local name
  build_images postgres17 postgres18 stock_web
  join_machines
  push_images postgres17 postgres18 stock_web
  for name in web blog; do
    operator apps create $name >/dev/null
    operator envs create prod --app $name >/dev/null
  done
}

step_create() {
  show 0 postgres create main "${small[@]}" "${waiting[@]}"
  expect_equal "$(sql main "SELECT current_user, current_setting('data_checksums'), current_setting('server_version_num')::int / 10000")" 'app|on|17' "the server"
}

step_store() {
  expect_within 30 problem 'main is not backed up'
  show 5 postgres fork main --as copy
  expect_text "$work/all" 'no backup store'
  spend_lab # Retained backups outlive the org, and a later step destroys node 2.
  mkdir "$home/store"
  operator config set "backup.stores=[\"main=dir:$home/store\"]" --yes >/dev/null
  expect_within 90 api_has main .backup.restorable_since
  show 5 deploy --app pg-main --env db --release 1 --yes
  expect_text "$work/all" 'managed PostgreSQL'
}

step_attach() {
  show 0 postgres attach main --app web "${waiting[@]}"
  deploy_web >/dev/null
  expect_within 30 prints '"visits": 1' visit
  show 0 postgres describe main
  show 0 postgres list
  show 0 export "$home/exported" --no-images --no-volumes
  expect_text "$home/exported/vt-project.toml" 'DATABASE_URL = "main"'
  show 0 plan "$home/exported" --prune
  expect_no_text "$work/all" pg-main
  show 5 postgres delete main --yes
  expect_text "$work/all" 'vt postgres detach main --app web'
}

step_laptop() {
  local forward url
  ip netns exec "$(host "$client_host")" env VT_SERVER="$api_urls" VT_CA_FILE="$home/server/ca.pem" XDG_CONFIG_HOME="$home/client" \
    XDG_DATA_HOME="$home/client" XDG_STATE_HOME="$home/client" "$vt_program" postgres port-forward main >"$home/forward.out" 2>"$home/forward.log" &
  forward=$!
  expect_within 60 grep -qs 'forwarding to' "$home/forward.log"
  url=$(head -n 1 "$home/forward.out")
  expect_within 20 prints '^1$' on "$client_host" psql -XAt "$url" -c 'SELECT count(*) FROM visits'
  expect_refusal 2 'password authentication failed' on "$client_host" psql -XAt "${url/admin:/admin:x}" -c 'SELECT 1'
  kill $forward
  wait $forward || true
  # The same password does not work from an attached environment.
  url=${url/127.0.0.1:15432/postgres.db.pg-main.dev.vt.internal}
  expect_refusal 1 'pg_hba.conf rejects' with_input "$url" \
    operator exec --app web --process web -- python3 -c 'import sys, psycopg2; psycopg2.connect(sys.stdin.read().strip())'
}

step_upgrade() {
  show 2 postgres upgrade main --image "$registry/dev/postgres18:1"
  expect_text "$work/all" 'the current one has 17 and the new one 18'
  umoci config --image "$home/postgres17:1" --config.env REBUILT=yes
  operator image push "$home/postgres17" "$registry/dev/postgres17:1" >>"$home/images.log" 2>&1
  show 0 postgres upgrade main "${waiting[@]}"
  expect_equal "$(operator exec --app pg-main --env db --reason test -- printenv REBUILT </dev/null)" yes "the variable of the new image"
  expect_equal "$(sql main 'SELECT count(*) FROM visits')" 1 "the rows after the upgrade"
}

# write_ledger DATABASE COUNT: commits a row every 0.2 s, and prints its number and the time after each commit.
write_ledger() {
  seq "$2" | sed "s/.*/INSERT INTO ledger VALUES (&); SELECT &, to_char(clock_timestamp(), 'YYYY-MM-DD HH24:MI:SS.USOF'); DO 'BEGIN PERFORM pg_sleep(0.2); END';/" |
    operator postgres connect "$1" -- -qAt -v ON_ERROR_STOP=1
}

step_restore() {
  local row time
  sql main 'CREATE TABLE ledger (n int); CREATE TABLE filler AS SELECT n, md5(n::text) FROM generate_series(1, 200000) n'
  write_ledger main 100 >"$home/ledger"
  while IFS='|' read -r row time; do
    show 0 postgres restore main --to "$time" --as "at-$row" "${waiting[@]}"
    expect_equal "$(sql "at-$row" 'SELECT count(*), max(n), (SELECT count(*) FROM filler) FROM ledger')" "$row|$row|200000" "the rows at $time"
    remove "at-$row"
  done < <(shuf -n "${VT_E2E_RESTORES:-2}" "$home/ledger")
  show 5 postgres restore main --to 2d --as too-early
  expect_text "$work/all" 'can be restored from'

  echo 'DELETE FROM ledger WHERE n > 10; DROP TABLE filler;' >"$home/scrub.sql"
  show 0 postgres fork main --as staging --scrub "$home/scrub.sql" "${waiting[@]}"
  expect_equal "$(sql staging "SELECT count(*), (SELECT count(*) FROM pg_roles WHERE rolname ~ '^pgrole') FROM ledger")" '10|0' "the rows and roles of the fork"
  remove staging
}

step_major_upgrade() {
  show 0 postgres fork main --as old "${waiting[@]}"
  show 0 postgres attach old --app web --replace "${waiting[@]}"
  operator postgres connect old --superuser -- -qc 'CREATE EXTENSION pg_buffercache; CREATE ROLE reader; GRANT SELECT ON visits TO reader' </dev/null
  # This table can be dumped, but not restored.
  sql old "DROP TABLE IF EXISTS ledger; CREATE TABLE ledger (n int); CREATE TABLE fussy (n int CHECK (version() ~ 'SQL 17')); INSERT INTO fussy VALUES (1)"
  local upgrade=(postgres upgrade old --image "$registry/dev/postgres18:1" --as new --yes "${waiting[@]}") writer
  expect_refusal 9 'violates check constraint' operator "${upgrade[@]}"
  expect_within 60 api_has old '.status == "ready" and .attachments[0].ready'
  sql old 'DROP TABLE fussy'
  remove new
  rm -f "$home/ledger"
  write_ledger old 2000 >"$home/ledger" 2>"$home/ledger.log" &
  writer=$!
  expect_within 60 test -s "$home/ledger"
  show 0 "${upgrade[@]}"
  expect_exit 2 wait $writer
  expect_text "$home/ledger.log" 'terminating connection due to administrator command'
  expect_within 60 api_has old '.status == "ready" and .attachments == []'
  expect_equal "$(sql new "SELECT count(*), current_setting('server_version_num')::int / 10000, has_table_privilege('reader', 'visits', 'SELECT') FROM ledger")" \
    "$(sql old 'SELECT count(*) FROM ledger')|18|t" "the rows, the version and the grant"
  expect_within 120 prints '"visits"' visit
  expect_equal "$(sql new 'SELECT count(*) > 1 FROM visits') $(sql old 'SELECT count(*) FROM visits')" 't 1' "the visits"
  show 0 postgres attach main --app web --replace "${waiting[@]}"
  remove old
  remove new
}

step_before_deploy() {
  local deploy
  deploy=$(deploy_web -e "s/^release_command.*/release_command = [\"python3\", \"-c\", \"import app; app.query('DELETE FROM visits; SELECT 1')\"]/")
  expect_equal "$(sql main 'SELECT count(*) FROM visits')" 0 "the visits after the bad migration"
  show 0 postgres restore main --before-deploy "$deploy" --as rescued "${waiting[@]}"
  show 5 postgres attach rescued --app web
  show 0 postgres attach rescued --app web --replace "${waiting[@]}"
  expect_within 120 prints '^1 visits' operator exec --app web --process web -- python3 app.py report
  expect_equal "$(sql main "SELECT count(*) FROM pg_roles WHERE rolname ~ '^pgrole'")" 0 "the roles of the replaced database"
  show 0 postgres detach rescued --app web --yes
  operator scale web=0 --app web --yes >/dev/null
  remove rescued
}

step_import() {
  operator postgres connect main --superuser -- -qc 'CREATE EXTENSION pg_buffercache' -c "CREATE ROLE mover LOGIN PASSWORD 'p@ss word' IN ROLE app" </dev/null
  sql main 'CREATE EXTENSION citext; CREATE TABLE old AS SELECT n, n::text::citext AS note FROM generate_series(1, 5000) n'
  show 0 postgres create moved --image "$registry/dev/postgres18:1" "${small[@]}" "${waiting[@]}"
  operator envs network-policies create --app pg-main --env db --from pg-moved/db --port 5432 >/dev/null
  local url='postgres://mover:p%40ss%20word@postgres.db.pg-main.dev.vt.internal/app'
  expect_refusal 9 'permission denied to create extension "pg_buffercache"' with_input "$url" operator postgres import moved "${waiting[@]}"
  show 0 postgres connect moved --superuser -- -c 'CREATE EXTENSION pg_buffercache'
  operator postgres import moved "${waiting[@]}" <<<"$url" >&2
  expect_equal "$(sql moved "SELECT count(*), current_setting('server_version_num')::int / 10000 FROM old")" '5000|18' "the imported rows"
}

# Each commit takes a WAL segment.
churn() {
  for _ in $(seq 150); do echo "UPDATE churn SET n = n + 1 RETURNING n; DO 'BEGIN PERFORM pg_switch_wal(); END';"; done |
    operator postgres connect moved --superuser -- -qAt -v ON_ERROR_STOP=1 >"$home/churn"
}

# WAL fills the disk while the store is unreachable.
step_full_disk() {
  expect_within 90 api_has moved .backup.restorable_since
  operator postgres connect moved --superuser -- -qc "COPY (SELECT) TO PROGRAM 'fallocate -l 500M ../ballast'" </dev/null
  mv "$home/store" "$home/store-away"
  sql moved 'CREATE TABLE churn AS SELECT 0 AS n'
  expect_refusal 2 'No space left on device|crash of another server process' churn
  expect_within 120 api_has moved '.status == "read_only" and .backup.error'
  show 0 postgres describe moved
  problem 'moved is read-only' || fail "the full disk is not reported"
  problem 'backup of database moved is failing' || fail "the failed backup is not reported"
  expect_refusal 1 'read-only transaction' sql moved 'UPDATE churn SET n = 0'
  mv "$home/store-away" "$home/store"
  expect_within 180 api_has moved '.status == "ready" and (.backup.error | not)'
  expect_equal "$(sql moved 'SELECT n FROM churn')" "$(tail -n 1 "$home/churn")" "the last acknowledged commit"
  show 0 postgres resize moved --disk 2Gi --memory 384Mi "${waiting[@]}"
  has moved '.free_bytes > 1e9' || fail "the disk has not grown"
  expect_equal "$(sql moved "UPDATE churn SET n = 0 RETURNING current_setting('shared_buffers')")" 96MB "the buffers"
  expect_exit 0 api /v1/problems
  expect_no_text "$work/out" 'database moved'
}

step_drill() {
  show 0 postgres drill moved "${waiting[@]}"
  remove moved
}

step_console() {
  local link
  [ -d "$home/browser" ] || trust_server_in_browser
  link=$(operator dashboard --no-open 2>/dev/null)
  VT_E2E_SIGN_IN=$link run_journey databases.ts e2e/postgres.sh
}

# The node dies under writes. The database is restored in a VM on another node.
step_node_loss() {
  local writer pid nodes=(3) nodes_online=2 agent_flags=()
  sql main 'DROP TABLE IF EXISTS ledger; CREATE TABLE ledger (n int)'
  rm -f "$home/ledger"
  write_ledger main 2000 >"$home/ledger" &
  writer=$!
  join_machines
  expect_within 180 grep -q "^$((300 + RANDOM % 150))|" "$home/ledger"
  stop_role KILL agent-2
  for pid in $(vm_pids 2); do kill -KILL "$pid" 2>/dev/null || true; done
  wait $writer || true
  expect_within 120 online 1
  expect_within 60 api_has main '.status == "unavailable"'
  show 5 postgres fork main --as too-late
  show 0 postgres restore main --as recovered --wait --wait-timeout 10m
}

step_lost_commits() {
  local acknowledged restored
  acknowledged=$(tail -n 1 "$home/ledger")
  restored=$(sql recovered 'SELECT count(*) FROM ledger HAVING count(*) = max(n)')
  local lost=$(($(date -d "${acknowledged#*|}" +%s) - $(date -d "$(sed -n "s/^$restored|//p" "$home/ledger")" +%s)))
  say "   $restored of ${acknowledged%|*} commits were restored; $lost s were lost"
  [ $lost -le 45 ] || fail "more than 45 s were lost"
  expect_within 240 api_has recovered .backup.restorable_since
}

# The disk of the VM grows without a restart.
step_growth() {
  local started
  started=$(sql recovered 'SELECT pg_postmaster_start_time()')
  show 0 postgres resize recovered --disk 3Gi "${waiting[@]}"
  has recovered '.free_bytes > 2e9' || fail "the disk has not grown"
  expect_equal "$(sql recovered 'SELECT pg_postmaster_start_time()')" "$started" "the start of the server"
}

step_delete() {
  show 0 postgres delete main --yes "${waiting[@]}"
  expect_text "$work/all" 'vt postgres restore pg_'
  expect_equal "$(operator apps list --json | jq -r '[.items[].name] | sort | join(" ")')" 'blog pg-recovered pg-shop-prod shop web' "the apps"
  show 0 cluster verify
}

run_steps postgres "$@"
