#!/usr/bin/env bash
# ./dev bench footprint: a one-machine installation in production mode. It measures the time of client commands, beside kubectl if it is on
# the PATH, and of deploys of a cached image. Then it measures the memory, without the app's: after sign-ins and traffic, and a minute later.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/assert.sh
source e2e/lib/hosts.sh
source e2e/lib/nodes.sh
hosts_prefix=vt-bench-foot
hosts_count=1
nodes=(1)
edges=(1)
nodes_begin footprint
export VT_ORG=dev VT_PROJECT=bench VT_APP=shop VT_ENV=prod

all_steps() { printf '%s\n' start_up up deploy use memory; }

# median_millis COMMAND...: of $runs runs.
runs=21
median_millis() {
  local started
  for _ in $(seq "$runs"); do
    started=${EPOCHREALTIME/[.,]/}
    "$@" >/dev/null 2>"$work/err" || fail "$* failed: $(cat "$work/err")"
    echo $(((${EPOCHREALTIME/[.,]/} - started) / 1000))
  done | sort -n | sed -n "$((runs / 2 + 1))p"
}

step_start_up() {
  say "machine: $(nproc) cores, load $(cut -d' ' -f1-3 /proc/loadavg)"
  echo "vt --version: $(median_millis ./vt --version) ms"
  echo "vt --help: $(median_millis ./vt --help) ms"
  echo "vt deploy --help: $(median_millis ./vt deploy --help) ms"
  if command -v kubectl >/dev/null; then echo "kubectl version --client: $(median_millis kubectl version --client) ms"; fi
}

fetch() { on 1 curl -fsSg --max-time 600 --cacert "$home/server/ca.pem" "$@" >/dev/null; }
app() { fetch --no-globoff --resolve 'shop.home.arpa:443:[fd99::1]' "https://shop.home.arpa/?[1-$1]"; }
auth() { fetch -H "Origin: $api_urls" --json "$2" "$api_urls/v1/auth/$1"; }

deploy_next() {
  version=$((3 - version))
  operator deploy --manifest "$home/vt.toml" --image "$registry/dev/hello:$version" --yes --wait
}

step_up() {
  local version
  cluster_up
  operator projects create bench >/dev/null
  operator apps create shop >/dev/null
  operator envs create prod >/dev/null
  operator secrets confirm --none --yes >/dev/null
  { sed '/^\[\[routes/,$d; s/"hello"/"shop"/; /^project/d' samples/hello/vt.toml &&
    printf '[[routes]]\nkind = "http"\nhostname = "shop.home.arpa"\nprocess = "web"\nport = "http"\n'; } >"$home/vt.toml"
  for version in 1 2; do
    samples/hello/build.sh $version >/dev/null
    operator image push guest/build/samples/hello-$version "$registry/dev/hello:$version" >/dev/null 2>&1
  done
  for _ in 1 2 3 4; do expect_exit 0 deploy_next; done
}

step_deploy() {
  local runs=11 version=2
  echo "vt status: $(median_millis operator status) ms"
  echo "vt deploy --wait: $(median_millis deploy_next) ms"
}

step_use() {
  local account='email: "user@example.com"' password='password: "correct horse battery staple"'
  auth invitations/accept "$(operator users create user@example.com --json | jq "{token: .secret, $password}")"
  for _ in 1 2 3; do auth login "$(jq -n "{$account, $password}")"; done
  expect_within 60 app 1
  app 2000
  echo "Authorization: Bearer $(operator auth tokens create bench --format ids)" >"$home/header"
  # shellcheck disable=SC2046 # one argument per request
  fetch -H "@$home/header" $(for _ in $(seq 200); do printf "$api_urls/v1/%s " nodes problems cluster/events orgs; done)
}

# mebibytes FIELD PID...: Pss is the proportional set size, which counts a shared page once in the total.
mebibytes() { printf '/proc/%s/smaps_rollup\n' "${@:2}" | xargs cat | awk -v field="$1:" '$1 == field { sum += $2 } END { printf "%d", sum / 1024 }'; }

report() {
  local edge postmaster name line=$1: total=0 mapped=0 size pids
  edge=$(cat "$home/edge-1.pid")
  postmaster=$(find "$home/server" -name postmaster.pid -exec head -n 1 {} +)
  for name in server PostgreSQL agent edge proxy; do
    case $name in
      server) pids=$(cat "$home/server.pid") ;;
      PostgreSQL) pids="$postmaster $(pgrep -P "$postmaster")" ;;
      agent) pids=$(cat "$home/agent-1.pid") ;;
      edge) pids=$edge ;;
      proxy) pids=$(pgrep -P "$edge") ;;
    esac
    # shellcheck disable=SC2086 # a list of numbers
    size=$(mebibytes Pss $pids) mapped=$((mapped + $(mebibytes Pss_File $pids)))
    line+=" $name $size," total=$((total + size))
  done
  echo "$line total $total MiB, of which $mapped are mapped files that the kernel can drop"
}

step_memory() {
  report 'after use'
  for _ in $(seq 60); do app 1 && sleep 1; done
  report 'a minute later, at one request a second'
}

run_steps footprint "$@"
