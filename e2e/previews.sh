#!/usr/bin/env bash
# Previews and CI sign-in in production mode: three servers (hosts 1-3), a node with containers and an edge (4), the CI runner (7), and
# DNS, Pebble and an OIDC issuer (9). The jobs run the commands of samples/ci. Needs root, a mirror of Debian, micromamba and a built program.
# e2e/previews.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
source e2e/lib/browser.sh
# The checks count what the only node and the backup store contain, so this must be the first stage of the lab.
use_lab cluster
nodes=(4)
edges=(4)
agent_flags=(--driver container --allow-weak-isolation)

export VT_ORG=dev VT_PROJECT=stock VT_APP=web
domain=apps.example.test
zone=$home/services/root.zone
issuer="https://[fd99::$services_host]:8443"
commit=0123456789abcdef0123456789abcdef01234567
token_url="http://[fd99::$services_host]:8081/token?sha=$commit"
pull_request='repository_id=42&event_name=pull_request'

all_steps() { printf '%s\n' up database trust github refused gitlab deploy console many forks nothing_left down; }

fetch() { on "$client_host" curl -fsS --max-time 60 --cacert "$home/services/pebble-root.pem" "$@"; }
sql() { operator postgres connect "$1" -- -qAt -v ON_ERROR_STOP=1 -c "$2" </dev/null; }
org_path() { echo "/v1/orgs/$(jq -r .item.org_id "$home/app.json")"; }
app_path() { echo "$(org_path)/apps/$(jq -r .item.id "$home/app.json")"; }
repository() { echo "dev/$(jq -r .item.id "$home/app.json")/vt.previews"; }
# holds PATH CONDITION: tests a response of the API with jq.
holds() { api "$1" | jq -e "$2" >/dev/null; }
names() { api "$1" | jq -r '[.items[].name] | sort | join(" ")'; }
preview() { api "$(app_path)/previews?name=$1" | jq -er ".items[0].$2"; }

# workflow github|gitlab NAME: the commands of a step or a job.
workflow() {
  /usr/bin/python3 -c 'import json, sys, yaml; json.dump(yaml.safe_load(sys.stdin), sys.stdout)' <"samples/ci/$1.yml" |
    jq -er --arg name "$2" '.[$name].script[]?, (.jobs.vt.steps[]? | select(.id == $name).run)'
}
# job CODE CHECKOUT SCRIPT VARIABLE...: runs a script as a runner does, with no stored credential, and expects an exit code.
job() {
  say "   \$ $3"
  expect_exit "$1" on "$client_host" env -C "$home/$2" -u VT_ORG -u VT_PROJECT PATH="$home/bin:$PWD:$PATH" VT_SERVER="$api_urls" VT_CA_FILE="$home/ca.pem" \
    XDG_CONFIG_HOME="$home/runner" XDG_DATA_HOME="$home/runner" XDG_STATE_HOME="$home/runner" CONTAINERS_STORAGE_CONF="$home/storage.conf" \
    VT_CLIENT_ID="$(cat "$home/previews.id")" "${@:4}" bash -eo pipefail -c "$3"
  cat "$work/err" "$work/out" | tee "$work/all" | sed 's/^/     /' >&2
}
# github CLAIMS CODE CHECKOUT SCRIPT VARIABLE...
github() {
  job "${@:2:3}" ACTIONS_ID_TOKEN_REQUEST_URL="$token_url&run_id=7&$1" ACTIONS_ID_TOKEN_REQUEST_TOKEN=runner PREVIEW=pr-1 GITHUB_RUN_NUMBER=7 \
    GITHUB_SHA=$commit GITHUB_STEP_SUMMARY="$work/summary" "${@:5}"
}
id_token() { on "$client_host" curl -fsg --max-time 20 -H 'Authorization: Bearer runner' "$token_url&audience=$(cat "$home/previews.id")&$1" | jq -r .value; }
# request METHOD PATH CURL_ARGUMENT...: prints the status, and writes the body to $work/body.
request() { on "$client_host" curl -sg --max-time 30 --cacert "$home/ca.pem" -o "$work/body" -w '%{http_code}' -X "$1" "https://$registry$2" "${@:3}"; }
access_token() {
  request POST /v1/auth/token --retry 5 --json "$(jq -n --arg token "$(id_token "$pull_request")" --arg id "$(cat "$home/previews.id")" '{
    grant_type: "urn:ietf:params:oauth:grant-type:token-exchange", client_id: $id,
    subject_token_type: "urn:ietf:params:oauth:token-type:id_token", subject_token: $token}')" >/dev/null
  jq -er .access_token "$work/body"
}

step_up() {
  samples/images/build.sh postgres17 stock_web >"$home/images.log" 2>&1 || fail "the images could not be built"
  start_resolver
  echo "_acme-challenge.$domain. NS ns.$domain." >>"$zone"
  kill -HUP "$(cat "$home/dns.pid")"
  start_pebble
  openssl genrsa -out "$home/services/issuer.key" 2048
  start_service issuer python3 e2e/lib/ci_issuer.py "$issuer" "$home/services"
  join_machines
  operator config set edge.app_domain=$domain acme.directory=https://acme.example.test:14000/dir \
    {acme,ci}".trusted_ca=$(cat "$home/services/ca.pem")" "ci.issuers=[\"$issuer\"]" --yes >/dev/null
  show 0 certs wildcard manage --wait
  write_checkouts
}

# shop uses a database. tiny is built from a Dockerfile.
write_checkouts() {
  mkdir "$home/shop" "$home/tiny" "$home/bin"
  # Builds must use Buildah with its own storage, and not a daemon of this machine.
  ln -s /bin/false "$home/bin/docker"
  ln -s /bin/false "$home/bin/podman"
  printf '[storage]\ndriver = "vfs"\ngraphroot = "%s"\nrunroot = "%s"\n' "$home/buildah" "$run/buildah" >"$home/storage.conf"
  printf '[image]\nref = "%s"\n' "$registry/dev/stock_web:1" | cat samples/stock/web/vt.toml - >"$home/shop/vt.toml"
  cp /bin/busybox "$home/tiny"
  echo tiny >"$home/tiny/index.html"
  printf 'FROM scratch\nCOPY busybox index.html /www/\n' >"$home/tiny/Dockerfile"
  cat >"$home/tiny/vt.toml" <<'TOML'
schema_version = "v1"
[processes.web]
command = ["/www/busybox", "httpd", "-f", "-p", "8080", "-h", "/www"]
resources = { memory = "64Mi", cpu = 0.05, disk = "1Gi" }
ports = [{ internal = 8080 }]
TOML
}

step_database() {
  local name
  for name in postgres17 stock_web; do
    skopeo copy --quiet "oci:guest/build/samples/images:$name" "oci:$home/$name:1"
    operator image push "$home/$name" "$registry/dev/$name:1" >>"$home/images.log" 2>&1
  done
  operator projects create stock >/dev/null
  for name in web blog; do
    operator apps create $name >/dev/null
    operator envs create prod --app $name --protected >/dev/null
  done
  operator apps describe web --json >"$home/app.json"
  show 0 postgres create main --image "$registry/dev/postgres17:1" --memory 512Mi --disk 1Gi --wait
  sql main "CREATE TABLE visits (id serial, email text); INSERT INTO visits (email) SELECT 'real@example.com' FROM generate_series(1, 41)"
  local written
  written=$(date -u -d '1 second' +%FT%T)
  operator postgres attach main --env prod --yes >/dev/null
  expect_within 120 holds "$(org_path)/databases" ".items[0].backup.restorable_until > \"$written\""
}

step_trust() {
  local purpose
  for purpose in previews deploys; do
    operator orgs service-principals create $purpose --for $purpose --no-secret --json | jq -er .resource.client_id >"$home/$purpose.id"
  done
  show 0 orgs trust-rules create previews github repository_id=42 event_name=pull_request --issuer "$issuer"
  show 0 orgs trust-rules create previews gitlab project_id=7 pipeline_source=merge_request_event --issuer "$issuer"
  show 2 orgs trust-rules create deploys github repository_id=42 event_name=pull_request --issuer "$issuer"
  show 0 orgs trust-rules create deploys github repository_id=42 event_name=push ref=refs/heads/main --issuer "$issuer"
  show 0 orgs trust-rules list
  github "$pull_request" 4 shop 'vt preview up pr-1'
  show 3 preview enable --database main
  expect_text "$work/all" 'needs a scrub script'
}

step_github() {
  local url
  say "   a failed scrub script fails the preview, and the next update forks again"
  echo 'UPDATE no_such_table SET email = NULL;' >"$home/scrub.sql"
  show 0 preview enable --database main --scrub "$home/scrub.sql"
  github "$pull_request" 9 shop "$(workflow github preview)"
  expect_text "$work/all" no_such_table
  echo 'UPDATE visits SET email = NULL;' >"$home/scrub.sql"
  show 0 preview enable --scrub "$home/scrub.sql"
  show 0 preview policy
  printf 'for previews' | operator secrets set GREETING=- --env preview --yes >/dev/null
  github "$pull_request" 0 shop "$(workflow github preview)"
  url=$(sed 's/^Preview: //' "$work/summary")
  expect_within 30 fetch -i -o "$work/page" "$url/visit"
  expect_text "$work/page" '"greeting": "for previews"'
  expect_text "$work/page" '^x-robots-tag: noindex'
  expect_equal "$(sql "$(preview pr-1 database_id)" 'SELECT count(*), count(email) FROM visits')" '42|0' "the rows of the fork"
  expect_equal "$(sql main 'SELECT count(*), count(email) FROM visits')" '41|41' "the rows of the source"
  github "$pull_request" 0 shop 'vt preview up pr-1 --sequence 6; vt preview list; vt preview describe pr-1'
  expect_text "$work/all" 'already has the later run 7'
  expect_within 20 prints "repository:42 run:7 commit:$commit" operator audit query --action auth.token --json
}

step_refused() {
  local method path operation token status
  github 'repository_id=43&event_name=pull_request' 3 shop 'vt preview list'
  github 'repository_id=42&event_name=pull_request_target' 3 shop 'vt preview list'
  github "$pull_request" 3 shop 'vt status --env prod' VT_CLIENT_ID="$(cat "$home/deploys.id")"
  github "$pull_request" 3 shop 'vt deploy --env prod --yes'
  github "$pull_request" 5 shop 'vt preview up prod'
  github "$pull_request" 4 shop 'vt preview list --app blog'
  token=$(id_token "$pull_request")
  expect_equal "$(request GET /v1/auth/whoami --oauth2-bearer "$token")" 401 "the status of an ID token as a bearer token"
  token=$(access_token)
  expect_equal "$(request POST "/v2/$(repository)/blobs/uploads/" -u "ci:$token")" 202 "the status of a push for previews"
  for path in dev/stock_web "$(repository | sed s/vt.previews/web/)"; do
    [[ $(request POST "/v2/$path/blobs/uploads/" -u "ci:$token")$(request GET "/v2/$path/manifests/1" -u "ci:$token") == 40[34]40[34] ]] || fail "the token reaches $path"
  done
  say "   every operation of members and operators; the unknown parameter keeps the handlers from running"
  api "$(app_path)/envs?name=prod" | jq -r '.items[0] | .env_id = .id | to_entries[] | select(.key | endswith("_id")) | "s/{\(.key)}/\(.value)/"' >"$work/ids.sed"
  grep -E '  (member|operator) ' control/src/test/resources/golden/access.txt | sed -f "$work/ids.sed" -e 's/{[a-z_]*}/x/g' |
    while read -r operation method path _; do
      status=$(request "$method" "$path?unknown=1" --oauth2-bearer "$token")
      [[ $status == 40[34] ]] || echo "$operation"
    done >"$work/allowed"
  # A plan of a deletion checks further scopes in its handler.
  expect_equal "$(request GET "$(app_path)/deletion" --oauth2-bearer "$token")" 403 "the status of a deletion plan"
  expect_equal "$(xargs <"$work/allowed")" \
    'apps.get apps.list apps.plan_deletion orgs.get preview_policies.get previews.list previews.up projects.get projects.list' "the allowed operations"
  github "$pull_request" 0 shop "$(workflow github stop-preview)"
}

step_gitlab() {
  local password url variables=(PREVIEW=mr-1 CI_PIPELINE_IID=1 "CI_COMMIT_SHA=$commit")
  variables+=("VT_ID_TOKEN=$(id_token 'project_id=7&pipeline_source=merge_request_event&pipeline_id=1')")
  password=$(operator preview enable --no-database --new-password --sleep-after 10s --json | jq -er .secret)
  job 0 tiny "$(workflow gitlab preview)" "${variables[@]}"
  url=$(sed 's/^PREVIEW_URL=//' "$home/tiny/preview.env")
  expect_within 30 prints tiny fetch -u "any:$password" "$url"
  expect_within 90 holds "$(org_path)/envs/$(preview mr-1 env_id)/instances" 'any(.items[]; .sleep.state == "sleeping")'
  expect_equal "$(fetch -u "any:$password" "$url")" tiny "the response that wakes the preview"
  expect_refusal 22 'returned error: 401' fetch "$url"
  job 0 tiny "$(workflow gitlab stop-preview)" "${variables[@]}"
}

step_deploy() {
  local push='repository_id=42&event_name=push&ref=refs/heads/main' client
  client=VT_CLIENT_ID=$(cat "$home/deploys.id")
  echo production >"$home/tiny/index.html"
  github "$push" 0 tiny "$(workflow github deploy)" "$client"
  echo 'production, again' >"$home/tiny/index.html"
  github "$push" 0 tiny "$(workflow gitlab deploy); vt status --env prod; vt logs --env prod; vt rollback --env prod --yes --wait" "$client"
}

step_console() {
  [ -d "$home/browser" ] || trust_server_in_browser
  VT_E2E_INVITATION=$(operator users invite owner@example.com --json | jq -r .link) VT_E2E_ISSUER=$issuer VT_E2E_MANIFEST=$(cat "$home/tiny/vt.toml") \
    VT_E2E_IMAGE=$(api "$(app_path)/releases" | jq -r '.items[0].image_ref') run_journey previews.ts e2e/previews.sh
}

kill_leader() {
  local leader
  expect_within 300 all_vote
  leader=$(leader_host)
  say "   killing the leader on host $leader: $(api "$(app_path)/previews" | jq -c '.items | group_by(.status) | map({(.[0].status): length}) | add')"
  stop_role KILL "$(server_name "$leader")"
  start_raft_server "$leader"
}

# up_range FIRST LAST FLAG...: each preview has its own image.
up_range() {
  local n
  for n in $(seq "$1" "$2"); do
    echo "preview $n" >"$home/tiny/index.html"
    github "$pull_request&run_id=$n" 0 tiny "vt preview up load-$n --builder buildah ${*:3}" 2>>"$home/jobs.log"
  done
}

step_many() {
  api "$(app_path)/releases" | jq '.items | length' >"$home/releases"
  operator preview enable --lifetime 1m --max-previews 50 --no-password --sleep-after 5m >/dev/null
  up_range 1 20
  kill_leader
  up_range 21 46
}

step_forks() {
  operator preview enable --database main --scrub "$home/scrub.sql" >/dev/null
  up_range 47 49
  kill_leader
  operator preview enable --lifetime 3m >/dev/null
  up_range 50 50 --wait
  expect_within 30 prints 'preview 50' fetch "$(preview load-50 url)"
}

# The node runs the app and its database, and stores one volume.
only_production_runs() { [ "$(find "$home/agent-4/container" -mindepth 1 -maxdepth 1 | wc -l) $(find "$home/agent-4/volumes" -size +1M | wc -l)" = '2 1' ]; }

step_nothing_left() {
  max_pause_tenths=3 expect_within 240 holds "$(app_path)/previews" 'all(.items[]; .status == "deleting")'
  kill_leader
  expect_within 120 holds "$(app_path)/previews" '.items == []'
  expect_equal "$(api "$(app_path)/previews?include_deleted=true&limit=200" | jq '[.items[] | select(.detail == "it expired").name] | unique | length')" 50 "the expired previews"
  expect_equal "$(names "$(app_path)/envs")" 'preview prod' "the environments"
  expect_equal "$(names "$(org_path)/apps")" 'blog pg-main web' "the apps"
  expect_equal "$(names "$(org_path)/databases")" main "the databases"
  expect_equal "$(names "$(org_path)/volumes")" pg-main-db-data "the volumes"
  expect_equal "$(api "$(app_path)/releases" | jq '.items | length')" "$(cat "$home/releases")" "the releases"
  expect_equal "$(ls "$home/store/postgres")" "$(api "$(org_path)/databases" | jq -r '.items[0].id')" "the databases with backups"
  expect_within 120 only_production_runs
  expect_within 180 holds "/v2/$(repository)/tags/list" '.tags == []'
  expect_equal "$(grep -c 'Added order' "$home/pebble.log")" 1 "the orders at the CA"
  expect_equal "$(sql main 'SELECT count(email) FROM visits')" 41 "the rows of the source"
}

# The certificate belongs to the cluster, and would outlive the org.
step_down() { show 0 certs wildcard delete --yes; }

run_steps previews "$@"
