#!/usr/bin/env bash
# ./dev up: from nothing to a sample app in a real VM behind the edge; with VT_DEV_DRIVER=container, in a container.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
[ "$(id -u)" = 0 ] || { say "vt makes network devices and VMs: going on with sudo"; exec sudo -E "$0" "$@"; }

reset=no sites=no
for argument in "$@"; do
  case "$argument" in
    --reset) reset=yes ;;
    --sites) sites=yes ;;
    *) die "./dev up takes --reset and --sites, not '$argument'" ;;
  esac
done

need_packages build run
build_all
if [ $reset = yes ]; then
  scripts/down.sh
  say "removing $state_dir"
  rm -rf "$state_dir"
fi
mkdir -p "$state_dir/logs"
[ ! -d "$state_dir/sites" ] || scripts/local-site-host.sh reserve

[ "$dist/built" -ot "$state_dir/dev.pid" ] || stop_dev "the program is new: starting server, agent and edge again"
if ! pid=$(dev_pid); then
  say "starting server, agent and edge (logs in $state_dir/logs)"
  setsid nohup ./vt dev --data-dir "$state_dir" --run-dir "$run_dir" --kernel-bundle "$(readlink -f $bundle_link)" \
    --http-port "$http_port" --grpc-port "$grpc_port" --servers "$servers" --driver "$driver" >> "$state_dir/logs/dev.log" 2>&1 < /dev/null &
  pid=$!
  echo "$pid" > "$state_dir/dev.pid"
fi
node_ready() { prints '"health": "online"' vt_dev nodes list --json; }
# Not by dev_pid: a process has no command line while it executes the next program, and this one does so five times.
started() { kill -0 "$pid" 2>/dev/null || die "vt dev ended; see $state_dir/logs/dev.log"; node_ready; }
limit=$((600 * servers))
await "$limit" started || die "the node did not come online in $limit s; see $state_dir/logs"

scripts/sample.sh
[ $sites = no ] || scripts/local-site-host.sh up
