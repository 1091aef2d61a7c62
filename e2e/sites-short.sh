#!/usr/bin/env bash
# A WordPress site in the console: runs console/e2e/sites.ts in the lab e2e/labs/sites.sh. Needs root, a mirror of Debian and a built program.
# e2e/sites-short.sh [STEP...]: all steps in order, or the named ones.
# VT_E2E_JOURNEY='STEP...' selects steps of the browser's part. VT_E2E_SCREENSHOTS=DIR saves a wide and a narrow screenshot of every page.
# shellcheck disable=SC2154 # the lab sets the variables
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab sites

all_steps() { printf '%s\n' prepare journey; }

# The journey sets the preview domain again, and inspects the empty list of sites in an org of its own.
step_prepare() {
  trust_server_in_browser
  expect_exit 0 operator sites settings set --unset preview_domain
  expect_exit 0 operator orgs create empty
}

step_journey() {
  local link
  link=$(operator dashboard --no-open 2>/dev/null)
  VT_E2E_SIGN_IN=$link VT_E2E_SITE_HOST_ADDRESS=192.0.2.$site_host run_journey sites.ts e2e/sites-short.sh
}

# write_code SITE[/ENV] PATH: writes stdin to a file of the current release as the environment's user, as SFTP would.
write_code() {
  local root user
  root=/srv/vt/$(env_field "$1" .id </dev/null)
  user=$(on_site_host stat -c %U "$root/home" </dev/null)
  # shellcheck disable=SC2016 # expanded on the site host
  on_site_host runuser -u "$user" -- sh -c 'mkdir -p "${1%/*}" && cat >"$1"' sh "$root/current/$2"
}

# Staging gets a feature, and production a change of its own, which blocks the promotion.
step_edit_code() {
  write_code corner/staging wp-content/mu-plugins/banner.php <<<'<?php add_action("wp_footer", fn () => print "<p>Built on staging</p>");'
  write_code corner ads.txt <<<'hotfix'
}

run_steps sites-short "$@"
