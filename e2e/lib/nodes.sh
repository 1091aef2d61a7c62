# A server, nodes and edges of vt in the hosts of hosts.sh: the server on host 1, each node and edge on the host of its number.
# Sourced after common.sh, assert.sh and hosts.sh; needs root. Wants $nodes and $edges, and then nodes_begin NAME.
# The server runs in production mode, with TLS from the cluster's CA. Set $client_host to run the client on another host.

source e2e/lib/steps.sh

vt_program=$PWD/vt
client_host=1
registry='[fd99::1]:8440' # the API, and the built-in registry
api_urls=https://$registry
server_flags=()
agent_flags=()
edge_flags=(--drain-seconds 1 --unready-seconds 1)

# nodes_begin NAME: where everything is kept, and that it is gone at the end; unless VT_E2E_KEEP=yes.
nodes_begin() {
  use_jdk
  home=${VT_E2E_HOME:-$(mktemp -d "/var/tmp/vt-$1-XXXXXX")}
  run=${VT_E2E_RUN:-$(mktemp -d "/run/vt-$1-XXXXXX")}
  chmod 711 "$home" "$run"
  tag=$(printf '%s' "$hosts_prefix" | cksum | cut -c1-4)
}

nodes_end() {
  status=$?
  if [ $status -ne 0 ]; then
    for log in "$home"/*.log; do say "-- $log"; tail -n "${VT_E2E_TAIL:-15}" "$log" >&2; done
  fi
  if ! keeps_hosts $status; then
    for role in "$home"/*.pid; do stop_role TERM "$(basename "$role" .pid)"; done
    for n in $(seq "$hosts_count"); do
      [ ! -d "$home/agent-$n" ] || stop_vms "$n" || { cat "$home/stop.log" >&2; say "FAILED: the VMs of node $n were not stopped"; status=1; }
    done
    lab_down
    hosts_down
    find /sys/fs/cgroup -depth -type d -path "*/vt-vms-vtw$tag*" -exec rmdir {} + || status=1
    if compgen -G "/var/run/wireguard/vtw$tag*" >/dev/null; then say "FAILED: WireGuard devices are left"; status=1; fi
    for secrets in "$run"/*/secrets; do ! mountpoint -q "$secrets" || umount "$secrets"; done
    rm -rf --one-file-system "$home" "$run" "$work"
  else
    say "kept: VT_E2E_HOME=$home VT_E2E_RUN=$run"
    rm -rf "$work"
  fi
  exit $status
}

# stop_vms NUMBER: what a node runs, whose agent has ended.
stop_vms() {
  (as_node "$1" ./vt agent stop-vms --data-dir "$home/agent-$1" --run-dir "$run/$1" --kernel-bundle "$(readlink -f $bundle_link)" \
    --overlay-device "vtw$tag$1") >>"$home/stop.log" 2>&1
}

# vm_pids NUMBER: the processes of a node's VMs, by their control groups: they are not in its network (ADR 168).
# The containers of all nodes share one parent cgroup.
vm_pids() {
  local files=(/sys/fs/cgroup/{,pids/}"vt-vms-vtw$tag$1"{/,.}*/cgroup.procs) instance
  for instance in "$run/$1"/{,*/}inst_*; do files+=(/sys/fs/cgroup/{,pids/}"vt-vms/${instance##*/}/cgroup.procs"); done
  cat "${files[@]}" 2>/dev/null || true
}

# run_steps NAME [STEP...]: all steps in order, or the named ones.
run_steps() {
  local journey_steps=("${@:2}")
  [ ${#journey_steps[@]} -gt 0 ] || mapfile -t journey_steps < <(all_steps)
  trap nodes_end EXIT
  touch "$home/.hosts"
  before_steps
  run_named_steps "${journey_steps[@]}"
  after_steps
  echo "$1: passed"
}
# A lab replaces these.
before_steps() { :; }
after_steps() { :; }
lab_down() { :; }

# role NAME HOST COMMAND...: a role of vt in a host, its log beside the others.
role() {
  local name=$1 n=$2
  shift 2
  if [ -n "${reuse_roles:-}" ] && role_runs "$name"; then
    [ "$(printf '%s\n' "$n" "$@")" != "$(cat "$home/$name.command")" ] || return 0
    stop_role TERM "$name"
  fi
  printf '%s\n' "$n" "$@" >"$home/$name.command"
  # The process itself, not a shell that waits for it: it is told to stop by its number.
  (as_node "$n" "$vt_program" "$@") >>"$home/$name.log" 2>&1 &
  echo $! >"$home/$name.pid"
  disown || true # nobody wants to read how it ended
}
role_runs() { [ -f "$home/$1.pid" ] && kill -0 "$(cat "$home/$1.pid")" 2>/dev/null; }
# start_role_again NAME: with its last command line.
start_role_again() {
  local command
  mapfile -t command <"$home/$1.command"
  role "$1" "${command[@]}"
}
# start_background NAME HOST COMMAND...: another program, which stop_role can stop too.
start_background() {
  ip netns exec "$(host "$2")" "${@:3}" >>"$home/$1.log" 2>&1 &
  echo $! >"$home/$1.pid"
  disown
}
# stop_role SIGNAL NAME: and waits for its end; fine if it has ended.
stop_role() {
  [ -f "$home/$2.pid" ] || return 0
  local pid
  pid=$(cat "$home/$2.pid")
  rm "$home/$2.pid"
  kill "-$1" "$pid" 2>/dev/null || return 0
  for _ in $(seq 300); do
    kill -0 "$pid" 2>/dev/null || return 0
    sleep 0.1
  done
  fail "$2 did not end"
}
operator() {
  on "$client_host" env VT_SERVER="$api_urls" VT_CA_FILE="$home/server/ca.pem" \
    XDG_CONFIG_HOME="$home/client" XDG_DATA_HOME="$home/client" XDG_STATE_HOME="$home/client" "$vt_program" "$@"
}
# show CODE COMMAND...: runs the client, expects an exit code, and prints what a user would see.
show() {
  say "   \$ vt ${*:2}"
  expect_exit "$1" operator "${@:2}"
  cat "$work/err" "$work/out" | tee "$work/all" | sed 's/^/     /' >&2
}
start_server() {
  role server 1 server run --data-dir "$home/server" --listen '[::]:8440' --grpc-listen '[fd99::1]:8441' "${server_flags[@]}"
}
# QEMU 7.2 translates a program again whenever it is loaded at another address, which makes each start several times slower.
# Journeys whose guests start many programs set VT_E2E_ASLR=off.
agent_bundle() {
  local bundle copy
  bundle=$(readlink -f "$bundle_link")
  if [ "${VT_E2E_ASLR:-}" != off ]; then echo "$bundle"; return; fi
  copy=$home/bundle-without-aslr/${bundle##*/}-test
  if [ ! -d "$copy" ]; then
    mkdir -p "${copy%/*}"
    cp -rL "$bundle_link" "$copy"
    jq '.name += "-test" | .command_line.tcg += " norandmaps"' "$bundle_link/bundle.json" >"$copy/bundle.json"
  fi
  echo "$copy"
}
start_agent() {
  VT_JAVA_OPTIONS=${agent_java_options-${VT_JAVA_OPTIONS-}} \
    role "agent-$1" "$1" agent run --data-dir "$home/agent-$1" --run-dir "$run/$1" --kernel-bundle "$(agent_bundle)" \
    --server '[fd99::1]:8441' --allow-emulation --overlay-device "vtw$tag$1" "${agent_flags[@]}"
}
start_edge() {
  role "edge-$1" "$1" edge run --data-dir "$home/edge-$1" --server '[fd99::1]:8441' --no-client-limits --admin-listen "[fd99::$1]:9090" \
    "${edge_flags[@]}"
}

# skopeo_push TOKEN SOURCE REPOSITORY:TAG: skopeo takes no IPv6 address in a reference, so it runs on the server's host.
skopeo_push() {
  mkdir -p "$home/skopeo-certs"
  cp "$home/server/ca.pem" "$home/skopeo-certs/ca.crt"
  on 1 skopeo copy --quiet --dest-cert-dir "$home/skopeo-certs" --dest-creds "owner:$1" "$2" "docker://localhost:8440/$3"
}

serves() { on "$client_host" curl -sf -g --max-time 2 --cacert "$home/server/ca.pem" "https://$registry/healthz" -o /dev/null; }
# api PATH: a GET as the owner, from the first server that answers. Waits use it, because it starts no JVM.
api() {
  local url
  for url in ${api_urls//,/ }; do
    if on "$client_host" curl -sfg --connect-timeout 3 --max-time 10 --cacert "$home/ca.pem" -H "@$home/api-header" "$url$1"; then return 0; fi
  done
  return 1
}
online() { [ "$(api /v1/nodes | jq '[.items[] | select(.health == "online")] | length')" = "$1" ]; }

# The hosts, a server, its operator signed in, nodes and edges that joined.
cluster_up() {
  hosts_up
  start_server
  expect_within 300 serves
  join_all
}
join_all() {
  sign_in
  join_machines
}
sign_in() {
  operator auth login --bootstrap-code-file "$home/server/bootstrap-code" --email owner@example.com --org dev >/dev/null
  prepare_api
}
prepare_api() {
  cp "$home/server/ca.pem" "$home/ca.pem"
  operator auth tokens create watcher --format ids >"$home/api-token"
  echo "Authorization: Bearer $(cat "$home/api-token")" >"$home/api-header"
  # The scripts poll the API far more often than users do.
  operator config set limits.reads_per_minute=60000 limits.writes_per_minute=6000 >/dev/null
}
# enroll ROLE KIND HOST [FLAG...]: unless an earlier journey has enrolled it.
enroll() {
  [ ! -d "$home/$1-$3" ] || [ ! -f "$home/$1-$3.command" ] || return 0
  operator tokens create --kind "$2" --format ids >"$home/token"
  on "$3" "$vt_program" "$1" enroll --data-dir "$home/$1-$3" --server '[fd99::1]:8441' --ca-file "$home/server/ca.pem" \
    --token-file "$home/token" --name "$2-$3" "${@:4}" >&2
}
# A role that already runs with the same flags is left alone.
join_machines() {
  local n addresses reuse_roles=yes
  [ -f "$home/api-header" ] || prepare_api
  for n in "${nodes[@]}"; do
    enroll agent node "$n"
    mkdir -p "$run/$n"
    start_agent "$n"
  done
  for n in "${edges[@]}"; do
    addresses=(--address "fd99::$n")
    [ "${hosts_ipv4:-no}" = no ] || addresses+=(--address "192.0.2.$n")
    enroll edge edge "$n" "${addresses[@]}"
    start_edge "$n"
  done
  expect_within 600 online "${nodes_online:-${#nodes[@]}}"
}
