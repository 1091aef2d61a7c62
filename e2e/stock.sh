#!/usr/bin/env bash
# Two images that know nothing of vt (samples/stock) get an HTTPS address: PostgreSQL from a password-protected registry and a Python app
# from the built-in one. Production mode, real VMs, and five hosts: the server, two nodes with edges, the client, and outside services.
# Needs root, a mirror of Debian and a built program (./dev build).
# e2e/stock.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab vms
nodes=(2 3)
edges=(2 3)
client_host=4

export VT_ORG=dev VT_PROJECT=stock VT_ENV=prod
domain=shop.example.test
db_image=registry.example.test:5000/library/postgres:15
web_image=$registry/dev/web:1
roots=$home/services/pebble-root.pem

all_steps() { printf '%s\n' up images database web https browser rollout options tasks failures compose files; }

fetch() { on "$client_host" curl -sS --max-time 60 --cacert "$roots" "$@"; }
# deploy_web CODE [SED_OPTION...]: deploys the sample's manifest with these edits.
deploy_web() {
  sed -e '' "${@:2}" samples/stock/web/vt.toml >"$home/web.toml"
  show "$1" deploy --app web --manifest "$home/web.toml" --image "$web_image" --allow-destructive --yes --wait --wait-timeout 10m
}

step_up() {
  samples/images/build.sh stock_db stock_web nginx >"$home/images.log" 2>&1 &
  local images=$!
  join_machines
  operator projects create stock >/dev/null
  local app
  for app in db web; do
    operator apps create $app >/dev/null
    operator envs create prod --app $app >/dev/null
  done
  wait $images || fail "the images could not be built"
}

step_images() {
  mkdir -p "$home/registry-certs"
  cp "$home/services/ca.pem" "$home/registry-certs/ca.crt"
  on "$client_host" skopeo copy --quiet --dest-cert-dir "$home/registry-certs" --dest-creds "ci:$registry_password" \
    oci:guest/build/samples/images:stock_db "docker://$db_image"
  show 0 registries allow registry.example.test:5000
  operator registries login registry.example.test:5000 --username ci --password-stdin --ca-file "$home/services/ca.pem" <<<"$registry_password" >&2
  # The file that docker save writes.
  skopeo copy --quiet oci:guest/build/samples/images:stock_web "docker-archive:$home/web.tar:web:1"
  show 0 image push "$home/web.tar"
}

step_database() {
  echo 's3cr3t-p4ssw0rd' | operator secrets set POSTGRES_PASSWORD=- --app db >/dev/null
  show 0 deploy --app db --manifest samples/stock/db/vt.toml --image "$db_image" --yes --wait --wait-timeout 10m
  operator network-policies create --app db --from web/prod --port 5432 >/dev/null
}

step_web() {
  # As an editor on Windows saves it.
  sed -e '1s/^/\xef\xbb\xbf/' -e 's/$/\r/' >"$home/.env" <<'ENV'
DB_HOST=postgres.prod.db.dev.vt.internal # the other app
DATABASE_URL="postgres://postgres:s3cr3t-p4ssw0rd@${DB_HOST}/postgres"
GREETING="first line
second # line"
ENV
  show 0 secrets import "$home/.env" --app web
  dns_record aaaa $domain fd99::2
  dns_record a $domain 192.0.2.3
  deploy_web 0
  expect_text "$work/all" 'migrated; 0 visits so far'
  expect_text "$work/all" "https://$domain"
}

step_https() {
  expect_within 120 prints '"version": "1"' fetch "https://$domain/"
  show 0 certs --app web
  expect_text "$work/out" Pebble
  # IPv6 reaches one edge and IPv4 the other.
  expect_exit 0 fetch -6 --http2 -H 'X-Forwarded-For: 203.0.113.9' -w '\nHTTP/%{http_version}\n' "https://$domain/visit"
  sed 's/^/   /' "$work/out" >&2
  expect_text "$work/out" '"greeting": "first line\\nsecond # line", "uid": 33, "client": "fd99::4", "scheme": "https", "visits": 1'
  expect_text "$work/out" '^HTTP/2$'
  expect_exit 0 fetch -4 --http1.1 "https://$domain/visit"
  expect_text "$work/out" '"client": "192.0.2.4", "scheme": "https", "visits": 2'
  expect_exit 0 fetch -o /dev/null -w '%{http_code} %{redirect_url}' "http://$domain/a?b=c"
  expect_text "$work/out" "^308 https://$domain/a\?b=c\$"
}

browse() {
  on "$client_host" env HOME="$home/browser" timeout 120 chromium --headless --no-sandbox --disable-gpu --disable-quic --no-first-run \
    --disable-background-networking --disable-component-update --disable-sync --dump-dom "https://$domain/" 2>&1
}

step_browser() {
  local store=$home/browser/.pki/nssdb
  mkdir -p "$store"
  certutil -d "sql:$store" -N --empty-password
  browse >"$work/out" || true
  expect_text "$work/out" 'ERR_CERT_AUTHORITY_INVALID|net_error -202'
  certutil -d "sql:$store" -A -t C,, -n pebble -i "$roots"
  browse >"$work/out"
  expect_text "$work/out" '"uid": 33, "client": "[0-9a-f:.]+", "scheme": "https"'
}

step_rollout() {
  operator scale web=2 --app web --yes --wait --wait-timeout 5m >/dev/null
  ip netns exec "$(host "$client_host")" python3 e2e/lib/https_load.py $domain "$roots" >"$home/load.json" &
  local load=$!
  show 0 certs renew $domain --app web --wait
  deploy_web 0 -e 's/VERSION = "1"/VERSION = "2"/'
  expect_text "$work/all" 'migrated; 2 visits so far'
  expect_within 120 old_instances_stopped
  kill $load
  wait $load
  say "   under load: $(cat "$home/load.json")"
  jq -e '.failed == 0 and .certificates == 2 and .by_version["1"] > 0 and .by_version["2"] > 0' "$home/load.json" >/dev/null ||
    fail "requests failed, or the load did not span the deploy and the renewal"
}
old_instances_stopped() {
  api "$(env_path web prod)/instances" | jq -e '[.items[] | select(.process_type == "web" and .status != "stopped")] | length == 2' >/dev/null
}

status_of() { fetch -o /dev/null -w '%{http_code} %{redirect_url}' "$@"; }
answering_instance() { fetch --include "$@" | grep -ioE '^set-cookie: vt_instance_[0-9a-f]+=inst_[0-9a-z]+' | cut -d= -f2; }

step_options() {
  local name password
  for name in www.$domain a.tenants.example.test; do
    dns_record aaaa "$name" fd99::2
    dns_record a "$name" 192.0.2.3
  done
  cp "$home/web.toml" "$home/options.toml"
  cat >>"$home/options.toml" <<TOML
redirect_from = ["www.$domain"]
sticky = true
max_body = "1Mi"

[[routes]]
kind = "http"
hostname = "$domain"
path_prefix = "/office"
strip_prefix = true
allow = ["192.0.2.4", "203.0.113.0/24"]
process = "web"
port = "http"

[[routes]]
kind = "http"
hostname = "*.tenants.example.test"
process = "web"
port = "http"
TOML
  show 0 deploy --app web --manifest "$home/options.toml" --image "$web_image" --yes --wait --wait-timeout 10m
  expect_within 120 prints "^308 https://$domain/a\?b=c\$" status_of "https://www.$domain/a?b=c"
  expect_equal "$(for _ in 1 2 3 4 5 6; do answering_instance -6 "https://$domain/"; done | uniq -c | awk '{ print $1 }')" 6 "the answers of one instance"
  head -c 2000000 /dev/zero >"$home/large"
  expect_equal "$(status_of --data-binary "@$home/large" "https://$domain/")" '413 ' "a large body"
  expect_equal "$(status_of -6 "https://$domain/office/")" '403 ' "an address that is not allowed"
  expect_equal "$(status_of -4 "https://$domain/office/")" '200 ' "an allowed address"

  say "   behind a proxy"
  local forwarded=(-6 -H 'X-Forwarded-For: 203.0.113.9' -H 'X-Forwarded-Proto: https')
  expect_equal "$(status_of "${forwarded[@]}" "https://$domain/office/")" '403 ' "a forged address"
  show 0 config set 'edge.trusted_proxies=["fd99::4"]' --yes
  expect_within 30 prints '"client": "203.0.113.9", "scheme": "https"' fetch "${forwarded[@]}" "http://$domain/office/"
  show 0 config set 'edge.trusted_proxies=[]' --yes

  say "   a wildcard with an uploaded certificate"
  show 0 certs --app web
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=tenants \
    -addext 'subjectAltName=DNS:*.tenants.example.test' -keyout "$home/tenants.key" -out "$home/tenants.pem" 2>/dev/null
  show 0 certs upload '*.tenants.example.test' --cert "$home/tenants.pem" --key "$home/tenants.key" --app web
  expect_within 60 prints '"version": "2"' fetch --cacert "$home/tenants.pem" https://a.tenants.example.test/

  say "   a password and a maintenance page"
  name=$(operator routes list --app web --json | jq -r ".items[] | select(.url == \"https://$domain\") | .id")
  password=$(operator routes update "$name" --app web --new-password --json | jq -r .secret)
  expect_within 30 prints '^401' status_of -6 "https://$domain/"
  expect_equal "$(status_of -6 --config - "https://$domain/" <<<"user = guest:$password")" '200 ' "a request with the password"
  show 0 routes update "$name" --app web --no-password --maintenance 'Back at <noon>'
  expect_within 30 prints 'Back at &lt;noon>' fetch "https://$domain/"
  show 0 status --app web
  expect_text "$work/out" 'maintenance'
  show 0 routes update "$name" --app web --no-maintenance
  show 0 deploy --app web --manifest "$home/web.toml" --image "$web_image" --allow-destructive --yes --wait --wait-timeout 10m
}

report_succeeded() { api "$(env_path web prod)/tasks" | jq -e '.items | any(.process_type == "report" and .status == "succeeded")' >/dev/null; }

step_tasks() {
  cat >>"$home/web.toml" <<'TOML'
[processes.report]
args = ["python3", "app.py", "report"]
schedule = "* * * * *"
schedule_timezone = "Europe/Berlin"
resources.memory = "128Mi"
secrets.env = true
TOML
  show 0 deploy --app web --manifest "$home/web.toml" --image "$web_image" --process report --yes --wait --wait-timeout 10m
  # shellcheck disable=SC2016 # the task's shell expands it
  show 7 run --app web -- sh -c 'echo "user $(id -un), ${#DATABASE_URL} bytes"; exit 7'
  expect_text "$work/out" '^user www-data, 77 bytes$'
  expect_within 180 report_succeeded
  show 0 tasks list --app web --process report
  expect_text "$work/out" succeeded
  show 0 status --app web
  expect_text "$work/out" "https://$domain"
  # The image's SIGINT is a fast shutdown; SIGTERM would be logged as a smart one.
  operator scale postgres=0 --app db --yes --wait >/dev/null
  expect_within 60 prints 'received fast shutdown request' operator logs --app db
}

step_failures() {
  # The database is down, so the migration fails and the rollout does not start.
  deploy_web 9 -e 's/VERSION = "1"/VERSION = "3"/'
  expect_text "$work/all" 'outcome +failed: release command exited with code 1'
  deploy_web 9 -e '/^release_command/d' -e 's/^vars.VERSION.*/args = ["sh", "-c", "echo no such setting; exit 1"]/'
  expect_text "$work/all" '^FAILED'
  expect_text "$work/all" 'no such setting'
  deploy_web 9 -e '/^release_command/d' -e 's/^vars.VERSION.*/args = ["gunicorn", "--bind", "127.0.0.1:8080", "app:application"]/'
  expect_text "$work/all" 'listens_on_loopback.*0\.0\.0\.0'
  deploy_web 9 -e '/^release_command/d' -e 's/^startup_timeout_seconds.*/startup_timeout_seconds = 40/' \
    -e 's/^health.*/health = { type = "command", command = ["no-such-check"], timeout_seconds = 10 }/'
  expect_text "$work/all" 'exit code 127: the command is not in the image'
  expect_exit 0 fetch "https://$domain/"
  expect_text "$work/out" '"version": "2"'
}

stack() { VT_APP=stack show "$@"; }
deploy_stack() { stack "$1" deploy --manifest "$home/stack/vt.toml" --yes --wait --wait-timeout 10m; }
db_instance() { operator instances list --app stack --json | jq -r '.items[] | select(.process_type == "db" and .status == "ready") | .id'; }

step_compose() {
  local host=stack.example.test db
  mkdir "$home/stack"
  cp samples/stock/{compose.yaml,nginx.conf} "$home/stack"
  skopeo copy --quiet oci:guest/build/samples/images:nginx "docker-archive:$home/nginx.tar:nginx:1"
  show 0 image push "$home/nginx.tar"
  printf '%s\n' "WEB_IMAGE=$web_image" "DB_IMAGE=$db_image" "PROXY_IMAGE=$registry/dev/nginx:1" \
    DB_PASSWORD=c0mp0se-p4ssw0rd 'GREETING=from .env' >"$home/stack/.env"
  dns_record aaaa $host fd99::2
  dns_record a $host 192.0.2.3
  show 0 launch --dir "$home/stack" --hostname $host
  expect_no_match p4ssw0rd "$home/stack/vt.toml" "$work/all"
  expect_no_text "$home/stack/vt.lock" p4ssw0rd
  expect_exit 0 operator manifest convert --manifest "$home/stack/vt.toml"
  expect_no_text "$work/out" p4ssw0rd
  expect_text "$work/out" '^command = \["/bin/sh", "-c", "pg_isready"\]$'
  # As in db/vt.toml: under emulation, initdb can take longer than the default.
  printf '\n[processes.db.deploy]\nstartup_timeout_seconds = 600\n' >>"$home/stack/vt.toml"
  printf '[[volumes]]\nname = "notes"\nsize = "1Gi"\n[[processes.proxy.mounts]]\nvolume = "notes"\npath = "/notes"\n' >>"$home/stack/vt.toml"
  mkdir -p "$home/notes/old"
  seq 50000 >"$home/notes/old/numbers"
  stack 0 volumes upload notes "$home/notes" --manifest "$home/stack/vt.toml"
  deploy_stack 0
  expect_within 120 prints '"greeting": "from .env".*"visits": 1' fetch "https://$host/visit"
  expect_exit 0 fetch --include "https://$host/"
  expect_text "$work/out" '^x-proxy: nginx'
  expect_equal "$(operator logs --app stack --process migrate | grep -c 'migrated; 0 visits')" 1 "the runs of the migration"
  # shellcheck disable=SC2016 # the instance's shell expands it
  stack 0 exec --process db -- sh -c 'echo "${POSTGRES_PASSWORD:+own} ${DATABASE_URL:-none}"'
  expect_text "$work/out" '^own none$'

  say "   a new release runs the migration again, and leaves the database running"
  db=$(db_instance)
  sed -i 's/from .env/second/' "$home/stack/.env"
  deploy_stack 0
  expect_exit 0 fetch "https://$host/visit"
  expect_text "$work/out" '"greeting": "second".*"visits": 2'
  expect_equal "$(db_instance)" "$db" "the instance of the database"
  stack 0 status

  say "   the data in the image's VOLUME survives a restart"
  stack 0 restart --process db --yes --wait --wait-timeout 10m
  [ "$(db_instance)" != "$db" ] || fail "the database was not restarted"
  expect_within 60 prints '"visits": 3' fetch "https://$host/visit"

  say "   a failed migration leaves the previous version serving; this deploy has no .env, as in CI"
  rm "$home/stack/.env"
  sed -i -e 's/GREETING: .*/GREETING: third/' -e 's/app.py migrate/app.py mistake/' "$home/stack/compose.yaml"
  deploy_stack 9
  expect_text "$work/all" 'process migrate did not start'
  expect_exit 0 fetch "https://$host/"
  expect_text "$work/out" '"greeting": "second"'
}

step_files() {
  rm -rf "$home/copied"
  stack 5 volumes upload notes "$home/notes"
  stack 0 cp proxy:/notes/old "$home/copied"
  expect_exit 0 diff -r "$home/notes/old" "$home/copied"

  say "   a rescue instance has the volume, and the process starts again afterwards"
  stack 0 cp --rescue "$home/notes/old/numbers" db:/var/lib/postgresql/data/rescued
  expect_within 300 prints inst_ db_instance
  stack 0 exec --process db -- tail -n 1 /var/lib/postgresql/data/rescued
  expect_text "$work/out" '^50000$'
}

run_steps stock "$@"
