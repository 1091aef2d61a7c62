#!/usr/bin/env bash
# A standalone VM in production mode: it joins a LAN, is served by routes, shows its usage, and migrates with its snapshots.
# It stays reachable after its host reloads the firewall and the edge restarts.
# Host 1 has the server, the client and the LAN's DHCP server; hosts 2 and 3 are nodes, and host 2 is also the edge.
# Needs root and a built program (./dev build).
# e2e/vm-access.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab network
nodes=(2 3)
edges=(2)
edge_flags=(--pid-file "$run/serving-edge")
export VT_ORG=dev VT_PROJECT=it VT_APP=machines VT_ENV=prod
image=$registry/dev/lan:1

all_steps() { printf '%s\n' up lan routes usage failure console live firewall edge drain delete restore_hosts; }

vm() { vm_field web ".$1"; }
inside() { operator vms console web --no-tty -- sh -c "$1" </dev/null; }
# slowly COMMAND...: for polling with the client, which costs a JVM start each time.
slowly() { "$@" || { sleep 2 && false; }; }
snapshot_sums() { (cd "$home/agent-$1/volumes/snapshots" && find . -type f -exec cksum {} + | sort); }
has_no_disk() { has_no_files "$home/agent-$1/volumes" -path '*vm_*'; }

# operation EXIT_CODE COMMAND...: starts an operation and waits for its result.
operation() {
  expect_exit 0 operator "${@:2}"
  show "$1" wait operation "$(sed -nE 's/^ +operation +(op_[0-9a-z]+)$/\1/p' "$work/out")" --wait-timeout 4m
}

hello() { on 1 curl -sfg --max-time 3 "$@" | grep -q 'hello from vt'; }
lease() { awk '{print $3}' "$home/leases"; }
on_lan() { [ -s "$home/leases" ] && hello "http://$(lease):8080/"; }
on_routes() {
  hello 'http://[fd99::2]:7000/' &&
    hello --insecure --resolve 'tls.example.com:8443:[fd99::2]' https://tls.example.com:8443/ &&
    hello --cacert "$home/routes-ca.pem" --resolve 'web.apps.internal:443:[fd99::2]' https://web.apps.internal/
}

# The sample's HTTP and TLS server, with busybox's DHCP client on the second interface.
build_image() {
  local root=$work/root
  samples/hello/build.sh 1 >/dev/null
  mkdir -p "$root"/{bin,srv}
  cp guest/build/samples/hello "$root/hello"
  cp /bin/busybox "$root/bin/busybox"
  for tool in sh cat ip sync udhcpc; do ln -s busybox "$root/bin/$tool"; done
  printf '#!/bin/sh\nudhcpc -f -i eth1 -s /lease &\nexec /hello\n' >"$root/start"
  # shellcheck disable=SC2016 # udhcpc sets the variables
  printf '#!/bin/sh\n[ "$1" != bound ] || ip addr add "$ip/$mask" dev "$interface"\n' >"$root/lease"
  chmod +x "$root/start" "$root/lease"
  ./vt image layout "$root" "$work/layout" --env PATH=/bin --cmd /start >/dev/null
}

# On node 2, lan0 is the bridge that has the host's own address. Node 3 gets its lan0 later.
step_up() {
  build_image
  on 1 ip addr add 192.0.2.1/24 dev eth0
  on 1 dnsmasq --conf-file=/dev/null --port=0 --interface=eth0 --user=root --no-ping --dhcp-range=192.0.2.100,192.0.2.150,1h \
    --dhcp-leasefile="$home/leases" --pid-file="$home/dnsmasq.pid" --log-facility="$home/dnsmasq.log"
  join_machines
  operator image push "$work/layout" "$image" >/dev/null 2>&1
  operator certs ca >"$home/routes-ca.pem"
}

step_lan() {
  local before
  before=$(on 2 cat /sys/class/net/lan0/{address,mtu})
  show 0 vms networks create office --bridge lan0
  expect_exit 0 operator vms create web --image "$image" --memory 128Mi --disk 256Mi
  show 0 vms networks join office web
  expect_exit 0 operator vms start web
  expect_exit 0 operator wait vm web --wait-timeout 5m
  expect_equal "$(vm node_id)" "$(node_id 2)" "the node with the bridge"
  expect_within 60 on_lan
  expect_text "$home/leases" "$(operator vms networks describe office --json | jq -er '.item.vms[0].mac')"
  expect_equal "$(on 2 cat /sys/class/net/lan0/{address,mtu})" "$before" "the bridge's MAC address and MTU"
  show 0 vms networks list
  show 0 placement explain vm/web
  expect_text "$work/all" 'network_unavailable.*no bridge or interface lan0'

  # A plain interface, which the VM will use through macvlan.
  ip link add q3 netns "$hosts_prefix-sw" type veth peer name lan0 netns "$(host 3)"
  ip -n "$hosts_prefix-sw" link set q3 master br0 up
  on 3 ip link set lan0 up
}

step_routes() {
  local address
  operator projects create it >/dev/null
  operator apps create machines >/dev/null
  operator envs create prod >/dev/null
  show 0 routes create --kind tcp_raw --port 7000 --vm web --target-port 8080 --wait
  expect_within 30 hello 'http://[fd99::2]:7000/'
  # Another node reaches only the port with a route. The VM's own node shows that the other port is open.
  address=$(vm overlay_ipv6)
  expect_within 30 prints 'hello from vt' on 3 curl -sfg --max-time 3 "http://[$address]:8080/"
  expect_within 30 prints 'hello from vt' on 2 curl -sfkg --max-time 10 "https://[$address]:8443/"
  expect_refusal 1 'nc: timed out' on 3 busybox nc -w 3 "$address" 8443 -e /bin/true
  show 0 routes create --kind tls_passthrough --hostname tls.example.com --port 8443 --vm web --target-port 8443 --wait
  show 0 routes create --kind http --hostname web.apps.internal --vm web --target-port 8080 --wait
  expect_within 60 on_routes
  show 0 routes list
  show 0 vms routes web
}

# The host measures a new VM until the guest's first report, and the CPU use is then unknown until its second.
# Three consecutive points with a CPU value show that this gap has passed.
has_usage() {
  on_routes
  operator top --vms --json |
    jq -e '.items[0].points | (.[-3:] | all(.cpu_millis != null)) and any(.memory_bytes > 0) and any(.requests_per_second > 0)' >/dev/null
}
step_usage() {
  expect_within 120 slowly has_usage
  show 0 top --vms
  expect_text "$work/all" '^web +[0-9.]+% +[0-9]+Mi'
}

in_agent() { nsenter --mount --target "$(cat "$home/agent-$1.pid")" "${@:2}"; }
node_3_fits() {
  local explanation
  explanation=$(operator placement explain vm/web --json) && [[ $explanation != *network_unavailable* ]]
}

# The target runs out of space while it receives the snapshots.
step_failure() {
  local word sums
  for word in first second; do
    inside "echo $word > /srv/note; sync"
    operation 0 vms snapshots create web --note $word
  done
  inside 'echo third > /srv/note; sync'
  sums=$(snapshot_sums 2)
  expect_within 60 slowly node_3_fits
  in_agent 3 mount -t tmpfs -o size=16k tmpfs "$home/agent-3/volumes/partial"
  operation 9 vms migrate web --to node-3
  expect_text "$work/all" 'on the target node: .*No space left'
  in_agent 3 umount "$home/agent-3/volumes/partial"
  show 0 vms describe web --events 0
  expect_text "$work/all" 'detail: on the target node: .*No space left'
  expect_equal "$(snapshot_sums 2)" "$sums" "the snapshots on the source"
  expect_within 60 has_no_disk 3
  on_routes
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_SIGN_IN=$(operator dashboard --no-open 2>/dev/null) run_journey vmAccess.ts e2e/vm-access.sh
}

# expect_revert WORD: reverts the stopped VM to the snapshot with this note, and starts it.
expect_revert() {
  operation 0 vms snapshots revert web --yes --to "$(operator vms snapshots list web --json | jq -er ".items[] | select(.note == \"$1\") | .id")"
  expect_exit 0 operator vms start web
  expect_exit 0 operator wait vm web --wait-timeout 3m
  expect_equal "$(inside 'cat /srv/note')" "$1" "the file after the revert"
}
stop_vm() { expect_exit 0 operator vms stop web --yes --wait; }

# The edge's node is left without a VM, and the VM changes from a bridge to a macvlan device.
step_live() {
  local boot sums
  boot=$(inside 'cat /proc/sys/kernel/random/boot_id')
  sums=$(snapshot_sums 2)
  operation 0 vms migrate web --to node-3
  expect_within 30 on_routes
  expect_within 30 on_lan
  expect_equal "$(inside 'cat /proc/sys/kernel/random/boot_id')" "$boot" "the boot id"
  expect_equal "$(snapshot_sums 3)" "$sums" "the snapshots on the target"
  expect_within 60 has_no_disk 2
  stop_vm
  show 0 routes endpoints describe :7000
  expect_text "$work/all" 'the VM is not running'
  expect_revert first
  expect_within 60 on_lan
  expect_within 60 on_routes
}

# repairs NODE: the parts of its network that the agent has restored.
repairs() { on "$1" curl -sfg --max-time 10 'http://[::1]:8450/metrics' | sed -nE 's/^vt_agent_network_repairs_total.part="(.*)". [1-9].*/\1/p' | xargs; }
has_repaired() {
  local parts
  parts=$(repairs "$1") && [ "$parts" = "$2" ]
}
doctor_reports() { operator doctor --problems >"$work/doctor" 2>&1 || true; grep -A1 "$1" "$work/doctor" >&2; }

# After the migration the VM is on node 3, where its LAN frames pass through rules of the netdev table.
step_firewall() {
  local pids began node n=3
  [ "$(vm node_id)" = "$(node_id 3)" ] || n=2
  pids=$(vm_pids $n)
  for node in "${nodes[@]}"; do
    has_repaired "$node" '' || fail "node $node has no metrics, or reports repairs although only vt has changed its host: $(repairs "$node")"
  done
  began=$SECONDS
  on $n nft flush ruleset
  expect_within 60 has_repaired $n 'anti_spoofing packet_filter'
  say "   both tables were back after $((SECONDS - began)) s"
  expect_within 30 on_lan
  on $n sh -ec 'sysctl -qw net.ipv6.conf.all.forwarding=0; ip -6 route flush proto boot'
  expect_within 60 has_repaired $n 'anti_spoofing guest_links packet_filter routing'
  expect_within 60 on_routes
  expect_within 60 slowly doctor_reports "node-$n reports network_repaired"

  stop_role TERM agent-$n
  on $n nft flush ruleset
  start_agent $n
  expect_within 180 has_repaired $n anti_spoofing
  expect_within 30 on_lan
  expect_within 120 online 2
  expect_equal "$(vm_pids $n)" "$pids" "the VM's processes"
}

# As systemctl restart does it, with the default drain time and one idle connection.
step_edge() {
  local began
  expect_within 60 on_routes
  ip netns exec "$(host 1)" bash -c 'exec 3<>/dev/tcp/fd99::2/7000 && echo open && exec sleep 120' >"$work/idle" &
  echo $! >"$home/idle.pid"
  expect_within 30 grep -q open "$work/idle"
  began=$SECONDS
  stop_role TERM edge-2
  say "   the edge exited after $((SECONDS - began)) s"
  expect_text "$home/edge-2.log" 'edge drained reset=[1-9][0-9]* successor=false limit_s=5'
  stop_role TERM idle
  start_edge 2
  expect_within 120 on_routes
}

step_drain() {
  stop_vm
  show 0 nodes drain node-3 --yes --wait
  expect_equal "$(vm node_id)" "$(node_id 2)" "the VM's node"
  expect_exit 0 on 3 ip -o link show type macvlan
  expect_no_text "$work/out" .
  expect_revert second
  expect_within 60 on_routes
}

has_no_routes() { api "$(env_path machines prod)/routes" | jq -e '.items == []' >/dev/null; }
step_delete() {
  show 0 vms delete web --force --yes
  expect_within 60 has_no_routes
  expect_exit 0 operator vms networks delete office --yes
}

step_restore_hosts() {
  expect_exit 0 operator nodes activate node-3 --yes
  on 3 ip link del lan0
  on 1 ip addr del 192.0.2.1/24 dev eth0
}

run_steps vm-access "$@"
