#!/usr/bin/env bash
# The packages on fresh machines with systemd and without a JDK: the commands of the getting-started pages, then an upgrade under load,
# a reboot and a removal. Hosts: two machines, a laptop, and DNS with Pebble as the CA. VMs are emulated.
# Needs root and the output of ./dev package.
# e2e/install.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/steps.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-install}
hosts_count=4
hosts_ipv4=yes
first=1 second=2 laptop=3 services_host=4
home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-install-XXXXXX)}
source e2e/lib/services.sh
source e2e/lib/machines.sh
source e2e/lib/manual.sh

domain=vt.example.test
image=$domain:8440/main/hello:1
roots=$home/services/pebble-root.pem
max_commands=8
all_steps=(nixos machines ports first second laptop console_cli app repeat upgrade reboot certificate wildcard edge remove archive)

# follow MACHINE BLOCK: runs a block of the manual. Only vt setup gets more flags: the test has its own CA, and no KVM.
follow() {
  local commands command
  commands=$(manual "$2")
  while read -r command; do
    case $command in
      *"vt setup --join"*)
        run 1 "$1" "$(printed 'vt setup --join')"
        expect_text "$work/all" 'no /dev/kvm'
        expect_text "$work/all" '^  sudo vt setup .* --containers$'
        command=$(grep -- '^  sudo vt setup .* --allow-emulation$' "$work/all")
        ;;
      *"vt setup"*) command+=" --acme-directory https://acme.example.test:14000/dir --acme-ca-file acme-ca.pem --allow-emulation" ;;
    esac
    echo "$command" >> "$home/commands"
    if [[ $command == "vt login"* ]]; then sign_in "$1" "$command"; else run 0 "$1" "$command"; fi
  done <<< "$commands"
}

# printed PATTERN: a line of the first vt setup's output.
printed() { grep -m1 -- "$1" "$home/setup.out" | sed 's/^ *//'; }

fetch() { on $laptop curl -sSf --max-time 60 --cacert "$roots" "$@"; }
app_answers() { prints 'hello from vt' fetch "$@" "$(cat "$home/url")"; }
# Without the VM that an agent runs briefly to create a base snapshot.
vm_pids() { as_root_on "$1" pgrep -a qemu-system | awk '/ -name vt-inst_/ { print $1 }' || true; }
has_monitoring_files() { expect_exit 0 diff -r monitoring "$(machine_root "$1")/usr/lib/vt/current/share/monitoring"; }

# api MACHINE PATH: a GET as the operator. Waits use it, because it starts no JVM.
api() {
  on $laptop curl -sf --max-time 10 --cacert "$(machine_root $first)/var/lib/vt/server/ca.pem" \
    -H "Authorization: Bearer $(cat "$home/token")" "https://192.0.2.$1:8440$2"
}
# lists MACHINE PATH COUNT CONDITION
lists() { [ "$(api "$1" "$2" | jq "[.items[] | select($4)] | length")" = "$3" ]; }
nodes_online() { lists $first /v1/nodes "$1" '.health == "online"'; }
ready_instances() {
  local org env
  org=/v1/orgs/$(api $first /v1/orgs | jq -er '.items[0].id') && env=$(api $first "$org/envs" | jq -er '.items[0].id') &&
    lists $first "$org/envs/$env/instances" "$1" '.status == "ready"'
}

# browser PATH JSON [CURL_OPTION...]: a request of the console.
browser() {
  fetch -b "$home/cookies" -c "$home/cookies" -H "Origin: https://$domain:8440" -H 'Content-Type: application/json' \
    "https://$domain:8440$1" -d "$2" "${@:3}"
}

# sign_in MACHINE COMMAND: runs vt login in a terminal, and approves its code as the operator would in a browser.
sign_in() {
  say "   \$ $2"
  : > "$work/login"
  as_user_on "$1" "script -qec '$2' /dev/null" >> "$work/login" 2>&1 < /dev/null &
  local login=$! code csrf
  await 120 grep -q 'this code' "$work/login" || { cat "$work/login" >&2; fail "vt login showed no code"; }
  code=$(sed -n 's/.*this code: \([A-Z0-9-]*\).*/\1/p' "$work/login")
  csrf=$(browser /v1/auth/login '{"email": "you@example.test", "password": "correct horse battery"}' | jq -r .csrf_token)
  browser /v1/auth/device/decide "{\"user_code\": \"$code\", \"decision\": \"approve\"}" -H "X-CSRF-Token: $csrf" >/dev/null
  wait $login || { cat "$work/login" >&2; fail "vt login failed"; }
  sed 's/^/     /' "$work/login" >&2
}

step_nixos() {
  local role
  nix-instantiate --store dummy:// --parse distribution/packaging/nixos/package.nix >/dev/null
  nix-instantiate --store dummy:// --eval --strict --json e2e/lib/nixos.nix > "$work/nixos.json"
  for role in server agent edge; do
    jq -r ".settings.$role | to_entries[] | \"\(.key) = \(.value | tojson)\"" "$work/nixos.json" > "$work/$role.toml"
    expect_exit 0 ./vt $role run --config "$work/$role.toml" --check-config
  done
  jq -e '.failedAssertions == [] and .refusesPassword and .opensDns and .reloadsEdge' "$work/nixos.json" >/dev/null || fail "the module's assertions are wrong"
}

step_machines() {
  samples/hello/build.sh 1
  hosts_up
  start_dns
  on $services_host curl -sf -g 'http://[::1]:8055/set-default-ipv4' -d "{\"ip\": \"192.0.2.$first\"}"
  dns_record a acme.example.test 192.0.2.$services_host
  start_pebble
  machine_create $first first
  machine_create $second second
  machine_create $laptop laptop
  local n
  for n in $first $second $laptop; do
    machine_boot "$n"
    expect_exit 0 as_user_on "$n" 'command -v curl'
    expect_exit 1 as_user_on "$n" 'command -v java'
  done
  give $first distribution/target/vt_*_amd64.deb
  give $second distribution/target/vt_*_amd64.deb
  give $laptop distribution/target/vt-client-*.tar.gz
  install -m644 "$home/services/ca.pem" "$(machine_root $first)/home/ops/acme-ca.pem"
  # Pebble stands in for a public CA, which a laptop trusts.
  cat "$roots" >> "$(machine_root $laptop)/etc/ssl/certs/ca-certificates.crt"
}

# hold_web_ports MACHINE: starts another program's service on ports 80 and 443.
hold_web_ports() {
  # shellcheck disable=SC2016 # a Perl program
  echo 'use IO::Socket::INET; my @held = map { IO::Socket::INET->new(LocalPort => $_, Listen => 1, ReuseAddr => 1) or die } 80, 443; sleep' \
    > "$(machine_root "$1")/opt/webserver.pl"
  printf '[Service]\nExecStart=/usr/bin/perl /opt/webserver.pl\n' > "$(machine_root "$1")/etc/systemd/system/webserver.service"
  as_root_on "$1" systemctl start webserver
  expect_within 30 prints ':443 ' as_root_on "$1" ss -ltn
}

# refused_for_web_ports MACHINE COMMAND: the command names the program, and its fix frees the ports.
refused_for_web_ports() {
  hold_web_ports "$1"
  run 1 "$1" "$2"
  expect_text "$work/all" 'port 80/tcp is held by perl .*webserver.service'
  expect_text "$work/all" 'port 443/tcp is held by perl'
  run 0 "$1" "$(grep '^  sudo ' "$work/all")"
}

step_ports() {
  run 0 $first 'sudo apt install ./vt_*_amd64.deb'
  refused_for_web_ports $first 'sudo vt setup --allow-emulation'
  run 1 $first "echo n | script -qec 'sudo vt setup' /dev/null"
  expect_text "$work/all" 'Use containers\?'
  expect_exit 0 as_root_on $first find /etc /var/lib -path '/etc/vt/*' -o -path '/var/lib/vt/server/*'
  expect_no_text "$work/out" .
}

step_first() {
  rm -f "$home/commands"
  follow $first first
  cp "$work/out" "$home/setup.out"
  expect_text "$home/setup.out" "console +https://$domain:8440"
  expect_text "$home/setup.out" 'software emulation'
  prints '<title>' fetch "https://$domain:8440/" || fail "the console does not load with the certificate from ACME"
  run 0 $first 'vt nodes list'
  as_user_on $first 'vt auth tokens create watcher --format ids' > "$home/token"
  has_monitoring_files $first
  local limit unit score
  for limit in vt-server:3.0 vt-edge:3.0 vt-agent:6.5; do
    unit=${limit%:*}
    score=$(as_root_on $first systemd-analyze security "$unit" | sed -n 's/.*Overall exposure level.*: \([0-9.]*\).*/\1/p')
    say "   exposure of $unit: $score"
    [ "${score/./}" -le "$(tr -d . <<< "${limit#*:}")" ] || fail "$unit has an exposure above ${limit#*:}"
  done
  # The JVM ignores an invalid cache unless it is told to use it.
  run 0 $first 'JAVA_TOOL_OPTIONS=-XX:AOTMode=on vt version && JAVA_TOOL_OPTIONS=-XX:AOTMode=on vt server run --help >/dev/null'
}

step_second() {
  follow $second second
  expect_text "$work/all" 'has joined'
}

step_laptop() {
  browser /v1/auth/invitations/accept "{\"token\": \"$(printed '/invite#' | sed 's/.*#//')\", \"password\": \"correct horse battery\"}" >/dev/null
  follow $laptop laptop
  expect_within 120 nodes_online 2
  run 0 $laptop 'vt nodes list'
  run 2 $laptop 'vt server run'
  expect_text "$work/all" 'client archive'
  run 0 $laptop 'JAVA_TOOL_OPTIONS=-XX:AOTMode=on vt version'
}

# The sandbox must start under the restrictions of vt-server.service.
step_console_cli() {
  on $laptop python3 e2e/lib/console_cli.py "https://$domain:8440" "$roots" you@example.test 'vt nodes list' \
    <<< 'correct horse battery' > "$work/cli" || fail "the console's CLI did not run"
  expect_text "$work/cli" 'second .*online'
}

step_app() {
  # The built-in registry stands in for Docker Hub.
  cp -r guest/build/samples/hello-1 "$(machine_root $laptop)/home/ops/image"
  chmod -R a+rX "$(machine_root $laptop)/home/ops/image"
  run 0 $laptop "vt image push image $image"
  follow $laptop app
  grep -Eo -m1 "https://hello[a-z0-9-]*\.$domain" "$work/all" | head -1 > "$home/url"
  expect_within 180 app_answers
  local count
  count=$(wc -l < "$home/commands")
  [ "$count" -le $max_commands ] || fail "the manual needs $count commands"
  say "   $(cat "$home/url") answers after $count commands"
}

step_repeat() {
  local before
  before=$(as_root_on $first systemctl show -p MainPID vt-server vt-agent vt-edge)
  run 0 $first 'sudo vt setup'
  [ "$(as_root_on $first systemctl show -p MainPID vt-server vt-agent vt-edge)" = "$before" ] || fail "a repeated setup restarted a service"
  expect_text "$home/setup.out" '/invite#'
  expect_no_text "$work/all" '/invite#'
  run 0 $second "$(printed 'vt setup --join')"
  run 1 $second 'sudo vt setup'
  run 1 $second "$(printed 'vt setup --join' | sed 's/sha256:..../sha256:0000/')"
  expect_text "$work/all" 'another cluster'
  run 3 $second "vt login 192.0.2.$first --no-browser --fingerprint sha256:$(printf '0%.0s' {1..64})"
  sign_in $second "$(printed 'vt login .* --fingerprint')"
  run 0 $second 'vt nodes list'
}

# Prints a package with the same program under a later version. dpkg replaces every file nevertheless.
next_package() {
  local tree=$home/next
  dpkg-deb --raw-extract distribution/target/vt_*_amd64.deb "$tree"
  sed -i 's/^Version: .*/&+next/' "$tree/DEBIAN/control"
  sed -i 's/$/+next/' "$tree/usr/lib/vt/package/release"
  rm "$tree/DEBIAN/md5sums"
  dpkg-deb -Znone --build "$tree" "$home/vt_next_amd64.deb" >/dev/null
  rm -rf "$tree"
  echo "$home/vt_next_amd64.deb"
}

runs_next() { prints '\+next/runtime' as_root_on "$1" sh -c "readlink /proc/\$(systemctl show --value -p MainPID $2)/exe"; }
only_next_runs() {
  as_root_on "$1" sh -c 'readlink /proc/[0-9]*/exe; :' |
    awk '/\/usr\/lib\/vt\// { if (/\+next\//) new++; else old++ } END { exit old || !new }'
}

step_upgrade() {
  follow $laptop operate
  local package vms load n
  package=$(next_package)
  vms="$(vm_pids $first) / $(vm_pids $second)"
  [[ $vms =~ [0-9].*/.*[0-9] ]] || fail "each machine should run a VM: $vms"
  ip netns exec "$(host $laptop)" python3 e2e/lib/https_load.py "$(sed 's|https://||' "$home/url")" "$roots" GET > "$home/load.json" &
  load=$!
  echo $load > "$home/load.pid"
  for n in $first $second; do
    rm "$(machine_root "$n")"/home/ops/vt_*.deb
    give "$n" "$package"
    follow "$n" upgrade
    expect_within 30 runs_next "$n" vt-agent
    expect_within 300 only_next_runs "$n"
    expect_within 300 nodes_online 2
  done
  runs_next $first vt-server || fail "the server was not upgraded"
  runs_next $first vt-edge || fail "the edge was not upgraded"
  expect_within 300 ready_instances 2
  sleep 20
  kill $load
  wait $load
  rm "$home/load.pid"
  say "   load: $(cat "$home/load.json")"
  jq -e '.failed == 0 and ([.by_version[]] | add) > 100' "$home/load.json" >/dev/null || fail "requests failed during the upgrade"
  [ "$(vm_pids $first) / $(vm_pids $second)" = "$vms" ] || fail "the upgrade restarted a VM"
}

step_reboot() {
  machine_reboot $first
  expect_within 600 app_answers
  expect_within 600 nodes_online 2
  expect_within 600 ready_instances 2
  expect_exit 0 as_root_on $first systemctl is-active vt-server vt-agent vt-edge
  run 0 $laptop 'vt status'
}

step_certificate() {
  # The edge owns port 80 by now, so it must serve the challenge.
  run 0 $first 'sudo vt setup --domain api.example.test --email you@example.test'
  expect_exit 0 fetch https://api.example.test:8440/healthz
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=own -addext "subjectAltName=DNS:$domain" \
    -keyout "$home/own.key" -out "$home/own.crt" 2>/dev/null
  give $first "$home"/own.{key,crt}
  run 2 $first 'sudo vt setup --domain other.example.test --tls-cert own.crt --tls-key own.key'
  expect_text "$work/all" 'not valid for other.example.test'
  run 0 $first "sudo vt setup --domain $domain --tls-cert own.crt --tls-key own.key"
  give $laptop "$home/own.crt"
  run 3 $laptop 'vt nodes list'
  as_user_on $first 'vt auth tokens create laptop --format ids' > "$work/token"
  give $laptop "$work/token"
  run 0 $laptop "vt login $domain --ca-file own.crt --token-file token && vt nodes list"
}

# txt_at MACHINE NAME: asks that machine's name server directly.
txt_at() {
  on $laptop node -e 'const dns = require("node:dns/promises"); dns.setServers([process.argv[1]]); dns.resolveTxt(process.argv[2]).then(console.log)' \
    "192.0.2.$1" "$2"
}

# The edge must answer DNS under the restrictions of vt-edge.service, beside the agent's resolver. e2e/routes.sh tests the order itself.
step_wildcard() {
  run 0 $first 'sudo vt setup --wildcard'
  expect_text "$work/out" "add the DNS record \"_acme-challenge.$domain NS ns.$domain\""
  expect_within 60 prints 'cert_' txt_at $first "_acme-challenge.$domain"
  run 0 $first 'sudo systemctl reload vt-edge'
  expect_within 60 prints 'cert_' txt_at $first "_acme-challenge.$domain"

  local name
  for name in apex both; do
    openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=$name -keyout "$home/$name.key" -out "$home/$name.crt" \
      -addext "subjectAltName=DNS:$domain$([ $name = apex ] || echo ",DNS:*.$domain")" 2>/dev/null
  done
  give $first "$home"/{apex,both}.{key,crt}
  run 2 $first "sudo vt setup --domain $domain --wildcard --tls-cert apex.crt --tls-key apex.key"
  expect_text "$work/all" "not valid for \*.$domain"
  run 0 $first "sudo vt setup --domain $domain --wildcard --tls-cert both.crt --tls-key both.key"
  run 0 $first 'vt certs wildcard show'
  expect_text "$work/out" 'source: uploaded'
  # The next steps expect the certificates of the previous one.
  run 0 $first 'vt certs wildcard delete --yes'
  [ ! -f "$home/own.crt" ] || run 0 $first "sudo vt setup --domain $domain --tls-cert own.crt --tls-key own.key"
}

step_edge() {
  run 0 $laptop 'vt tokens create --kind edge'
  local command
  command=$(sed -n 's/^ *next *//p' "$work/out")
  refused_for_web_ports $second "$command"
  run 0 $second "$command"
  expect_within 180 app_answers --connect-to "::192.0.2.$second:"
}

step_remove() {
  expect_exit 0 as_root_on $second pgrep 'java|qemu-system|wireguard-go'
  run 0 $second 'sudo apt remove -y vt'
  expect_exit 1 as_root_on $second pgrep 'java|qemu-system|wireguard-go'
  expect_exit 1 as_root_on $second test -e /usr/lib/vt
  expect_exit 0 as_root_on $second test -s /var/lib/vt/agent/certificate.pem -a -s /etc/vt/agent.toml
}

# The archive takes the place of the removed package, and finds its configuration and identity.
step_archive() {
  give $second distribution/target/vt-[0-9]*.tar.gz
  follow $second archive
  has_monitoring_files $second
  expect_within 600 app_answers --connect-to "::192.0.2.$second:"
  expect_within 600 nodes_online 2
  expect_within 600 ready_instances 2
}

finish() {
  local status=$? n file
  if [ $status -ne 0 ]; then
    for n in $first $second; do as_root_on "$n" journalctl --no-pager -u 'vt-*' -n "${VT_E2E_TAIL:-30}" -o cat >&2 || true; done
  fi
  [ ! -f "$home/load.pid" ] || { kill "$(cat "$home/load.pid")" && rm "$home/load.pid"; } || true
  if ! keeps_hosts $status; then
    for n in $laptop $second $first; do machine_delete "$n"; done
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
echo "install: passed"
