#!/usr/bin/env bash
# Billing and audit exports in production mode, on two hosts: the server and a node with containers.
# Needs root and a built program (./dev build).
# e2e/billing.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab apps
nodes=(2)
edges=()

export VT_ORG=dev
image=$registry/dev/hello:1
web=(--project shop --app web --env prod)

all_steps() { printf '%s\n' up prices plan budget statement audit restart console; }

# write_manifest MEMORY VOLUME
write_manifest() {
  cat >"$home/vt.toml" <<TOML
schema_version = "v1"
[processes.web]
command = ["/hello"]
resources = { memory = "$1", cpu = 0.25 }
scaling = { min = 1, max = 4 }
[[volumes]]
name = "data"
size = "$2"
TOML
}

step_up() {
  samples/hello/build.sh 1 >&2
  join_machines
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
  operator config set 'network.ipv4_pool=["192.0.2.64/30"]' 'alerts.private_hosts=["127.0.0.1/32"]' --yes >/dev/null
}

step_prices() {
  show 5 billing budgets set 10
  show 2 billing prices set memory=4
  show 2 billing prices set memory=4,50 --currency euro
  show 2 billing prices set memory=4 --currency EUR --from 2020-01
  show 0 billing prices set cpu=8 memory=4 volume=0.10 ipv4=2 --currency EUR
  show 0 billing prices list
}

step_plan() {
  write_manifest 128Mi 1Gi
  cat >"$home/vt.project.toml" <<TOML
schema_version = "v1"
[project]
name = "shop"
[apps.web.envs.prod]
manifest = "vt.toml"
image = "$image"
secrets = []
scale = { web = 2 }
ipv4 = true
TOML
  # 0.5 cores, 0.25 GiB of memory, 1 GiB of volumes and one address.
  show 0 plan "$home/vt.project.toml"
  expect_text "$work/all" 'Monthly cost: .7.10 EUR'
  show 0 apply "$home/vt.project.toml" --yes --wait
  write_manifest 256Mi 3Gi
  show 0 plan --manifest "$home/vt.toml" --image "$image" "${web[@]}"
  expect_text "$work/all" 'Monthly cost: .1.20 EUR'
  expect_equal "$(operator plan "$home/vt.project.toml" --json | jq -r .plan.monthly_cost.amount)" 1.20 "the difference of the project"
  local memory
  for memory in 128Mi 256Mi; do
    write_manifest $memory 3Gi
    operator deploy --manifest "$home/vt.toml" --image "$image" "${web[@]}" --yes --wait >/dev/null
  done
}

step_budget() {
  ip netns exec "$(host 1)" python3 e2e/lib/collector.py "$home/alerts" >"$home/port" 2>"$home/receiver.log" &
  echo $! >"$home/receiver.pid"
  expect_within 20 test -s "$home/port"
  operator alerts channels create hook --type webhook --url-stdin <<<"http://127.0.0.1:$(cat "$home/port")/hook" >/dev/null
  # At these prices, seconds cost cents.
  operator billing prices set cpu=80000 memory=40000 volume=1000 ipv4=20000 >/dev/null
  show 0 billing budgets set 0.01 --project shop
  expect_within 120 grep -qs 'project shop has spent its monthly budget' "$home/alerts"
  show 0 billing budgets list
}

step_statement() {
  operator volumes create spare --size 1Gi >/dev/null
  show 0 billing statement
  show 0 billing statement --cluster --csv
  # The charges for the rest of the month are those of 0.5 cores, 0.5 GiB of memory, 3 GiB of volumes and one address.
  operator billing statement --project shop --json >"$home/statement.json"
  jq -e --argjson last "$(date -ud "$(date -u +%Y-%m-01) + 1 month" +%s)" '.item
    | (($last - (.period_end[:19] + "Z" | fromdate)) / ($last - (.period_start | fromdate))) as $rest
    | (.forecast | tonumber) - (.total | tonumber) - 83000 * $rest | fabs < 0.1' "$home/statement.json" >/dev/null ||
    fail "the forecast is wrong: $(cat "$home/statement.json")"
}

step_audit() {
  local key
  key=$(operator audit key | tee "$home/key")
  operator audit export >"$home/first.ndjson"
  sed 2d "$home/first.ndjson" >"$home/cut.ndjson"
  show 9 audit verify "$home/cut.ndjson" --key "$key"
  expect_text "$work/all" 'record 2 is missing'
  # Standard tools verify the format too.
  base64 -d <<<"$key" >"$home/key.der"
  tail -n 1 "$home/first.ndjson" | jq -cjS 'del(.signature)' >"$home/head"
  tail -n 1 "$home/first.ndjson" | jq -r .signature | base64 -d >"$home/signature"
  openssl pkeyutl -verify -pubin -keyform DER -inkey "$home/key.der" -rawin -in "$home/head" -sigfile "$home/signature" >&2
  expect_equal "$(head -n -1 "$home/first.ndjson" | jq -cjS . | sha256sum | cut -c1-64)" "$(jq -r .content_hash "$home/head")" "the hash"
}

first_point() { operator top --nodes --json | jq -ce '[.. | objects | select(.time and .memory_bytes)][0]'; }

step_restart() {
  local before
  before=$(first_point)
  stop_role TERM server
  show 0 audit verify "$home/first.ndjson" --key "$(cat "$home/key")"
  start_server
  expect_within 300 serves
  expect_equal "$(first_point)" "$before" "the oldest point of the usage chart"
  show 0 top "${web[@]}"
  show 0 cluster verify
}

step_console() {
  local link
  [ -d "$home/browser" ] || trust_server_in_browser
  link=$(operator dashboard --no-open 2>/dev/null)
  VT_E2E_SIGN_IN=$link run_journey billing.ts e2e/billing.sh
  expect_text "$home/console.csv" 'web/prod,ipv4'
  show 0 audit verify "$home/console.ndjson" --key "$(cat "$home/key")" --previous "$home/first.ndjson"
}

run_steps billing "$@"
