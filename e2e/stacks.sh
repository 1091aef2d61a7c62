#!/usr/bin/env bash
# The Compose file of samples/stack goes to HTTPS unedited, is exported, runs without vt, and is applied to an empty cluster.
# Production mode and five hosts: the server, two nodes, the client, and outside services. VT_E2E_DRIVER=container replaces the VMs.
# Needs root, a mirror of Debian and a built program (./dev build).
# e2e/stacks.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab vms
nodes=(2 3)
edges=(2)
client_host=4
[ "${VT_E2E_DRIVER:-}" != container ] || agent_flags=(--driver container --allow-weak-isolation)

export VT_ORG=dev
# The builder and Podman keep their images with the run. No Docker daemon listens at that socket.
export CONTAINERS_STORAGE_CONF=$home/storage.conf DOCKER_HOST=unix://$home/no-docker.sock
domain=store.example.test
private=registry.example.test:5000
password=c0mp0se-p4ssw0rd
images=$PWD/guest/build/samples/images
shop=(--project default --app shop --env prod)
exported=$home/export

all_steps() { printf '%s\n' up launch restarts export without_vt empty_cluster apply drift settings prune; }

fetch() { on "$client_host" curl -sS --max-time 30 --cacert "$home/services/pebble-root.pem" "$@"; }
instance() { operator instances list "${shop[@]}" --json | jq -er ".items[] | select(.process_type == \"$1\" and .status == \"ready\") | .id"; }
counts_are() { prints "\"visits\":$1,\"hits\":$1}" fetch "https://$domain/"; }
expect_empty_list() {
  expect_exit 0 operator "$@" --format ids
  expect_no_text "$work/out" .
}

prepare_cluster() {
  join_machines
  operator registries allow $private >/dev/null
  operator registries login $private --username ci --password-stdin --ca-file "$home/services/ca.pem" <<<"$registry_password" >/dev/null
}

# PostgreSQL comes from a private registry, nginx and Redis from the built-in one, and the app is built.
step_up() {
  samples/images/build.sh nginx redis node stock_db >"$home/images.log" 2>&1 || fail "the images could not be built"
  dns_record aaaa $domain fd99::2
  prepare_cluster
  printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "%s"\n[storage.options.overlay]\nskip_mount_home = "true"\n' \
    "$home/containers" "$run/containers" >"$home/storage.conf"
  skopeo copy --quiet "oci:$images:node" containers-storage:localhost/node:18
  mkdir "$home/certs"
  cp "$home/services/ca.pem" "$home/certs/ca.crt"
  on "$client_host" skopeo copy --quiet --dest-cert-dir "$home/certs" --dest-creds "ci:$registry_password" \
    "oci:$images:stock_db" "docker://$private/library/postgres:15"
  local name
  for name in nginx redis; do
    skopeo copy --quiet "oci:$images:$name" "oci:$home/$name:1"
    operator image push "$home/$name" "$name:1" >/dev/null
  done
}

step_launch() {
  cp -rT samples/stack "$home/shop"
  printf '%s\n' NODE_IMAGE=localhost/node:18 "NGINX_IMAGE=$registry/dev/nginx:1" "REDIS_IMAGE=$registry/dev/redis:1" \
    "POSTGRES_IMAGE=$private/library/postgres:15" DB_PASSWORD=$password >"$home/shop/.env"
  (
    cd "$home/shop"
    show 0 launch --hostname $domain
    expect_no_match $password vt.toml vt.lock "$work/all"
    show 0 deploy --wait --wait-timeout 10m
  )
  expect_text "$work/all" "https://$domain"
  expect_within 120 counts_are 0
  expect_exit 0 fetch --include -X POST "https://$domain/"
  expect_text "$work/out" '^x-proxy: nginx'
  expect_text "$work/out" '"greeting":"hello","visits":1,"hits":1'
  expect_equal "$(operator logs "${shop[@]}" --process migrate | grep -c migrated)" 1 "the runs of the migration"
}

# nginx resolved the name of the app when it started, and is not restarted.
step_restarts() {
  local proxy process before
  proxy=$(instance proxy)
  for process in app db cache; do
    before=$(instance $process)
    show 0 restart --process $process "${shop[@]}" --yes --wait --wait-timeout 10m
    [ "$(instance $process)" != "$before" ] || fail "$process was not restarted"
    expect_within 60 counts_are 1
  done
  expect_equal "$(instance proxy)" "$proxy" "the instance of nginx"
}

post() { on "$client_host" curl -sS --fail-with-body -g --max-time 30 --cacert "$home/server/ca.pem" -H 'Content-Type: application/json' "$@"; }

# Signs the client in again, and approves that as a user does in the console.
sign_in_with_approval() {
  local link csrf login console=(--cookie "$home/cookies" --cookie-jar "$home/cookies" -H "Origin: $api_urls")
  local password='correct horse battery'
  link=$(operator users invite owner@example.com --json | jq -er '.. | .link? | strings')
  jq -n --arg token "${link#*#}" --arg password "$password" '{$token, $password}' | post -d @- -o /dev/null "$api_urls/v1/auth/invitations/accept"
  csrf=$(jq -n --arg password "$password" '{email: "owner@example.com", $password}' | post "${console[@]}" -d @- "$api_urls/v1/auth/login" | jq -er .csrf_token)
  operator auth login --no-browser >"$home/login" 2>&1 </dev/null &
  login=$!
  expect_within 30 grep -qE '[A-Z]{4}-[A-Z]{4}' "$home/login"
  grep -m 1 -oE '[A-Z]{4}-[A-Z]{4}' "$home/login" | jq -Rn '{user_code: input, decision: "approve"}' |
    post "${console[@]}" -H "X-CSRF-Token: $csrf" -H "Idempotency-Key: approve-$login" -d @- -o /dev/null "$api_urls/v1/auth/device/decide"
  wait $login || fail "the sign-in failed: $(cat "$home/login")"
}

step_export() {
  operator envs create staging --project default --app shop >/dev/null
  operator network-policies create "${shop[@]}" --from shop/staging --port 3000 >/dev/null
  operator routes create "${shop[@]}" --kind tcp_raw --port 8081 --process proxy --target-port 80 >/dev/null
  expect_exit 0 fetch -X POST "https://$domain/"
  show 3 export "$exported" --project default --with-secrets
  expect_text "$work/all" step_up_required
  sign_in_with_approval
  show 0 export "$exported" --project default --with-secrets
  expect_text "$work/all" "image $private/library/postgres was not copied"
  expect_equal "$(stat -c %a "$exported")" 700 "the mode of the export"
  expect_equal "$(cd "$exported" && grep -rl --exclude='*.tar' $password . | sort | xargs -n 1 basename | sort -u | xargs)" \
    'compose.override.yaml platform.env secrets.env' "the files with the password"
  expect_exit 0 operator audit query --json
  expect_text "$work/out" 'secrets\.export'
  expect_text "$work/out" 'snapshot\.download'
  expect_empty_list volumes snapshots list --volume shop-prod-db-data
  counts_are 2 || fail "the app does not answer after the export"
  show 0 plan "$exported" --prune --exit-code
}

# Runs a command on the client's host, in a mount namespace of its own.
podman_host() { (as_node "$client_host" env -u DOCKER_HOST "$@"); }

step_without_vt() {
  rm -rf --one-file-system "$home/elsewhere"
  cp -a "$exported" "$home/elsewhere"
  podman_host bash e2e/lib/run-export.sh "$home" "$private" <<<"$registry_password" >"$work/out"
  # Podman leaves its empty cgroups behind. Those that are in use cannot be removed.
  find /sys/fs/cgroup -depth -type d -path '*/libpod_parent*' -exec rmdir {} + 2>/dev/null || true
  expect_text "$work/out" '"greeting":"hello","visits":2,"hits":2'
}

step_empty_cluster() {
  replace_cluster
  prepare_cluster
}

step_apply() {
  show 10 plan "$exported" --exit-code
  expect_empty_list projects list
  show 0 apply "$exported" --wait --wait-timeout 10m
  expect_within 120 counts_are 2
  expect_within 30 prints '"visits":2' fetch -g 'http://[fd99::2]:8081/'
  show 0 plan "$exported" --prune --exit-code
  expect_text "$work/out" '^No changes'
  show 0 apply "$exported"
  expect_text "$work/out" 'already matches the file'
}

step_drift() {
  local db
  db=$(instance db)
  cp -al "$exported" "$home/changed"
  sed -i 's/"hello"/"changed"/' "$home/changed/apps/shop/prod/vt.toml"
  show 0 apply "$home/changed" --wait --wait-timeout 10m
  operator network-policies delete "$(operator network-policies list "${shop[@]}" --format ids)" "${shop[@]}" --yes >/dev/null
  expect_within 60 prints 'changed' fetch "https://$domain/"
  show 10 plan "$exported" --exit-code
  expect_text "$work/out" 'network_policy +shop/staging -> shop/prod:3000'
  expect_text "$work/out" 'GREETING'
  show 0 apply "$exported" --wait --wait-timeout 10m
  expect_within 60 prints '"greeting":"hello"' fetch "https://$domain/"
  expect_equal "$(instance db)" "$db" "the instance of the database"
  show 0 plan "$exported" --exit-code
}

# converges FILE: the plan has changes, and none are left after the apply.
converges() {
  expect_exit 10 operator plan "$1" --exit-code
  show 0 apply "$1" --wait --wait-timeout 10m
  show 0 plan "$1" --exit-code
}

step_settings() {
  local file=$home/settings.toml
  cat >"$file" <<TOML
schema_version = "v1"
project = { name = "default", description = "Sells things" }
[apps.shop.envs.prod]
scale = { proxy = 2 }
routes = [{ kind = "http", hostname = "$domain", path_prefix = "/old", process = "proxy", port = 80, redirect_to = "https://old.example.test" }]
[apps.shop.envs.staging]
secrets_file = "staging.env"
egress = { mode = "list", allow = ["192.0.2.0/24:443", "[2001:db8::/32]:443"] }
[apps.reports.envs.prod]
log_days = 3
shared_secrets = { API_KEY = "shop/staging" }
TOML
  echo API_KEY=first >"$home/staging.env"
  converges "$file"
  expect_within 30 prints '^https://old.example.test' fetch -o /dev/null -w '%{redirect_url}' "https://$domain/old"
  expect_equal "$(instance proxy | wc -l)" 2 "the instances of nginx"
  echo API_KEY=second >"$home/staging.env"
  sed -i 's/redirect_to = "[^"]*"/strip_prefix = true, allow = ["192.0.2.4", "fd99:0::\/64"]/' "$file"
  converges "$file"
  expect_within 30 prints '"visits":2' fetch "https://$domain/old"
}

step_prune() {
  printf 'schema_version = "v1"\n[project]\nname = "default"\n[apps.blog.envs.prod]\n' >"$home/blog.toml"
  show 0 apply "$home/blog.toml"
  expect_text "$work/all" 'prune deletes'
  counts_are 2 || fail "the app was deleted without --prune"
  show 0 apply "$home/blog.toml" --prune --yes
  expect_text "$work/all" 'volume +shop-prod-db-data'
  expect_equal "$(operator apps list --project default --json | jq -r '.items[].name')" blog "the apps after the prune"
  expect_empty_list volumes list
  # An edge without HTTP routes closes the port, and continues to run.
  expect_within 60 is_refused 7 'Connection refused' fetch --verbose "https://$domain/"
  expect_exit 0 fetch --fail -g 'http://[fd99::2]:9090/metrics'
  show 0 plan "$home/blog.toml" --prune --exit-code
}

run_steps stacks "$@"
