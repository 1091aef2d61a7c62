#!/usr/bin/env bash
# Three machines from the package, each of which loses power in turn. An app, the CLI and the console must work within 15 s, both
# by several DNS records and by a floating address. Hosts: the machines, a laptop, and DNS with Pebble as the CA. Apps run in containers.
# Needs root and the output of ./dev package.
# e2e/three-machines.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/steps.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-three}
hosts_count=5
hosts_ipv4=yes
machines=(1 2 3) laptop=4 services_host=5
home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-three-XXXXXX)}
source e2e/lib/services.sh
source e2e/lib/machines.sh
source e2e/lib/manual.sh
use_container_machines

domain=vt.example.test
console=https://$domain:8440
# The reference has the first machine's address, so pulls must fail over.
image=192.0.2.1:8440/main/hello:1
roots=$home/services/pebble-root.pem
floating=192.0.2.100
max_outage_seconds=15
all_steps=(machines first app invite second third doctor dns floating health_check lose_first without_first first_returns
  lose_second second_returns lose_third third_returns password certificate)

# The laptop has curl 8. After a timeout, version 7.88 fails on the next address too.
fetch() { as_root_on $laptop curl -sSf --max-time 60 "$@"; }
app_answers() { prints 'hello from vt' fetch "$@" "$(cat "$home/url")"; }
console_answers() { prints '<title>' fetch "$@" $console/ && prints '"main"' fetch -b /root/cookies "$@" $console/v1/orgs; }
# browser PATH JSON [CURL_OPTION...]
browser() { fetch -H "Origin: $console" -H 'Content-Type: application/json' "$console$1" -d "$2" "${@:3}"; }

# api MACHINE PATH: a GET as the operator.
api() {
  on $laptop curl -sf --max-time 10 --cacert "$home/ca.pem" -H "Authorization: Bearer $(cat "$home/token")" "https://192.0.2.$1:8440$2"
}
# lists MACHINE PATH COUNT CONDITION
lists() { [ "$(api "$1" "$2" | jq "[.items[] | select($4)] | length")" = "$3" ]; }
# is_spread MACHINE: two nodes have a ready instance.
is_spread() { [ "$(api "$1" "$(cat "$home/env")/instances" | jq '[.items[] | select(.status == "ready").node_id] | unique | length')" = 2 ]; }
single_points() { api "$1" /v1/cluster/doctor | jq -r '.items[] | select(.name == "redundancy") | "\(.verdict) \(.text)"'; }
default_address() { on $services_host curl -sf -g 'http://[::1]:8055/set-default-ipv4' -d "{\"ip\": \"$1\"}"; }
has_floating() { prints " $floating/" on "$1" ip -o address; }

step_machines() {
  local n
  samples/hello/build.sh 1
  hosts_up
  start_dns
  default_address 192.0.2.1
  dns_record a acme.example.test 192.0.2.$services_host
  start_pebble
  for n in "${machines[@]}"; do
    machine_create "$n" "m$n"
    machine_allow_containers "$n"
    machine_boot "$n"
    give "$n" distribution/target/vt_*_amd64.deb
    run 0 "$n" 'sudo apt install ./vt_*_amd64.deb'
  done
  machine_create $laptop laptop
  machine_boot $laptop
  cat "$roots" >> "$(machine_root $laptop)/etc/ssl/certs/ca-certificates.crt"
  give $laptop distribution/target/vt-client-*.tar.gz
  run 0 $laptop "$(manual laptop | grep 'sudo tar')"
}

step_first() {
  give 1 "$home/services/ca.pem"
  run 0 1 "$(manual first | grep 'vt setup') --acme-directory https://acme.example.test:14000/dir --acme-ca-file ca.pem --containers"
  cp "$work/out" "$home/setup.out"
  cp "$(machine_root 1)/var/lib/vt/server/ca.pem" "$home/ca.pem"
  as_user_on 1 'vt auth tokens create laptop --format ids' > "$home/token"
  expect_exit 0 browser /v1/auth/invitations/accept \
    "{\"token\": \"$(sed -n 's|.*/invite#||p' "$home/setup.out")\", \"password\": \"correct horse battery\"}"
}

step_app() {
  local org
  give $laptop "$home"/{token,ca.pem}
  run 0 $laptop "vt login $console --token-file token --context by-name"
  run 0 $laptop 'vt login 192.0.2.1 --ca-file ca.pem --token-file token --context by-address'
  cp -rT guest/build/samples/hello-1 "$(machine_root $laptop)/home/ops/image"
  chmod -R a+rX "$(machine_root $laptop)/home/ops/image"
  run 0 $laptop "vt image push image $image"
  run 0 $laptop "test -f vt.toml || $(manual app | grep 'vt launch')"
  run 0 $laptop 'vt deploy --wait'
  org=/v1/orgs/$(api 1 /v1/orgs | jq -er '.items[0].id')
  echo "$org/envs/$(api 1 "$org/envs" | jq -er '.items[0].id')" > "$home/env"
  api 1 "$(cat "$home/env")/endpoints" | jq -er '"https://" + .items[0].hostname' > "$home/url"
  expect_within 180 app_answers
  expect_within 30 prints 'warn all routes stop if edge m1 fails' single_points 1
}

step_invite() {
  run 0 1 "$(manual servers)"
  grep -- 'vt setup --join' "$work/out" > "$home/joins"
}

join_command() { echo "$(sed -n "$1p" "$home/joins") --containers"; }

# The second machine is a node already, and the third is new.
step_second() {
  run 0 2 "$(grep -m1 -- 'vt setup --join' "$home/setup.out") --containers"
  run 0 2 "$(join_command 1)"
  expect_text "$work/out" 'edge +192.0.2.2'
  run 1 3 "$(join_command 1)"
  expect_text "$work/all" 'used or expired'
}

step_third() {
  local layer
  run 0 3 "$(join_command 2)"
  layer=$(find guest/build/samples/hello-1/blobs -type f -size +100k -printf '%f' -quit)
  prints . find "$(machine_root 3)/var/lib/vt/server/registry/blobs" -type f -name "*${layer:?}*" || fail "the setup ended before the image was copied"
  run 0 3 "$(join_command 2)"
  run 0 1 'sudo vt setup'
  expect_within 300 lists 3 /v1/servers 3 '.member == "voter"'
}

step_doctor() {
  expect_exit 0 single_points 3
  expect_text "$work/out" 'warn process web of main/hello/prod runs only on node m1'
  expect_text "$work/out" "warn $domain resolves only to machine m1"
  expect_text "$work/out" "warn \*.$domain resolves only to machine m1"
  # With this command, the context by-address also learns the new servers.
  run 0 $laptop 'vt scale web=2 --wait'
}

step_dns() {
  local n
  for n in "${machines[@]}"; do
    expect_within 120 app_answers --connect-to "::192.0.2.$n:"
    expect_within 60 prints '<title>' fetch --connect-to "::192.0.2.$n:" $console/
  done
  for n in "${machines[@]}"; do
    dns_record a $domain "192.0.2.$n"
    dns_record a "$(sed 's|https://||' "$home/url")" "192.0.2.$n"
  done
}

step_floating() {
  local n
  for n in "${machines[@]}"; do
    manual keepalived > "$(machine_root "$n")/etc/keepalived/keepalived.conf"
    as_root_on "$n" sed -i /^admin_listen/d /etc/vt/edge.toml
    run 0 "$n" "set -e; $(manual floating)"
  done
  default_address $floating
  expect_within 120 app_answers --connect-to "::$floating:"
  expect_within 120 prints '^ok ' single_points 1
}

step_health_check() {
  local n holder=
  for n in "${machines[@]}"; do
    expect_within 120 prints ok on "$n" curl -sf http://127.0.0.1:8451/readyz
  done
  for n in "${machines[@]}"; do if has_floating "$n"; then holder=$n; fi; done
  as_root_on "${holder:?no machine has the floating address}" systemctl stop vt-edge
  expect_within $max_outage_seconds app_answers --max-time 3 --connect-to "::$floating:"
  as_root_on "$holder" systemctl start vt-edge
}

await_redundancy() {
  local n
  for n in "${machines[@]}"; do
    expect_within 300 lists "$n" /v1/servers 3 '.member == "voter" and .state == "online"'
    expect_within 300 prints ok on "$n" curl -sf http://127.0.0.1:8451/readyz
  done
  expect_within 300 lists 1 /v1/nodes 3 '.health == "online"'
  expect_within 300 is_spread 1
  for n in "${machines[@]}"; do expect_within 120 app_answers --connect-to "::192.0.2.$n:"; done
}

# recovers NAME TIMES COMMAND...: the first of so many successes in a row comes soon enough after $lost_at.
recovers() {
  local streak=0 took=0
  while [ $streak -lt "$2" ]; do
    if "${@:3}" > "$work/$1" 2>&1; then streak=$((streak + 1)); else streak=0 && sleep 0.5; fi
    [ $streak -gt 1 ] || took=$(($(date +%s%3N) - lost_at))
    [ $took -le $((max_outage_seconds * 1000)) ] || fail "$1 did not work within $max_outage_seconds s ($took ms): $(cat "$work/$1")"
  done
  say "   $1: $took ms"
}

cli_writes() { as_user_on $laptop "vt projects create $1-$EPOCHSECONDS --org main --context $1"; }

survives_without() {
  local lost_at probes=() probe status=0
  # curl divides the connect timeout among the addresses of a name.
  local by_dns=(--connect-timeout 4 --max-time 5) by_floating=(--max-time 3 --connect-to "::$floating:")
  [ -f "$home/machine-$1/pid" ] || machine_reboot "$1"
  await_redundancy
  expect_exit 0 browser /v1/auth/login '{"email": "you@example.test", "password": "correct horse battery"}' -c /root/cookies
  lost_at=$(date +%s%3N)
  machine_lose_power "$1"
  recovers app-by-dns 4 app_answers "${by_dns[@]}" & probes+=($!)
  recovers app-by-floating-address 4 app_answers "${by_floating[@]}" & probes+=($!)
  recovers console-by-dns 2 console_answers "${by_dns[@]}" & probes+=($!)
  recovers console-by-floating-address 2 console_answers "${by_floating[@]}" & probes+=($!)
  recovers cli-by-name 1 cli_writes by-name & probes+=($!)
  recovers cli-by-address 1 cli_writes by-address & probes+=($!)
  for probe in "${probes[@]}"; do wait "$probe" || status=1; done
  machine_poweroff "$1"
  [ $status = 0 ] || fail "the cluster did not recover in time from the loss of machine $1"
}

returns() {
  machine_reboot "$1"
  await_redundancy
}

step_lose_first() { survives_without 1; }
step_first_returns() { returns 1; }
step_lose_second() { survives_without 2; }
step_second_returns() { returns 2; }
step_lose_third() { survives_without 3; }
step_third_returns() { returns 3; }

step_without_first() {
  expect_within 120 lists 3 /v1/nodes 2 '.health == "online"'
  expect_within 120 lists 3 /v1/edges 2 .connected
  expect_within 120 lists 3 "$(cat "$home/env")/endpoints" 1 '.state == "serving" and (.addresses | sort) == ["192.0.2.2", "192.0.2.3"]'
  expect_within 60 prints 'stop if server m2 or m3 fails' single_points 3
  run 0 $laptop "vt image push image $domain:8440/main/hello:2 --context by-name"
  # The replacement starts on the node that has not pulled the image yet.
  expect_within 300 is_spread 3
  # This agent is configured with the first server only.
  as_root_on 2 sh -c 'systemctl stop vt-agent && rm /var/lib/vt/agent/plan.json && systemctl start vt-agent'
  expect_within 300 as_root_on 2 test -s /var/lib/vt/agent/plan.json
}

# At least one of the two servers is a follower.
step_password() {
  local before n password third=(--connect-to ::192.0.2.3:)
  before=$(api 3 '/v1/audit?action=bootstrap.reset_password' | jq -e '.items | length')
  run 3 3 'vt server reset-password you@example.test'
  run 4 3 'sudo vt server reset-password typo@example.test'
  expect_text "$work/all" 'use one of: you@example.test'
  for n in 2 3; do
    run 0 $n "$(manual password)"
    password="new password number $n"
    expect_exit 0 browser /v1/auth/invitations/accept \
      "{\"token\": \"$(sed -n 's/.*invite#//p' "$work/all")\", \"password\": \"$password\"}" "${third[@]}"
    expect_exit 0 browser /v1/auth/login "{\"email\": \"you@example.test\", \"password\": \"$password\"}" "${third[@]}"
  done
  expect_within 30 lists 3 '/v1/audit?action=bootstrap.reset_password' $((before + 2)) true
}

# The first machine orders the certificate, and the CA reaches only the third.
step_certificate() {
  local n
  dns_record a api.example.test 192.0.2.3
  run 0 1 'sudo vt setup --domain api.example.test --email you@example.test'
  for n in "${machines[@]}"; do
    expect_within 60 prints ok fetch --connect-to "::192.0.2.$n:" https://api.example.test:8440/healthz
  done
}

finish() {
  local status=$? n file
  if [ $status -ne 0 ]; then
    for n in "${machines[@]}"; do
      as_root_on "$n" journalctl --no-pager -u 'vt-*' -u keepalived -n "${VT_E2E_TAIL:-30}" -o cat >&2 || true
    done
  fi
  if ! keeps_hosts $status; then
    for n in $laptop "${machines[@]}"; do machine_delete "$n"; done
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
echo "three machines: passed"
