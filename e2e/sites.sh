#!/usr/bin/env bash
# WordPress operations through the CLI, in production mode, on four hosts: the server with the client and a mirror of wordpress.org (1),
# site hosts with systemd (2, and 4 for moves), and DNS and Pebble (3). Needs root, a mirror of Debian and a built program (./dev build).
# e2e/sites.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
# The steps are in e2e/sites/*.sh. Those after "staging" can rely on the site shop and its copy shop/staging.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
source e2e/lib/services.sh
source e2e/lib/sitehost.sh
hosts_prefix=${VT_E2E_PREFIX:-vt-e2e-sites}
hosts_count=4
hosts_ipv4=yes
nodes=()
edges=()
first_site_host=2
second_site_host=4
site_host=$first_site_host
services_host=3
nodes_begin sites
export VT_ORG=dev
mirror_url='http://[fd99::1]:8090'

all_steps() {
  printf '%s\n' up provision create staging configure \
    first_site domain wrong_dns wildcard wp_cli magic_login caches isolation sftp cron mail php_limits \
    update promote deploy break_production faults interrupted_pause guilty_plugin \
    launch promote_settings late_rollback no_lost_order \
    backup_and_restore import bad_imports wpress multisite \
    agency_import private_content inert_copy recovery trusted_proxy \
    rules php_version \
    fleet_update uptime \
    cancel_and_reset server_crash unreachable_host \
    second_host shop_import failed_move move interrupted_moves lost_host returned_host \
    delete
}

# show CODE COMMAND...: runs the client, expects an exit code, and prints what a user would see. $work/all has both outputs.
show() {
  say "   \$ vt ${*:2}"
  expect_exit "$1" operator "${@:2}"
  cat "$work/err" "$work/out" | tee "$work/all" | sed 's/^/     /' >&2
}

# site_field SITE[/ENV] FILTER: a field of an environment, such as .url or .state.
site_field() { operator sites get "$1" --json | jq -r ".item | $2"; }

# visit CURL_ARGUMENT...: curl, with every hostname pointing at the site host.
visit() { on "$client_host" curl -sS --max-time 60 --connect-to "::192.0.2.$site_host:" "$@"; }

# on_site_host COMMAND...: runs a command as root on the site host.
on_site_host() { sitehost_exec "$site_host" "$@"; }

# With VT_E2E_SERVER_USER the server runs without privileges, as in its systemd unit. That user must be able to read the checkout.
if [ -n "${VT_E2E_SERVER_USER:-}" ]; then
  start_server() {
    install -d -m 700 -o "$VT_E2E_SERVER_USER" "$home/server"
    vt_program=setpriv role server 1 --reuid="$VT_E2E_SERVER_USER" --regid=nogroup --clear-groups --no-new-privs "$PWD/vt" \
      server run --data-dir "$home/server" --listen '[::]:8440' --grpc-listen '[fd99::1]:8441'
  }
fi

# The executable files beside the steps are tools.
for steps in e2e/sites/*.sh; do
  # shellcheck source=/dev/null
  [ -x "$steps" ] || source "$steps"
done

# nodes_end calls hosts_down, which must stop the site hosts first.
eval "remove_namespaces() $(declare -f hosts_down | tail -n +2)"
hosts_down() {
  sitehost_down "$first_site_host"
  sitehost_down "$second_site_host"
  remove_namespaces
}

run_steps sites "$@"
