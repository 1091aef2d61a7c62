# Four hosts: the server with the client and a mirror of wordpress.org (1), site hosts with systemd (2, and 4 for moves), and DNS and Pebble (3).
# The stages share the host web1, the site shop and its copy shop/staging. Other sites are deleted after each stage.
# web1 is provisioned from a bare Debian. With VT_E2E_SITE_HOST=installed it starts with its packages, which is faster.
# shellcheck shell=bash disable=SC2034,SC2154 # the variables are shared with e2e/lib and the journeys
source e2e/lib/sitehost.sh
hosts_count=4
hosts_ipv4=yes
first_site_host=2
second_site_host=4
site_host=$first_site_host
services_host=3
mirror_url='http://[fd99::1]:8090'
export VT_ORG=dev

# org_api PATH: a GET below the org dev.
org_api() { api "/v1/orgs/$(<"$home/org-id")/$1"; }

# env_field SITE[/ENV] FILTER: a field of an environment from the API, for lookups and waits. Fails if the field is absent.
env_field() {
  local name=production
  [[ $1 != */* ]] || name=${1#*/}
  org_api "site-envs?site_name=${1%/*}" | jq -r --arg name "$name" ".items[] | select(.name == \$name) | $2 | values" | grep .
}

no_unfinished_job() { prints '^true$' newest_jobs 'all(.finished_at)'; }

# newest_jobs FILTER
newest_jobs() { org_api 'jobs?order=desc&limit=50' | jq ".items | $1"; }

# site_field SITE[/ENV] FILTER: a field of an environment as the CLI reports it, such as .state or .php_version.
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

# follow_manual BLOCK: runs the code block after <!-- e2e: BLOCK --> in first-site.md, with the test's domain and address.
follow_manual() {
  local commands words
  commands=$(sed -n "/^<!-- e2e: $1 -->/,/^\`\`\`\$/p" docs/getting-started/first-site.md |
    sed "1,2d; \$d; s/example\.com/example.test/g; s/203\.0\.113\.10/192.0.2.$site_host/" | grep .) || fail "the manual has no block $1"
  while read -ra words; do show 0 "${words[@]:1}" </dev/null; done <<<"$commands"
}

step_up() {
  hosts_up
  start_dns
  start_server
  mirror_up 1
  sitehost_up "$site_host" "${VT_E2E_SITE_HOST:-bare}"
  expect_within 300 serves
  sign_in
  api '/v1/orgs?name=dev' | jq -er '.items[0].id' >"$home/org-id"
  # The journeys break sites on purpose.
  operator config set sites.automatic_rollback_minutes=0 >/dev/null
  operator sites settings set --preview-domain preview.example.test --wordpress-downloads-url "$mirror_url" --wordpress-api-url "$mirror_url" \
    --wp-cli-url "$mirror_url/wp-cli.phar" --acme-directory https://acme.example.test:14000/dir >/dev/null
}

step_provision() {
  follow_manual host
  show 9 site-hosts check web1
  expect_text "$work/out" '^authentication: '
  sitehost_authorize "$site_host" "$(operator site-hosts get web1 --json | jq -r .item.public_key)"
  show 9 site-hosts check web1
  expect_text "$work/out" '^not_provisioned: '
  follow_manual provision
  show 0 site-hosts provision web1 --wait
  expect_text "$work/out" 'nothing changed'
  show 0 site-hosts check web1
}

step_create() {
  # The title would print the host's name if Ansible or a shell evaluated it.
  # shellcheck disable=SC2016
  show 0 sites create shop --title 'Shop {{ inventory_hostname }} $(hostname)' --wordpress-version "$(mirror_version release/wordpress- oldest)" --wait
  expect_exit 0 visit --fail "$(site_field shop .url)/"
  expect_text "$work/out" '<title>Shop \{\{ inventory_hostname \}\} \$\(hostname\)'
  show 0 sites list
  expect_text "$work/out" 'shop +active +web1'
}

step_staging() {
  show 0 sites envs create shop/staging --wait
  expect_exit 0 visit --include "$(site_field shop/staging .url)/"
  expect_text "$work/out" '^HTTP/1.1 401'
  show 0 sites envs list shop
  expect_text "$work/out" 'staging +staging +active'
}

lab_up() {
  run_step up
  run_step provision
  run_step create
  run_step staging
}

# A site that remained would run cron, uptime checks and backups during the later stages.
lab_reset() {
  local sites site
  expect_within 300 no_unfinished_job
  sites=$(org_api sites | jq -r '.items[].name | select(. != "shop")')
  for site in $sites; do expect_exit 0 operator sites delete "$site" --skip-backup --yes --wait; done
}

lab_down() {
  sitehost_down "$first_site_host"
  sitehost_down "$second_site_host"
}
