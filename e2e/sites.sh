#!/usr/bin/env bash
# WordPress operations through the CLI, in the lab e2e/labs/sites.sh. Needs root, a mirror of Debian and a built program (./dev build).
# e2e/sites.sh [STEP...]: all steps in order, or the named ones. The steps are in e2e/sites/*.sh.
# Steps on the lab's site shop keep their order: "update" needs its original WordPress, and "promote" a copy without a drift check.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab sites

all_steps() {
  printf '%s\n' configure \
    first_site domain wrong_dns wildcard wp_cli magic_login caches isolation sftp cron mail php_limits \
    update promote deploy break_production faults interrupted_pause guilty_plugin \
    launch promote_settings late_rollback no_lost_order \
    backup_and_restore import bad_imports wpress multisite \
    agency_import private_content inert_copy recovery trusted_proxy \
    fleet_update uptime \
    second_host shop_import failed_move move interrupted_moves lost_host returned_host \
    cancel_and_reset server_crash rules php_version unreachable_host delete
}

# The executable files beside the steps are tools.
for steps in e2e/sites/*.sh; do
  # shellcheck source=/dev/null
  [ -x "$steps" ] || source "$steps"
done

run_steps sites "$@"
