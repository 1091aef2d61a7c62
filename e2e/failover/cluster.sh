# Servers in Raft mode on the hosts of $servers, and faults of whole hosts. Sourced after e2e/lib/nodes.sh, whose server is the one on host 1.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

api_urls=$(printf 'https://[fd99::%s]:8440,' "${servers[@]}")
api_urls=${api_urls%,}
# Agents and edges are told only of the first server and must discover the others.

server_name() { if [ "$1" = 1 ]; then echo server; else echo "server-$1"; fi; }
server_options() {
  options=(--data-dir "$home/$(server_name "$1")" --listen '[::]:8440' --grpc-listen "[fd99::$1]:8441" --raft-listen "[fd99::$1]:8442"
    --advertise "fd99::$1")
}

start_raft_server() {
  local options
  server_options "$1"
  role "$(server_name "$1")" "$1" server run --mode raft "${options[@]}"
}

join_servers() {
  local n options
  for n in "${servers[@]:1}"; do
    operator tokens create --kind server --format ids >"$home/token"
    server_options "$n"
    on "$n" "$vt_program" server join "${options[@]}" --server '[fd99::1]:8441' --token-file "$home/token" --ca "$home/ca.pem" \
      --master-key "$home/master.key" --name "server-$n" >&2
    start_raft_server "$n"
  done
}

# Starts all servers with a backup store, and signs in. A joining server votes as soon as it has caught up.
raft_servers_up() {
  start_raft_server 1
  expect_within 300 serves
  sign_in
  cp "$home/server/master.key" "$home"
  mkdir "$home/store"
  operator config set "backup.stores=[\"main=dir:$home/store\"]" raft.promote_after_up_seconds=0 --yes >/dev/null
  join_servers
  expect_within 300 all_vote
}

all_vote() { [ "$(api /v1/servers | jq '[.items[] | select(.member == "voter" and .state == "online")] | length')" = ${#servers[@]} ]; }

leader_host() {
  api /v1/servers | jq -er --arg id "$(api /v1/cluster | jq -r .leader_id)" '.items[] | select(.id == $id) | .addresses[0] | capture("::(?<n>[0-9]+)").n'
}

# The processes of a host. A VM's process is not in the host's network namespace.
host_pids() {
  ip netns pids "$(host "$1")"
  vm_pids "$1"
}
signal_host() { host_pids "$2" | xargs -r kill "-$1" 2>/dev/null || true; }
set_link() { ip -n "$hosts_prefix-sw" link set "p$1" "${@:2}"; }

# The host's link stays up, as when a switch further away fails.
cut_off() { set_link "$1" nomaster; }
reconnect() { set_link "$1" master br0; }

power_off() {
  cut_off "$1"
  signal_host KILL "$1"
  rm -f "$home/"{"agent-$1","edge-$1","$(server_name "$1")"}.pid
}

reset_host() {
  ip -n "$hosts_prefix-sw" link del "p$1"
  ip netns del "$(host "$1")"
  host_up "$1"
}

# power_on HOST: boots a host with a new network namespace and an empty run directory.
power_on() {
  reset_host "$1"
  if [[ " ${servers[*]} " = *" $1 "* ]]; then
    start_raft_server "$1"
  else
    find "$run/$1" -mindepth 1 -delete
    start_agent "$1"
    [ ! -d "$home/edge-$1" ] || start_edge "$1"
  fi
}
