#!/usr/bin/env bash
# One server, three nodes and two edges as hosts of their own, IPv6 only: instances on different nodes reach each other by name
# inside their environment and nothing outside it; the overlay is repaired. Real VMs. Needs root and a built program (./dev build).
# e2e/network.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab network
nodes=(2 3 4)
edges=(2 3)
edge_flags=(--drain-seconds 300 --unready-seconds 8)

# A row per ready instance: id, process, node, address.
instances() { # ENV
  api "$(env_path shop "$1")/instances" |
    jq -r '.items[] | select(.status == "ready") | [.id, .process_type, .node_id, .overlay_ipv6] | @tsv'
}
ready() { [ "$(instances "$1" | wc -l)" = "$2" ]; }
all_up() { [ "$(api /v1/nodes | jq '[.items[].observed.overlay.peers[]? | select(.state == "up")] | length')" = $((${#nodes[@]} * (${#nodes[@]} - 1))) ]; }

all_steps() { printf '%s\n' up mesh deploy names isolation narrow edges edge_cut drain explained policies egress egress_ipv4 ipv4 networks reasons rotate rotate_offline repair relay server_gone node_gone; }

step_up() {
  # The steps change the hosts' routes, and revoke a node.
  spend_lab
  start_dns
  join_machines
  local n
  for n in "${nodes[@]}"; do
    [ "$(stat -c %a "$home/agent-$n/wg.key")" = 600 ] || fail "the overlay's private key may be read by others (O2)"
  done
}

step_mesh() {
  # O10: each node hears every other one over the overlay.
  expect_within 60 all_up
  api /v1/nodes | jq -r '.items[] | .name as $n | .observed.overlay | "   " + $n + " " + .device + ": " + ([.peers[] | .state + " " + ((.rtt_micros // 0) | tostring) + " us"] | join(", "))' >&2
}

step_deploy() {
  samples/hello/build.sh 1 >&2
  operator projects create net --org dev >/dev/null
  operator apps create shop --org dev --project net >/dev/null
  local env
  for env in prod other; do
    operator envs create "$env" --org dev --project net --app shop >/dev/null
    operator secrets confirm --none --org dev --project net --app shop --env "$env" >/dev/null
  done
  operator image push guest/build/samples/hello-1 "$registry/dev/hello:1" >/dev/null
  sed '/^\[\[routes\]\]/,$d' e2e/network/vt.toml >"$home/vt.toml"
  deploy prod e2e/network/vt.toml
  operator scale web=2 --org dev --project net --app shop --env prod --yes >/dev/null
  deploy other "$home/vt.toml"
  expect_within 180 ready prod 2
  expect_within 60 ready other 1
  [ "$(instances prod | cut -f3 | sort -u | wc -l)" = 2 ] || fail "both instances of prod are on one node"
  instances prod >&2
  instances other >&2
}
deploy() { # ENV MANIFEST
  operator deploy --org dev --project net --app shop --env "$1" --manifest "$2" --image "$registry/dev/hello:1" --yes \
    --wait --wait-timeout 5m >"$home/deploy-$1.out" 2>&1 || { cat "$home/deploy-$1.out" >&2; fail "the deploy to $1 failed"; }
}

# The instances of prod, as first and second.
first() { instances prod | sed -n 1p | cut -f1; }
second() { instances prod | sed -n 2p | cut -f1; }
dns_name() { printf '%s.i.vt.internal' "${1//_/-}"; }
# run ENV INSTANCE COMMAND...
run_in() {
  local env=$1 id=$2
  shift 2
  operator exec "$id" --org dev --project net --app shop --env "$env" -- "$@"
}
fetch() { prints 'hello from vt' run_in "$1" "$2" busybox timeout 5 wget -q -O - "http://$3:8080/"; }
# connect ENV INSTANCE ADDRESS PORT: unlike wget, nc reports whether a connection was dropped or refused.
connect() { run_in "$1" "$2" busybox nc -w 3 "$3" "$4" -e /bin/true; }
is_dropped() { is_refused 1 'nc: timed out' connect "$@"; }
first_ipv6() { instances prod | sed -n 1p | cut -f4; }
first_ipv4() { ipv4_of prod "$(first)" "$(dns_name "$(first)")"; }

step_names() {
  # D1, D4: by its own name, by the process's, and by the short one that the search list completes.
  expect_within 10 fetch prod "$(first)" "$(dns_name "$(second)")"
  expect_within 10 fetch prod "$(second)" "$(dns_name "$(first)")"
  expect_within 10 fetch prod "$(first)" web.prod.shop.dev.vt.internal
  expect_within 10 fetch prod "$(first)" web
  expect_within 10 fetch prod "$(first)" "$(ipv4_of prod "$(first)" "$(dns_name "$(second)")")"
}

step_isolation() {
  local other ipv6 ipv4 n name=web.prod.shop.dev.vt.internal
  other=$(instances other | cut -f1)
  ipv6=$(first_ipv6)
  ipv4=$(first_ipv4)
  [[ $ipv4 == 100.* ]] || fail "an instance has no IPv4 address"
  # The source has a network in both families: it reaches its node's resolver. step_policies repeats its probes with the port opened.
  expect_within 10 fetch other "$other" "$(dns_name "$other")"
  expect_exit 0 run_in other "$other" busybox nslookup -type=aaaa web.other.shop.dev.vt.internal
  expect_exit 0 run_in other "$other" busybox nslookup -type=a web.other.shop.dev.vt.internal 100.64.15.254
  # The target answers the same probes from its own environment.
  expect_exit 0 run_in prod "$(second)" busybox nslookup -type=aaaa $name
  expect_within 10 connect prod "$(second)" "$ipv6" 8080
  expect_within 10 connect prod "$(second)" "$ipv4" 8080

  expect_refusal 1 "can't find $name: NXDOMAIN" run_in other "$other" busybox nslookup -type=aaaa $name
  expect_refusal 1 "can't find $name: NXDOMAIN" run_in other "$other" busybox nslookup -type=a $name
  expect_refusal 1 'nc: timed out' connect other "$other" "$ipv6" 8080
  # A node drops the packet if its plan has the target. Otherwise it has no route for that IPv4 address.
  expect_refusal 1 'nc: (timed out|.*: (No route to host|Network is unreachable))' connect other "$other" "$ipv4" 8080

  # Every node reaches the server, but an instance does not.
  for n in "${nodes[@]}"; do expect_exit 0 on "$n" busybox nc -w 3 fd99::1 8440 -e /bin/true; done
  expect_refusal 1 'nc: timed out' connect prod "$(second)" fd99::1 8440
}

step_edges() {
  local n
  for n in "${edges[@]}"; do
    expect_within 20 answers "$n"
  done
}
answers() { prints 'hello from vt' on 1 curl -sf -g --max-time 5 "http://[fd99::$1]:8080/"; }

step_narrow() {
  # O14: what is larger than a packet passes between instances of two nodes, also where links take 1300 bytes.
  local n
  transfer || fail "64 KiB do not arrive"
  for n in $(seq "$hosts_count"); do
    ip -n "$hosts_prefix-sw" link set "p$n" mtu 1300
    on "$n" ip link set eth0 mtu 1300
  done
  transfer || fail "64 KiB do not arrive over links of 1300 bytes"
  for n in $(seq "$hosts_count"); do
    ip -n "$hosts_prefix-sw" link set "p$n" mtu 1500
    on "$n" ip link set eth0 mtu 1500
  done
}
transfer() {
  # By -e: nc itself ends with the first end of stream that it hears, whatever it has not sent yet.
  run_in prod "$(second)" busybox nc -l -p 9100 -e busybox head -c 65536 /dev/zero >/dev/null 2>&1 &
  expect_within 40 receives "$(instances prod | sed -n 2p | cut -f4)" && wait $!
}
receives() { prints '^65536' run_in prod "$(first)" busybox timeout 10 busybox sh -c "busybox nc $1 9100 </dev/null | busybox wc -c"; }

step_edge_cut() {
  # B3, B5: an edge that alone does not reach a node stops using what runs there, though every server says that it is ready.
  local edge=2 node n took slow=0 last=0 began
  node=$(api /v1/nodes | jq -r --arg ids "$(instances prod | cut -f3)" \
    --arg own "node-$edge" '[.items[] | select((.id | inside($ids)) and .name != $own) | .name][0]')
  cut_between $edge "${node#node-}"
  began=$(date +%s%N)
  for ((n = 0; n < 60; n++)); do
    took=$(on 1 curl -sf -g --max-time 10 -o /dev/null -w '%{time_total}' "http://[fd99::$edge]:8080/") || fail "a request failed while edge $edge did not reach $node"
    if [ "${took%.*}" -ge 1 ]; then slow=$((slow + 1)); last=$((($(date +%s%N) - began) / 1000000)); fi
  done
  heal
  say "   $slow of 60 requests waited, the last until $last ms after the cut"
  [ "$slow" -le 2 ] || fail "the edge goes on to use a node that it does not reach"
}

step_drain() {
  # C6: an edge is emptied under clients that come by a balancer; no request fails, and no open connection breaks.
  cat >"$home/haproxy.cfg" <<EOF
defaults
  mode tcp
  retries 0
  timeout connect 10s
  timeout client 60s
  timeout server 60s
  timeout check 20s
frontend all
  bind 127.0.0.1:9000
  default_backend edges
backend edges
  option httpchk GET /readyz
  default-server check port 9090 inter 500ms fall 1 rise 1
  server edge-2 [fd99::2]:8080
  server edge-3 [fd99::3]:8080
EOF
  start_background haproxy 1 haproxy -f "$home/haproxy.cfg"
  expect_within 20 prints 'hello from vt' on 1 curl -sf --max-time 5 http://127.0.0.1:9000/
  rm -f "$home/drained"
  on 1 python3 e2e/network/clients.py 9000 fd99::2 "$home/drained" >"$home/clients.out" 2>&1 &
  local clients=$!
  sleep 2
  expect_equal "$(advertised_edges)" '2 3' "the edges of the endpoint"
  operator edges drain edge-2 >/dev/null
  expect_within 60 is_closed_to_new 2
  expect_equal "$(advertised_edges)" 3 "the edges of the endpoint during the drain"
  sleep 2
  touch "$home/drained"
  wait $clients || { cat "$home/clients.out" >&2; fail "a client was turned away"; }
  say "   $(cat "$home/clients.out"), none failed"
  operator edges activate edge-2 >/dev/null
  expect_within 20 answers 2
}
is_closed_to_new() { is_refused 7 'Connection refused' on 1 curl -sv -g --max-time 5 "http://[fd99::$1]:8080/"; }
advertised_edges() {
  operator endpoints list --org dev --project net --app shop --env prod --json |
    jq -r '[.. | strings | capture("fd99:[0:]*:(?<host>[0-9]+)").host] | unique | join(" ")'
}

step_explained() {
  # P12: the function says what the packets did.
  local one other
  one=$(first)
  other=$(instances other | cut -f1)
  expect_exit 0 operator explain-path "$one" "$(second)" 8080 --org dev
  expect_text "$work/out" 'allowed by p1'
  expect_exit 0 operator explain-path "$other" "$one" 8080 --org dev
  expect_text "$work/out" 'dropped by p2'
  expect_exit 0 operator explain-path edge "$one" 8080 --org dev
  expect_text "$work/out" 'allowed by p3'
  expect_exit 0 operator explain-path edge "$one" 22 --org dev
  expect_text "$work/out" 'dropped by p3_unrouted'
}

step_policies() {
  # P8, P11, D3: an opened port is reached and has a name; when it is closed again, both are gone.
  local other id
  other=$(instances other | cut -f1)
  id=$(operator network-policies create --from other --port 8080 --org dev --project net --app shop --env prod --json | jq -r .receipt.ids.network_policy)
  expect_within 10 fetch other "$other" web.prod.shop.dev.vt.internal
  expect_within 10 connect other "$other" "$(first_ipv6)" 8080
  expect_within 10 connect other "$other" "$(first_ipv4)" 8080
  expect_exit 0 operator explain-path "$other" "$(first)" 8080 --org dev
  expect_text "$work/out" 'allowed by p8'
  operator network-policies delete "$id" --org dev --project net --app shop --env prod --yes >/dev/null
  expect_within 10 is_dropped other "$other" "$(first_ipv6)" 8080
  expect_within 10 connect prod "$(second)" "$(first_ipv6)" 8080
}

# Host 1 is the outside, too.
outside=2001:db8::1
step_egress() {
  # E1, E2: out by the node's address; nowhere; only where the list says.
  local n target=(--org dev --project net --app shop --env prod)
  on 1 ip -6 addr replace $outside/128 dev lo
  for n in "${nodes[@]}"; do on "$n" ip -6 route replace 2001:db8::/64 via fd99::1; done
  start_background outside 1 python3 -m http.server 8099 --bind $outside --directory e2e/network
  expect_within 10 goes_out
  operator egress set none "${target[@]}" >/dev/null
  expect_within 10 stays_in
  operator egress set list --allow '[2001:db8::/64]:8099' "${target[@]}" >/dev/null
  expect_within 10 goes_out
  operator egress set list --allow '[2001:db8::/64]:443' "${target[@]}" >/dev/null
  expect_within 10 stays_in
  operator egress set internet "${target[@]}" >/dev/null
  expect_within 10 goes_out
}
goes_out() { prints schema_version run_in prod "$(first)" busybox timeout 3 wget -q -O - "http://[$outside]:8099/vt.toml"; }
stays_in() { is_dropped prod "$(first)" $outside 8099; }

# Gives the nodes an IPv4 uplink, then takes it away. Host 1 has the outside addresses and answers for their names.
step_egress_ipv4() {
  local n target=(--org dev --project net --app shop --env prod) server
  on 1 ip addr replace 198.51.100.1/24 dev eth0
  on 1 ip addr replace 192.168.50.1/32 dev lo
  for n in "${nodes[@]}"; do
    on "$n" ip addr replace "198.51.100.$n/24" dev "$(uplink "$n")"
    on "$n" ip route replace default via 198.51.100.1
  done
  dns_record a four.test 198.51.100.1
  dns_record a dual.test 198.51.100.1
  dns_record aaaa dual.test $outside
  start_background outside4 1 python3 -m http.server 8098 --bind :: --directory e2e/network
  for server in 198.51.100.1 '[64:ff9b::198.51.100.1]' four.test dual.test; do expect_within 45 reaches "$server"; done
  # The name's own IPv6 address is unreachable from such a node.
  expect_within 45 prints 64:ff9b::c633:6401 run_in prod "$(first)" busybox nslookup -type=aaaa dual.test
  expect_refusal 1 'nc: timed out' connect prod "$(first)" 192.168.50.1 8098
  operator config set 'network.allowed_private_ranges=["192.168.50.0/24"]' >/dev/null
  expect_within 15 reaches 192.168.50.1
  operator egress set list --allow 192.168.50.1:8098 "${target[@]}" >/dev/null
  expect_within 15 is_refused 1 'nc: .*Connection refused' connect prod "$(first)" 198.51.100.1 8098
  reaches 192.168.50.1 || fail "a listed IPv4 destination is closed"
  operator egress set internet --no-ipv4 "${target[@]}" >/dev/null
  expect_within 15 is_dropped prod "$(first)" 192.168.50.1 8098
  operator egress set internet "${target[@]}" >/dev/null
  for n in "${nodes[@]}"; do
    on "$n" ip route del default
    on "$n" ip addr del "198.51.100.$n/24" dev "$(uplink "$n")"
    on "$n" ip -6 route replace default via fd99::1
  done
  expect_within 45 prints '^100\.64\.8\.' ipv4_of prod "$(first)" dual.test
  expect_within 15 reaches "$(ipv4_of prod "$(first)" dual.test)"
  for n in "${nodes[@]}"; do on "$n" ip -6 route del default; done
}
reaches() { prints schema_version run_in prod "$(first)" busybox timeout 3 wget -q -O - "http://$1:8098/vt.toml"; }
ipv4_of() { run_in "$1" "$2" busybox nslookup -type=a "$3" | sed -n 's/^Address: \([0-9.]*\)\r\?$/\1/p' | head -1; } # ENV INSTANCE NAME

step_ipv4() {
  # A7, R5: an address of the pool leads to the environment's own routes, and to nothing once it is given back.
  local n address target=(--org dev --project net --app shop --env prod)
  for n in "${edges[@]}"; do on "$n" ip route replace local 192.0.2.0/28 dev lo; done
  expect_exit 5 operator ipv4 enable "${target[@]}"
  operator config set 'network.ipv4_pool=["192.0.2.0/28"]' >/dev/null
  operator ipv4 enable "${target[@]}" >/dev/null
  address=$(operator ipv4 status "${target[@]}")
  operator routes create --kind tcp_raw --port 8081 --process web --target-port http --ipv4 required "${target[@]}" >/dev/null
  for n in "${edges[@]}"; do expect_within 20 answers_at "$n" "$address"; done
  expect_exit 5 operator ipv4 disable --yes "${target[@]}"
  operator routes delete :8081 --yes "${target[@]}" >/dev/null
  operator ipv4 disable --yes "${target[@]}" >/dev/null
  expect_within 20 is_silent_at 2 "$address"
}
answers_at() { prints 'hello from vt' on "$1" curl -sf --max-time 5 "http://$2:8081/"; }
is_silent_at() { is_refused 7 'Connection refused' on "$1" curl -sv --max-time 5 "http://$2:8081/"; }

step_networks() {
  # S1, S2: VMs on different nodes reach each other in their network, also over IPv4, and nobody in one with the same addresses.
  local vm network
  for network in red blue; do operator networks create $network --cidr6 fd55::/64 --cidr4 10.9.0.0/24 >/dev/null; done
  for vm in red-1 red-2 blue-3 blue-4; do
    operator vms create $vm --image "$registry/dev/hello:1" --memory 128Mi --disk 512Mi >/dev/null
    operator networks join ${vm%-*} $vm --ipv6 fd55::${vm#*-} --ipv4 10.9.0.${vm#*-} >/dev/null
    operator vms start $vm >/dev/null
  done
  for vm in red-1 red-2 blue-3 blue-4; do operator wait vm $vm --for running --wait-timeout 5m >/dev/null; done
  [ "$(home_of red-1)" != "$(home_of red-2)" ] || fail "both VMs are on one node"
  expect_within 20 reads red-1 '[fd55::2]'
  reads red-2 10.9.0.1 || fail "no IPv4 in the network"
  # Each source and each target below is connected to its own network, in the family of the probe.
  expect_within 20 reads blue-4 '[fd55::3]'
  expect_within 20 reads blue-3 10.9.0.4
  expect_exit 0 connect_vm red-1 fd55::2
  expect_refusal 1 'nc: .*No route to host' connect_vm red-1 fd55::3
  expect_refusal 1 'nc: .*No route to host' connect_vm blue-3 10.9.0.1
  expect_exit 5 operator networks delete red --yes
  for vm in red-1 red-2 blue-3 blue-4; do operator vms delete $vm --force --yes >/dev/null; done
  for network in red blue; do operator networks delete $network --yes >/dev/null; done
}
# The timeout is longer than the 3 s after which neighbour discovery and ARP fail.
connect_vm() { operator vms console "$1" --no-tty -- busybox nc -w 15 "$2" 8080 -e /bin/true; }
home_of() { operator vms describe "$1" --events 0 --json | jq -er .item.node_id; }
reads() { prints 'hello from vt' operator vms console "$1" --no-tty -- busybox timeout 3 wget -q -O - "http://$2:8080/"; }

step_reasons() {
  # R6: every reason that a route of L4 can have for not serving, caused and explained.
  local n target=(--org dev --project net --app shop --env other)
  operator config set 'edge.shared_ports=["443"]' >/dev/null
  operator routes create --kind tcp_raw --port 8090 --process web --target-port http --ipv4 also "${target[@]}" >/dev/null
  expect_within 30 has_reason :8090 ipv4_not_enabled
  for n in "${edges[@]}"; do start_background "socat-$n" "$n" socat TCP6-LISTEN:8091,fork /dev/null; done
  sleep 1
  operator routes create --kind tcp_raw --port 8091 --process web --target-port http "${target[@]}" >/dev/null
  expect_within 30 has_reason :8091 bind_failed
  operator scale web=0 "${target[@]}" --yes >/dev/null
  expect_within 60 has_reason :8090 no_ready_backend
  for n in "${edges[@]}"; do operator edges drain "edge-$n" >/dev/null; done
  expect_within 30 has_reason :8090 edge_not_applied
  for n in "${edges[@]}"; do operator edges activate "edge-$n" >/dev/null; done
  operator config set edge.hostname_proof=txt 'network.ipv4_pool=[]' >/dev/null
  operator routes create --hostname shop.example.com --process web --target-port http "${target[@]}" >/dev/null
  expect_within 30 has_reason shop.example.com pending_verification
}
has_reason() { # ENDPOINT REASON
  operator endpoints describe "$1" --events 0 --org dev --project net --app shop --env other --json >"$home/endpoint.json" 2>/dev/null &&
    [ "$(jq -r .item.reason_code "$home/endpoint.json")" = "$2" ] && say "   $2: $(jq -r .item.detail "$home/endpoint.json")"
}

overlay_of() { api /v1/nodes | jq -r --arg n "node-$1" '.items[] | select(.name == $n) | .overlay_ipv6'; }
# stream A B SECONDS: an open connection between two hosts over the overlay; prints its longest pause in ms, fails if it ends.
stream() {
  local to
  to=$(overlay_of "$2")
  on "$2" timeout $(($3 + 10)) python3 e2e/network/stream.py echo "$to" 7900 2>>"$home/stream.log" &
  on "$1" python3 e2e/network/stream.py talk "$to" 7900 "$3" 2>>"$home/stream.log"
}
generation() { [ "$(api /v1/nodes | jq -r --arg n "node-$1" '.items[] | select(.name == $n) | .overlay_key_generation')" = "$2" ]; }

step_rotate() {
  # O12: another key under an open connection, which goes on.
  local before
  before=$(on 2 wg show "vtw${tag}2" public-key)
  stream 2 3 30 >"$home/pause" &
  sleep 2
  operator nodes rotate-key node-2 >/dev/null
  expect_exit 5 operator nodes rotate-key node-2
  expect_within 20 generation 2 2
  wait $! || fail "the connection ended when the key changed"
  say "   longest pause $(cat "$home/pause") ms"
  [ "$(cat "$home/pause")" -lt 10000 ] || fail "the connection stood still for too long"
  [ "$(on 2 wg show "vtw${tag}2" public-key)" != "$before" ] || fail "the key is the old one"
  [ "$(stat -c %a "$home/agent-2/wg.key")" = 600 ] || fail "the overlay's private key may be read by others (O2)"
  [ -s "$home/agent-2/wg.key" ] || fail "the overlay's private key is empty"
  expect_no_match -lF -f "$home/agent-2/wg.key" "$home"/*.log
  expect_within 30 all_up
}

step_rotate_offline() {
  # O12: who was away when another node changed its key has no handshake with it, and reaches it again when it is back.
  local to
  to=$(overlay_of 3)
  stop_role TERM agent-4
  hears 4 "$to" || fail "the overlay ends with its agent"
  operator nodes rotate-key node-3 >/dev/null
  expect_within 60 generation 3 2
  expect_within 30 is_deaf_to 4 "$to"
  expect_within 30 hears 4 "$(overlay_of 2)"
  expect_within 30 hears 2 "$to"
  start_agent 4
  expect_within 90 hears 4 "$to"
  expect_within 60 all_up
}
is_deaf_to() { is_refused 1 '1 packets transmitted, 0 received' on "$1" ping -6 -c 1 -W 1 "$2"; }

step_relay() {
  # O11: two nodes that are cut off from each other go on by the third.
  local began=$SECONDS to
  to=$(overlay_of 3)
  expect_within 10 hears 2 "$to"
  cut_between 2 3
  is_deaf_to 2 "$to" || fail "nodes 2 and 3 still reach each other"
  expect_within 100 hears 2 "$to"
  say "   reached by the third node after $((SECONDS - began)) s"
  operator overlay matrix --json | jq -e '[.items[].peers[] | select(.via == "node-4")] | length == 2' >/dev/null || fail "the matrix does not say who relays"
  expect_within 10 fetch prod "$(first)" "$(dns_name "$(second)")"
  heal
}

hears() { on "$1" ping -6 -c 1 -W 1 "$2" >/dev/null; }

# reach N: this host reaches every node's overlay address.
reach() {
  local to addresses
  addresses=$(api /v1/nodes | jq -er '.items[].overlay_ipv6') || return 1
  for to in $addresses; do
    on "$1" ping -6 -c 1 -W 1 "$to" >/dev/null || return 1
  done
}
repairs() { operator overlay matrix --json | jq -e --arg n "node-$1" '[.items[] | select(.name == $n)][0].peers | map(select(.state == "up")) | length == 2' >/dev/null; }

step_repair() {
  # O5: a killed wireguard-go is back within 2 s, fully written; the agent looks every second.
  reach 2 || fail "the nodes do not reach each other"
  local began
  kill -9 "$(jq .pid "$run/2/vtw${tag}2.json")"
  began=$(date +%s%N)
  expect_within 10 reach 2
  say "   reached again $((($(date +%s%N) - began) / 1000000)) ms after the kill"
  # O7: a peer that somebody removes comes back.
  local key
  key=$(on 2 wg show "vtw${tag}2" peers | head -1)
  on 2 wg set "vtw${tag}2" peer "$key" remove
  expect_within 30 reach 2
  expect_within 60 repairs 2
}

step_server_gone() {
  # O9: without a server, and over a restart of an agent, traffic, names and ingress go on.
  local n
  stop_role KILL server
  stop_role TERM agent-2
  start_agent 2
  for ((n = SECONDS; SECONDS - n < ${VT_E2E_GONE_SECONDS:-30}; )); do
    answers 2 || fail "edge 2 does not answer while the server is gone"
    answers 3 || fail "edge 3 does not answer while the server is gone"
    reach_static 2 || fail "the overlay is broken while the server is gone"
    sleep 1
  done
  start_server
  expect_within 60 serves
  expect_within 120 online 3
  expect_within 20 fetch prod "$(first)" "$(dns_name "$(second)")"
}
# As reach, without asking a server.
reach_static() {
  local n
  for n in "${nodes[@]}"; do
    on "$1" ping -6 -c 1 -W 2 "$(jq -r .overlay_ipv6 "$home/agent-$n/node.json")" >/dev/null || return 1
  done
}

step_node_gone() {
  # A node that dies with all it has: the edges go on with the others, its instances start elsewhere.
  local victim=4 began n=0
  stop_role KILL agent-$victim
  { ip netns pids "$(host $victim)"; vm_pids $victim; } | sort -u | while read -r pid; do kill -9 "$pid"; done
  ip -n "$(host $victim)" link set eth0 down
  began=$SECONDS
  until prints '"health": ?"offline"' api "/v1/nodes/$(node_id $victim)"; do
    [ $((SECONDS - began)) -lt 150 ] || fail "the node was not found to be offline"
    sleep 1
  done
  say "   offline after $((SECONDS - began)) s"
  expect_within 2 answers 2
  for _ in $(seq 20); do answers 2 && answers 3 || n=$((n + 1)); done
  [ $n = 0 ] || fail "$n of 20 requests failed after the node was found to be offline"
  expect_within 180 ready prod 2
  expect_within 60 fetch prod "$(first)" "$(dns_name "$(second)")"
  # O13: a revoked node is nobody's peer any more.
  operator nodes revoke node-$victim --yes >/dev/null
  expect_within 60 has_peers 2 1
}
has_peers() { [ "$(on "$1" wg show "vtw$tag$1" peers | wc -l)" = "$2" ]; }

run_steps network "$@"
