#!/usr/bin/env bash
# One server, three nodes and two edges as hosts of their own, IPv6 only: instances on different nodes reach each other by name
# inside their environment and nothing outside it; the overlay is repaired. Real VMs. Needs root and a built program (./dev build).
# e2e/network.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/services.sh
services_host=1
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-net}
hosts_count=4
nodes=(2 3 4)
edges=(2 3)
edge_flags=(--drain-seconds 300 --unready-seconds 8)
nodes_begin network

# A row per ready instance: id, process, node, address.
instances() { # ENV
  operator instances list --org dev --project net --app shop --env "$1" --json |
    jq -r '.items[] | select(.status == "ready") | [.id, .process_type, .node_id, .overlay_ipv6] | @tsv'
}
ready() { [ "$(instances "$1" | wc -l)" = "$2" ]; }
all_up() { [ "$(operator nodes list --json | jq '[.items[].observed.overlay.peers[]? | select(.state == "up")] | length')" = $((${#nodes[@]} * (${#nodes[@]} - 1))) ]; }

all_steps() { printf '%s\n' up mesh deploy names isolation narrow edges edge_cut drain explained policies egress egress_ipv4 ipv4 networks reasons rotate rotate_offline repair relay server_gone node_gone; }

step_up() {
  hosts_up
  start_dns
  start_server
  expect_within 300 serves
  join_all
  local n
  for n in "${nodes[@]}"; do
    [ "$(stat -c %a "$home/agent-$n/wg.key")" = 600 ] || fail "the overlay's private key may be read by others (O2)"
  done
}

step_mesh() {
  # O10: each node hears every other one over the overlay.
  expect_within 60 all_up
  operator nodes list --json | jq -r '.items[] | .name as $n | .observed.overlay | "   " + $n + " " + .device + ": " + ([.peers[] | .state + " " + ((.rtt_micros // 0) | tostring) + " us"] | join(", "))' >&2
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

step_names() {
  # D1, D4: by its own name, by the process's, and by the short one that the search list completes.
  expect_within 10 fetch prod "$(first)" "$(dns_name "$(second)")"
  expect_within 10 fetch prod "$(second)" "$(dns_name "$(first)")"
  expect_within 10 fetch prod "$(first)" web.prod.shop.dev.vt.internal
  expect_within 10 fetch prod "$(first)" web
  expect_within 10 fetch prod "$(first)" "$(ipv4_of prod "$(first)" "$(dns_name "$(second)")")"
}

step_isolation() {
  local other target
  other=$(instances other | cut -f1)
  target=$(instances prod | sed -n 1p | cut -f4)
  # D3: what it may not reach has no name. P2: nor does the address answer.
  fetch other "$other" web.prod.shop.dev.vt.internal && fail "another environment's name resolves"
  fetch other "$other" "[$target]" && fail "another environment's instance answers"
  target=$(ipv4_of prod "$(first)" "$(dns_name "$(first)")")
  [[ $target == 100.* ]] || fail "an instance has no IPv4 address"
  fetch other "$other" "$target" && fail "another environment's instance answers by IPv4"
  # P5: no instance reaches a host or the server.
  run_in prod "$(first)" busybox timeout 3 busybox nc fd99::1 8440 -e /bin/true && fail "an instance reaches the server"
  # And none of this because nothing works there.
  expect_within 10 fetch other "$other" "$(dns_name "$other")"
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
  node=$(operator nodes list --json | jq -r --arg ids "$(instances prod | cut -f3)" \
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
  on 1 haproxy -f "$home/haproxy.cfg" >"$home/haproxy.log" 2>&1 &
  expect_within 20 prints 'hello from vt' on 1 curl -sf --max-time 5 http://127.0.0.1:9000/
  rm -f "$home/drained"
  on 1 python3 e2e/network/clients.py 9000 fd99::2 "$home/drained" >"$home/clients.out" 2>&1 &
  local clients=$!
  sleep 2
  operator edges drain edge-2 >/dev/null
  expect_within 60 is_closed_to_new 2
  ! operator endpoints list --org dev --project net --app shop --env prod --json | grep -q 'fd99::2' || fail "clients are still told to come"
  sleep 2
  touch "$home/drained"
  wait $clients || { cat "$home/clients.out" >&2; fail "a client was turned away"; }
  say "   $(cat "$home/clients.out"), none failed"
  operator edges activate edge-2 >/dev/null
  expect_within 20 answers 2
}
is_closed_to_new() { ! on 1 curl -s -g --max-time 5 "http://[fd99::$1]:8080/" >/dev/null; }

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
  expect_exit 0 operator explain-path "$other" "$(first)" 8080 --org dev
  expect_text "$work/out" 'allowed by p8'
  operator network-policies delete "$id" --org dev --project net --app shop --env prod --yes >/dev/null
  expect_within 10 is_closed "$other"
}
is_closed() { ! fetch other "$1" "[$(instances prod | sed -n 1p | cut -f4)]"; }

# Host 1 is the outside, too.
outside=2001:db8::1
step_egress() {
  # E1, E2: out by the node's address; nowhere; only where the list says.
  local n target=(--org dev --project net --app shop --env prod)
  on 1 ip -6 addr replace $outside/128 dev lo
  for n in "${nodes[@]}"; do on "$n" ip -6 route replace 2001:db8::/64 via fd99::1; done
  on 1 python3 -m http.server 8099 --bind $outside --directory e2e/network >"$home/outside.log" 2>&1 &
  expect_within 10 goes_out
  operator egress set none "${target[@]}" >/dev/null
  expect_within 10 stays_in
  operator egress set list --allow '[2001:db8::/64]:8099' "${target[@]}" >/dev/null
  expect_within 10 goes_out
  operator egress set list --allow '[2001:db8::/64]:443' "${target[@]}" >/dev/null
  expect_within 10 stays_in
  operator egress set internet "${target[@]}" >/dev/null
}
goes_out() { prints schema_version run_in prod "$(first)" busybox timeout 3 wget -q -O - "http://[$outside]:8099/vt.toml"; }
stays_in() { ! goes_out; }

# Gives the nodes an IPv4 uplink, then takes it away. Host 1 has the outside addresses and answers for their names.
step_egress_ipv4() {
  local n target=(--org dev --project net --app shop --env prod) server
  on 1 ip addr replace 198.51.100.1/24 dev eth0
  on 1 ip addr replace 192.168.50.1/32 dev lo
  for n in "${nodes[@]}"; do
    on "$n" ip addr replace "198.51.100.$n/24" dev eth0
    on "$n" ip route replace default via 198.51.100.1
  done
  dns_record a four.test 198.51.100.1
  dns_record a dual.test 198.51.100.1
  dns_record aaaa dual.test $outside
  on 1 python3 -m http.server 8098 --bind :: --directory e2e/network >"$home/outside4.log" 2>&1 &
  for server in 198.51.100.1 '[64:ff9b::198.51.100.1]' four.test dual.test; do expect_within 45 reaches "$server"; done
  # The name's own IPv6 address is unreachable from such a node.
  expect_within 45 prints 64:ff9b::c633:6401 run_in prod "$(first)" busybox nslookup -type=aaaa dual.test
  ! reaches 192.168.50.1 || fail "a private address is open"
  operator config set 'network.allowed_private_ranges=["192.168.50.0/24"]' >/dev/null
  expect_within 15 reaches 192.168.50.1
  operator egress set list --allow 192.168.50.1:8098 "${target[@]}" >/dev/null
  expect_within 15 misses 198.51.100.1
  reaches 192.168.50.1 || fail "a listed IPv4 destination is closed"
  operator egress set internet --no-ipv4 "${target[@]}" >/dev/null
  expect_within 15 misses 192.168.50.1
  operator egress set internet "${target[@]}" >/dev/null
  for n in "${nodes[@]}"; do
    on "$n" ip route del default
    on "$n" ip addr del "198.51.100.$n/24" dev eth0
    on "$n" ip -6 route replace default via fd99::1
  done
  expect_within 45 prints '^100\.64\.8\.' ipv4_of prod "$(first)" dual.test
  expect_within 15 reaches "$(ipv4_of prod "$(first)" dual.test)"
  for n in "${nodes[@]}"; do on "$n" ip -6 route del default; done
}
reaches() { prints schema_version run_in prod "$(first)" busybox timeout 3 wget -q -O - "http://$1:8098/vt.toml"; }
misses() { ! reaches "$1"; }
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
is_silent_at() { ! answers_at "$1" "$2"; }

step_networks() {
  # S1, S2: VMs on different nodes reach each other in their network, also over IPv4, and nobody in one with the same addresses.
  local vm network
  for network in red blue; do operator networks create $network --cidr6 fd55::/64 --cidr4 10.9.0.0/24 >/dev/null; done
  for vm in red-1 red-2 blue-3; do
    operator vms create $vm --image "$registry/dev/hello:1" --memory 128Mi --disk 512Mi >/dev/null
    operator networks join ${vm%-*} $vm --ipv6 fd55::${vm#*-} --ipv4 10.9.0.${vm#*-} >/dev/null
    operator vms start $vm >/dev/null
  done
  for vm in red-1 red-2 blue-3; do operator wait vm $vm --for running --wait-timeout 5m >/dev/null; done
  [ "$(home_of red-1)" != "$(home_of red-2)" ] || fail "both VMs are on one node"
  expect_within 20 reads red-1 '[fd55::2]'
  reads red-2 10.9.0.1 || fail "no IPv4 in the network"
  ! reads red-1 '[fd55::3]' || fail "a VM of another network answers"
  ! reads blue-3 10.9.0.1 || fail "a VM of another network answers"
  expect_exit 5 operator networks delete red --yes
  for vm in red-1 red-2 blue-3; do operator vms delete $vm --force --yes >/dev/null; done
  for network in red blue; do operator networks delete $network --yes >/dev/null; done
}
home_of() { operator vms describe "$1" --events 0 --json | jq -er .item.node_id; }
reads() { prints 'hello from vt' operator vms console "$1" --no-tty -- busybox timeout 3 wget -q -O - "http://$2:8080/"; }

step_reasons() {
  # R6: every reason that a route of L4 can have for not serving, caused and explained.
  local n target=(--org dev --project net --app shop --env other)
  operator routes create --kind tcp_raw --port 8090 --process web --target-port http --ipv4 also "${target[@]}" >/dev/null
  expect_within 30 has_reason :8090 ipv4_not_enabled
  for n in "${edges[@]}"; do on "$n" socat TCP6-LISTEN:8091,fork /dev/null 2>>"$home/socat.log" & done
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

overlay_of() { operator nodes list --json | jq -r --arg n "node-$1" '.items[] | select(.name == $n) | .overlay_ipv6'; }
# stream A B SECONDS: an open connection between two hosts over the overlay; prints its longest pause in ms, fails if it ends.
stream() {
  local to
  to=$(overlay_of "$2")
  on "$2" timeout $(($3 + 10)) python3 e2e/network/stream.py echo "$to" 7900 2>>"$home/stream.log" &
  on "$1" python3 e2e/network/stream.py talk "$to" 7900 "$3" 2>>"$home/stream.log"
}
generation() { [ "$(operator nodes list --json | jq -r --arg n "node-$1" '.items[] | select(.name == $n) | .overlay_key_generation')" = "$2" ]; }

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
  ! grep -rqF -f "$home/agent-2/wg.key" "$home"/*.log || fail "the private key is in a log (O2)"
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
  start_agent 4
  expect_within 90 hears 4 "$to"
  expect_within 60 all_up
}
is_deaf_to() { ! hears "$1" "$2"; }

step_relay() {
  # O11: two nodes that are cut off from each other go on by the third.
  local began=$SECONDS to
  to=$(overlay_of 3)
  cut_between 2 3
  ! hears 2 "$to" || fail "nodes 2 and 3 still reach each other"
  expect_within 100 hears 2 "$to"
  say "   reached by the third node after $((SECONDS - began)) s"
  operator overlay matrix --json | jq -e '[.items[].peers[] | select(.via == "node-4")] | length == 2' >/dev/null || fail "the matrix does not say who relays"
  expect_within 10 fetch prod "$(first)" "$(dns_name "$(second)")"
  heal
}

hears() { on "$1" ping -6 -c 1 -W 1 "$2" >/dev/null; }

# reach N: this host reaches every node's overlay address.
reach() {
  local to
  for to in $(operator nodes list --json | jq -r '.items[].overlay_ipv6'); do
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
  until prints offline operator nodes describe node-$victim --json; do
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
