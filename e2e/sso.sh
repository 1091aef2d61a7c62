#!/usr/bin/env bash
# Single sign-on with Keycloak, org policies and deploy approvals, in production mode and in Chromium.
# Needs root, Maven Central and a built program (./dev build). VT_E2E_RECHECK=300 waits for the default recheck interval.
# e2e/sso.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
source e2e/sso/keycloak.sh
use_lab apps
nodes=(2)
edges=()

export VT_ORG=dev
prod=(--project shop --app web --env prod)
staging=(--project shop --app web --env staging)

all_steps() { printf '%s\n' up keycloak provider journey audit; }

# The client of the user who signs in at Keycloak.
ann() {
  on 1 env VT_SERVER="$api_urls" VT_CA_FILE="$home/server/ca.pem" \
    XDG_CONFIG_HOME="$home/ann" XDG_DATA_HOME="$home/ann" XDG_STATE_HOME="$home/ann" "$vt_program" "$@"
}

# The holder of a grant on a project can use the repositories below its ID.
image() { echo "$registry/dev/$(operator projects describe shop --format ids)/web:1"; }

step_up() {
  install_keycloak
  start_keycloak
  samples/hello/build.sh 1 >&2
  join_machines
  trust_server_in_browser
  certutil -d "sql:$home/browser/.pki/nssdb" -A -t C,, -n corp -i "$home/corp-ca.pem"
  operator projects create payroll >/dev/null
  operator projects create shop >/dev/null
  operator apps create web --project shop >/dev/null
  operator image push guest/build/samples/hello-1 "$(image)" >/dev/null
  local name
  for name in prod staging; do
    operator envs create $name --project shop --app web >/dev/null
    operator secrets confirm --none --project shop --app web --env $name >/dev/null
  done
  sed -e '/^\[\[routes\]\]/,$d' -e 's/"hello"/"web"/; s/"sample"/"shop"/' samples/hello/vt.toml >"$home/vt.toml"
  operator deploy "${staging[@]}" --manifest "$home/vt.toml" --image "$(image)" --wait >/dev/null
  operator orgs update dev --developers-may-exec >/dev/null
}

step_keycloak() {
  expect_within 480 keycloak_serves
  keycloak_admin POST '' -d @e2e/sso/realm.json
  keycloak_add_user ann shop-team
  keycloak_add_user sam sales
  keycloak_add_user owner sales
}

step_provider() {
  spend_lab # The owner gets a password, and is linked to a provider that stops with this journey.
  jq -r '.clients[0].secret' e2e/sso/realm.json >"$home/client-secret"
  local create=(users sso-providers create corp --issuer "$keycloak/realms/corp" --client-id vt --client-secret-file "$home/client-secret")
  show 2 "${create[@]}"
  expect_text "$work/all" 'cannot verify the TLS certificate'
  show 0 "${create[@]}" --provider-ca-file "$home/corp-ca.pem"
  show 0 users sso-providers update corp --recheck-seconds "${VT_E2E_RECHECK:-20}"
  show 0 orgs group-mappings create shop-team --provider corp --role developer --on project/shop
  show 0 orgs policy set --require-second-factor --require-deploy-approval --allowed-registries ghcr.io/acme --dry-run
  expect_text "$work/all" 'web/prod: the environment is not protected'
  show 5 orgs policy set --require-second-factor
  expect_text "$work/all" 'lock you out'
  operator envs protect prod --yes --project shop --app web >/dev/null
  show 0 orgs policy set --require-sso --require-deploy-approval --allowed-registries built-in
}

step_journey() { run_journey sso.ts e2e/sso.sh; }

step_audit() {
  show 0 users sso-identities list
  expect_text "$work/all" 'ann@example.com.*refused'
  show 0 deploys approvals list "${prod[@]}"
  show 0 cluster verify
  expect_no_text "$home/server.log" 'client-secret-canary|eyJ'
}

# The journey runs the remaining steps.

step_link() { operator dashboard --no-open; }

step_invite() { operator users invite owner@example.com --json | jq -er '.. | .link? | strings'; }

step_login() { ann auth login --no-browser; }

pending() { operator deploys approvals list "${prod[@]}" --status pending --format ids | grep .; }

step_deploy_by_cli() {
  expect_equal "$(ann projects list --json | jq -r '.items[].name')" shop "the projects that Ann sees"
  printf '[env.vars]\nRUN = "%s"\n' $$ | cat "$home/vt.toml" - >"$home/next.toml"
  ann deploy "${prod[@]}" --manifest "$home/next.toml" --image "$(image)" --yes --wait >"$home/deploy.log" 2>&1 &
  local deploy=$!
  expect_within 90 pending
  expect_exit 3 ann deploys approvals approve "$(pending)" --yes
  show 0 deploys approvals approve "$(pending)" --yes
  wait $deploy || fail "the approved deploy failed"
  expect_text "$home/deploy.log" 'approved by owner@example.com'
}

step_disable() {
  local token began
  token=$(ann auth tokens create script --format ids)
  VT_TOKEN=$token expect_exit 0 ann projects list
  (VT_TOKEN=$token ann exec "${staging[@]}" -- /bin/sh -c 'echo open; busybox sleep 900' </dev/null || echo "exit $?") >"$home/shell.log" 2>&1 &
  expect_within 90 grep -qx open "$home/shell.log"
  keycloak_enable_user ann false
  began=$SECONDS
  expect_within 360 grep -q '^exit' "$home/shell.log"
  echo "the shell ended after $((SECONDS - began)) s"
  expect_text "$home/shell.log" disabled
  expect_exit 3 ann projects list
  VT_TOKEN=$token expect_exit 3 ann projects list
  expect_text "$work/err" 'corp no longer accepts'
}

run_steps sso "$@"
