# The data that each release introduced, and the steps of e2e/upgrade.sh that check it after the last upgrade.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

populate_b118f669() {
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
  operator projects create sample >/dev/null
  local app
  for app in hello keeper; do
    operator apps create $app >/dev/null
    operator envs create prod --app $app >/dev/null
    printf 'correct horse' | operator secrets set DATABASE_URL=- --app $app >/dev/null
    expect_exit 0 deploy $app
  done
  in_keeper sh -c 'echo written once >/data/file'
  mkdir "$home/backups"
  operator config set "backup.stores=[\"main=dir:$home/backups\"]" >/dev/null
}

populate_cbc874ef() {
  expect_exit 0 operator sites settings set --preview-domain preview.example.test
  expect_exit 0 operator site-hosts add web1 --address fd99::1 --user admin
  sites_data >"$home/sites"
  operator config set backup.segment_every_seconds=3 >/dev/null
}

populate_6be5845c() {
  if [ "$path" = database ]; then
    populate_b118f669
    populate_cbc874ef
    populate_database
  else
    populate_shop
    populate_exports
    expect_within 120 idle_sleeps
  fi
}

sites_data() { operator sites settings get --json && operator site-hosts get web1 --json | jq '.item | {id, address, public_key}'; }
in_shop() { operator exec --app shop --process "$1" --no-tty -- sh -c "$2" </dev/null; }
fetch() { on 1 curl -fsS --max-time 90 --cacert "$home/server/ca.pem" --resolve "$1.apps.internal:443:[fd99::1]" "https://$1.apps.internal/$2"; }
idle_sleeps() { instances shop | jq -es 'any(.process_type == "idle" and .sleep.state == "sleeping")' >/dev/null; }
billing_settings() {
  operator billing prices list --json | jq .items
  operator billing budgets list --json | jq '.items[] | {project_id, amount}'
}

# shop_process NAME LINE: prints a process that serves /srv, and its route.
shop_process() {
  cat <<TOML
[processes.$1]
command = ["/bin/busybox", "httpd", "-f", "-p", "8080", "-h", "/srv"]
resources = { memory = "128Mi", cpu = 0.1 }
ports = [{ name = "http", internal = 8080 }]
$2
[[routes]]
kind = "http"
hostname = "$1.apps.internal"
process = "$1"
port = "http"
TOML
}

populate_database() {
  push_images postgres17
  show 0 postgres create main --project stock "${small[@]}" "${waiting[@]}"
  expect_within 180 api_has main .backup.restorable_since
  # The first row is only in the archived WAL. The second one follows the time that is restored.
  sql main 'CREATE TABLE orders AS SELECT 1 AS id'
  sql main 'SELECT clock_timestamp()' >"$home/first-order"
  sql main 'INSERT INTO orders VALUES (2)'
  expect_within 180 api_has main "(.backup.restorable_until[:19] + \"Z\" | fromdate) > $EPOCHSECONDS"
}

# One process receives one of two secrets, and the other one sleeps.
populate_shop() {
  {
    echo 'schema_version = "v1"'
    shop_process web 'secrets = { env = true, only = ["API_KEY"] }'
    shop_process idle 'sleep_after = "5s"'
  } >"$home/shop.toml"
  show 0 apps create shop
  show 0 envs create prod --app shop
  printf 'API_KEY=first\nMAIL_KEY=second\n' >"$home/shop.env"
  show 0 secrets import --from "$home/shop.env" --app shop --yes
  show 0 deploy --app shop --manifest "$home/shop.toml" --image "$image" --yes "${waiting[@]}"
  in_shop web 'echo awake >/srv/note'
  in_shop idle 'echo asleep >/srv/note'
}

populate_exports() {
  # At these prices, seconds cost cents.
  show 0 billing prices set cpu=80000 memory=40000 volume=1000 --currency EUR
  show 0 billing budgets set 900000 --project sample
  billing_settings >"$home/billing"
  operator billing statement --json >"$home/statement.json"
  operator audit key >"$home/audit-key"
  operator audit export >"$home/audit.ndjson"
  show 0 export "$home/exported"
}

# No SSH server listens at the host's address. The check gets that far only if the host's private key opens.
step_sites() {
  use current
  sites_data | diff "$home/sites" - >&2 || fail "the settings or the host of the sites changed"
  expect_exit 9 operator site-hosts check web1
  expect_text "$work/out" '^unreachable: '
}

step_billing() {
  use current
  billing_settings | diff "$home/billing" - >&2 || fail "the prices or the budget changed"
  operator billing statement --month "$(jq -r '.item.period_start[:7]' "$home/statement.json")" --json >"$work/statement.json"
  jq -es 'map(.item.lines | INDEX(.resource.id + .meter) | map_values(.amount | tonumber)) as [$before, $now]
    | ($before | add) > 0 and all($before | to_entries[]; $now[.key] >= .value)' "$home/statement.json" "$work/statement.json" >/dev/null ||
    fail "charges were lost: $(cat "$home/statement.json" "$work/statement.json")"
}

step_audit_export() {
  use current
  show 0 audit verify "$home/audit.ndjson" --key "$(cat "$home/audit-key")"
  operator audit export >"$work/audit.ndjson"
  show 0 audit verify "$work/audit.ndjson" --key "$(cat "$home/audit-key")" --previous "$home/audit.ndjson"
}

# A new instance or a cold start would lose the notes, which are in no volume.
step_shop() {
  use current
  show 0 deploy --app shop --manifest "$home/shop.toml" --image "$image" --yes "${waiting[@]}"
  expect_within 30 unchanged
  expect_equal "$(fetch web note)" awake "the note of the running instance"
  expect_within 30 idle_sleeps
  expect_equal "$(fetch idle note)" asleep "the note of the sleeping instance"
}

step_database() {
  use current
  sql main 'INSERT INTO orders VALUES (3)'
  show 0 postgres restore main --project stock --to "$(cat "$home/first-order")" --as earlier "${waiting[@]}"
  expect_equal "$(sql earlier 'TABLE orders' | xargs)" 1 "the rows at a time before the upgrade"
  # This needs the base backup of the release, and the WAL of both versions.
  show 0 postgres fork main --project stock --as latest "${waiting[@]}"
  expect_equal "$(sql latest 'TABLE orders ORDER BY id' | xargs)" '1 2 3' "the rows of a fork"
  remove earlier
  remove latest
}

step_project_export() {
  use current
  show 0 plan "$home/exported" --prune --exit-code
  show 0 routes delete web.apps.internal --app shop --yes
  show 10 plan "$home/exported" --exit-code
  show 0 apply "$home/exported" --yes "${waiting[@]}"
  show 0 plan "$home/exported" --prune --exit-code
}
