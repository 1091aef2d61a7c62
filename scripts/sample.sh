#!/usr/bin/env bash
# Deploys the sample app (samples/hello) once; afterwards only checks that it answers, and prints how to reach it.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh

samples/hello/build.sh 1 >&2
target=(--org dev --project sample --app hello --env prod)
prints '"name": "sample"' vt_dev projects list --org dev --json || vt_dev projects create sample --org dev >&2
if ! prints '"name": "hello"' vt_dev apps list --org dev --json; then
  vt_dev apps create hello --org dev --project sample >&2
fi
if ! prints '"name": "prod"' vt_dev envs list --org dev --app hello --json; then
  vt_dev envs create prod --org dev --app hello >&2
fi
if ! prints . vt_dev secrets versions "${target[@]}" --format ids; then
  vt_dev secrets confirm --none "${target[@]}" >&2
fi
if ! prints . vt_dev deploys list "${target[@]}" --format ids; then
  vt_dev image push guest/build/samples/hello-1 127.0.0.1:$http_port/dev/hello:1 >&2
  (cd samples/hello && VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client \
    ../../vt deploy "${target[@]}" --image "127.0.0.1:$http_port/dev/hello:1" --yes --wait --wait-timeout 5m >&2)
fi
answers() { curl -sf -g --max-time 3 'http://[::1]:8080/' -o "$state_dir/answer"; }
await 120 answers || die "the sample app does not answer on http://[::1]:8080/; see: ./dev status"

# The HTTP route is not in the manifest: its ports depend on what else listens on this machine.
free_port() {
  local port
  for port in "$@"; do
    prints . ss -Hltn "sport = :$port" || { echo "$port"; return; }
  done
  die "ports $* are all in use"
}
https_name=hello.localhost
https_url() { vt_dev endpoints list "${target[@]}" --json | sed -n "s|.*\"url\": \"\(https://${https_name}[:0-9]*\)\".*|\1|p" | tail -1; }
url=$(https_url)
if [ -n "$url" ] && prints '"reason_code": "bind_failed"' vt_dev endpoints describe "$https_name" "${target[@]}" --json; then
  vt_dev routes delete "$https_name" "${target[@]}" --yes >&2
  url=
fi
if [ -z "$url" ]; then
  https_port=$(free_port 443 {9443..9453})
  plain_port=$(free_port 80 {9080..9090})
  settings=("edge.http_port=$plain_port")
  # vt launch writes routes for port 443.
  if [ "$https_port" = 443 ] && prints '"app_domain": ""' vt_dev config get --json; then settings+=(edge.app_domain=localhost); fi
  vt_dev config set "${settings[@]}" --yes >&2
  vt_dev routes create "${target[@]}" --kind http --hostname "$https_name" --port "$https_port" --process web --target-port http >&2
  url=$(https_url)
fi
vt_dev certs ca > "$state_dir/ca.pem"
answers_https() { curl -sf --max-time 3 --noproxy '*' --cacert "$state_dir/ca.pem" "$url/" -o /dev/null; }
await 120 answers_https || die "the sample app does not answer on $url/; see: ./vt routes endpoints list ${target[*]}"

sign_in_link=$(vt_dev dashboard --no-open 2>/dev/null) || sign_in_link="run ./vt dashboard"

place="a microVM"
[ "$driver" != container ] || place="a container, which shares this machine's kernel,"
cat <<EOF

The sample app runs in $place and answers through the edge:
$(sed 's/^/    /' "$state_dir/answer")

  URL      $url/   (curl --cacert $state_dir/ca.pem $url/)
  TCP      http://[::1]:8080/            (raw TCP; curl -g 'http://[::1]:8080/')
  TLS      hello.localhost.localdomain:8443  (openssl s_client -connect '[::1]:8443' -servername hello.localhost.localdomain)
  API      http://127.0.0.1:$http_port
  Console  http://127.0.0.1:$http_port/
  Sign in  $sign_in_link
           (valid once, for 10 minutes; ./vt dashboard prints a new link)

For the commands below, in this shell:
    export VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client VT_ORG=dev VT_PROJECT=sample VT_APP=hello VT_ENV=prod
Next:
    ./vt status
    ./vt logs
    ./vt scale web=2 --wait
EOF
