#!/usr/bin/env bash
# Grants in production mode, on two hosts: the server with Chromium (1), and a node with containers (2).
# A contractor has one environment and a client has a custom role on it. Needs root and a built program (./dev build).
# e2e/grants.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
use_lab apps
nodes=(2)
edges=()
export VT_E2E_PASSWORD='correct horse battery'

all_steps() { printf '%s\n' up apps users contractor client console review; }

# as USER CODE COMMAND...: like show, with the token of a user.
as() { VT_TOKEN=$(cat "$home/$1.token") show "${@:2}"; }
lacks() { expect_no_text "$work/all" "$1"; }

# auth_api USER PATH [CURL ARGUMENT...]: sends a request as the user's browser would.
auth_api() {
  on 1 curl -sS --fail-with-body -g --max-time 60 --cacert "$home/server/ca.pem" -b "$home/$1.cookies" -c "$home/$1.cookies" \
    -H "Origin: $api_urls" "$api_urls/v1/auth/$2" "${@:3}"
}

# invite USER: creates the account and sets its password.
invite() {
  operator users create "$1@example.com" --json | jq '{token: .secret, password: env.VT_E2E_PASSWORD}' |
    auth_api "$1" invitations/accept --json @- >/dev/null
}

# create_token USER: signs in and saves a token with all scopes of the user.
create_token() {
  local csrf who
  csrf=$(jq -n --arg email "$1@example.com" '{$email, password: env.VT_E2E_PASSWORD}' | auth_api "$1" login --json @- | jq -er .csrf_token)
  who=$(auth_api "$1" whoami)
  jq '{name: "cli", scopes: .token.scopes}' <<<"$who" |
    auth_api "$1" tokens --json @- -H "X-CSRF-Token: $csrf" -H "Idempotency-Key: token-of-$1" | jq -er .secret >"$home/$1.token"
}

step_up() {
  join_machines
  trust_server_in_browser
}

# Everything that the two guests must not see has "hidden" in its name.
step_apps() {
  local version
  for version in 1 2; do samples/hello/build.sh $version >&2; done
  sed '/^\[\[routes\]\]/,$d' samples/hello/vt.toml >"$home/vt.toml"
  operator projects create sample >/dev/null
  operator apps create hello >/dev/null
  operator apps create hidden >/dev/null
  operator envs create staging --app hello >/dev/null
  operator envs create hidden --app hello >/dev/null
  operator image push guest/build/samples/hello-1 shared:1 >/dev/null
}

step_users() {
  local user
  for user in contractor client admin; do invite $user; done
  operator orgs members add admin@example.com --role admin >/dev/null
  show 0 orgs roles create log-reader --scope logs:read
  show 0 orgs grants create client@example.com --role log-reader --on env/sample/hello/staging
  show 0 orgs grants create contractor@example.com --role admin --on env/sample/hello/staging
  show 0 orgs grants list
  for user in contractor client; do create_token $user; done
}

step_contractor() {
  local image deploy=(deploy --manifest "$home/vt.toml" --yes --wait)
  as contractor 0 auth status
  show 0 apps list
  expect_text "$work/out" hidden
  as contractor 0 apps list
  expect_text "$work/out" hello
  lacks hidden
  as contractor 0 secrets confirm --none --app hello
  as contractor 0 image push guest/build/samples/hello-2 hello:2
  image=$(cat "$work/out")
  as contractor 0 "${deploy[@]}" --image "$image"
  as contractor 0 status --app hello
  as contractor 0 logs --app hello
  as contractor 4 logs --app hello --env hidden
  as contractor 0 doctor --problems
  lacks hidden

  # An image of the org becomes usable once a release of the app has it.
  as contractor 2 "${deploy[@]}" --image "$registry/dev/shared:1"
  expect_text "$work/all" 'repositories of your grants'
  operator releases create --manifest "$home/vt.toml" --image "$registry/dev/shared:1" >/dev/null
  as contractor 0 "${deploy[@]}" --image "$registry/dev/shared:1"
}

step_client() {
  as client 0 logs --app hello
  as client 0 envs describe staging --app hello
  as client 3 scale web=2 --app hello
  as client 3 orgs members list
  as client 3 auth tokens create more --scope deploys:write
}

step_console() { run_journey grants.ts e2e/grants.sh; }

forwarded() { on 1 curl -sf --max-time 5 http://127.0.0.1:18080/ -o /dev/null; }
# curl exits with 7 if the connection is refused.
port_closed() {
  local code=0
  forwarded || code=$?
  [ $code = 7 ]
}

step_review() {
  local digest forward
  show 0 orgs reviews report
  lacks 'not recorded'
  digest=$(grep -oE '[0-9a-f]{64}' "$work/out")

  VT_TOKEN=$(cat "$home/contractor.token") operator port-forward 18080:8080 --app hello >"$home/forward.log" 2>&1 &
  forward=$!
  expect_within 60 forwarded
  show 0 orgs grants delete contractor@example.com --yes
  expect_within 30 port_closed
  expect_exit 5 wait "$forward"
  expect_text "$home/forward.log" 'the forwarding ended because'
  show 5 orgs reviews sign "$digest"
}

run_steps grants "$@"
