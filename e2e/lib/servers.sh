# Servers in Raft mode in a network namespace of their own, sourced by scripts that have sourced scripts/common.sh. Server N listens on
# 127.0.0.1:9N40 (API), 9N41 (gRPC) and 9N42 (Raft); its data is $home/N.

source e2e/lib/assert.sh
source e2e/lib/steps.sh

home=${VT_E2E_HOME:-$(mktemp -d /var/tmp/vt-servers-XXXXXX)}
chmod 711 "$home"
namespace=vt-e2e-raft-$$
pids=()
token=

finish() {
  status=$?
  if [ $status -ne 0 ]; then
    for log in "$home"/*.log; do say "-- $log"; tail -n 20 "$log" >&2; done
  fi
  for pid in "${pids[@]}"; do kill "$pid" 2>/dev/null || true; done
  for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
  ip netns pids "$namespace" 2>/dev/null | while read -r pid; do kill "$pid" 2>/dev/null || true; done
  for _ in $(seq 100); do [ -z "$(ip netns pids "$namespace" 2>/dev/null)" ] && break; sleep 0.1; done
  ip netns del "$namespace"
  rm -rf "$work"
  [ "${VT_E2E_KEEP:-no}" = no ] && rm -rf "$home"
  exit $status
}
ip netns add "$namespace"
trap finish EXIT
inside() { ip netns exec "$namespace" "$@"; }
inside ip link set lo up

# addresses N: what server N listens on.
addresses() { echo --dev --listen "127.0.0.1:9${1}40" --grpc-listen "127.0.0.1:9${1}41" --raft-listen "127.0.0.1:9${1}42"; }

# launch N: runs server N. Not by a function in the background: the pid would be that of a shell around it.
launch() {
  # shellcheck disable=SC2046
  ip netns exec "$namespace" ./vt server run --data-dir "$home/$1" --mode raft $(addresses "$1") >>"$home/$1.log" 2>&1 &
  pids[$1]=$!
}
# start N: runs server N until it serves.
start() {
  launch "$1"
  until_true "server $1 serves" api "$1" GET /healthz
}

# end N SIGNAL: ends server N, with its database if the signal is KILL, and waits for it.
end() {
  if [ "$2" = KILL ]; then kill -9 "$(head -n 1 "$home/$1/postgres/data/postmaster.pid")"; fi
  kill "-$2" "${pids[$1]}"
  wait "${pids[$1]}" || true
  unset "pids[$1]"
}

# api N METHOD PATH [BODY [CURL ARGUMENTS...]]: the answer's body; fails unless it is 2xx.
api() {
  local n=$1 method=$2 path=$3 body=()
  [ $# -gt 3 ] && body=(-H 'content-type: application/json' -H "idempotency-key: key-$RANDOM$RANDOM" -d "$4")
  shift $(($# < 4 ? $# : 4))
  inside curl -sS --fail-with-body --max-time 30 -X "$method" -H "authorization: Bearer $token" "${body[@]}" "$@" \
    "http://127.0.0.1:9${n}40$path" 2>>"$home/curl.log"
}

# until_true WHAT COMMAND...: tries for five minutes, or as many seconds as VT_E2E_PATIENCE says.
until_true() {
  await "${VT_E2E_PATIENCE:-300}" "${@:2}" >/dev/null 2>&1 || die "waited in vain until $1"
}
voters() { [ "$(api "$1" GET /v1/servers | jq '[.items[] | select(.member == "voter")] | length')" = "$2" ]; }
org() { api "$1" POST /v1/orgs "{\"name\": \"$2\"}"; }

# found N: server N makes a cluster, in which whoever has caught up votes at once.
found() {
  mkdir -p "$home/$1"
  start "$1"
  token=$(api "$1" POST /v1/bootstrap \
    "{\"code\": \"$(cat "$home/$1/bootstrap-code")\", \"email\": \"owner@example.com\", \"org_name\": \"acme\"}" | jq -r .secret)
  api "$1" PUT /v1/cluster/config '{"document": {"raft": {"promote_after_up_seconds": 0}}}' -H 'if-match: "0"' >/dev/null
}

# join N FIRST: server N joins through server FIRST, and runs.
join() {
  api "$2" POST /v1/enrollment-tokens '{"kind": "server"}' | jq -r .secret >"$home/$1.token"
  # shellcheck disable=SC2046
  inside ./vt server join --data-dir "$home/$1" --server "127.0.0.1:9${2}41" --token-file "$home/$1.token" --ca "$home/$2/ca.pem" \
    --master-key "$home/$2/master.key" --name "server-$1" $(addresses "$1") >>"$home/$1.log" 2>&1
  launch "$1"
}

# as_operator N ARGUMENTS...: vt against server N.
as_operator() {
  local n=$1
  shift
  inside env VT_SERVER="http://127.0.0.1:9${n}40" VT_TOKEN="$token" XDG_CONFIG_HOME="$home/client" XDG_DATA_HOME="$home/client" XDG_STATE_HOME="$home/client" ./vt "$@"
}
