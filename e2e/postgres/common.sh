# What the journeys and the benchmark of managed PostgreSQL share. Sourced after e2e/lib/nodes.sh.
# shellcheck shell=bash disable=SC2154,SC2034 # the journey sets and uses the variables

export VT_ORG=dev VT_PROJECT=stock VT_ENV=prod
waiting=(--wait --wait-timeout 6m)
small=(--memory 256Mi --disk 1Gi)

sql() { operator postgres connect "$1" -- -qAt -v ON_ERROR_STOP=1 -c "$2" </dev/null; }
# has DATABASE CONDITION: tests its JSON with jq.
has() { operator postgres describe "$1" --json | jq -e ".item | $2" >/dev/null; }
# api_has DATABASE CONDITION: the same without starting the client, for polling.
api_has() {
  local org
  org=$(api /v1/orgs | jq -er '.items[] | select(.name == env.VT_ORG).id') &&
    prints '^true$' jq --arg name "$1" "any(.items[] | select(.name == \$name); $2)" <<<"$(api "/v1/orgs/$org/databases")"
}
# request_switchover API_PATH: without the client's start-up time.
request_switchover() {
  on "$client_host" curl -sSfg --max-time 30 --cacert "$home/ca.pem" -H "@$home/api-header" -H 'content-type: application/json' \
    -H "idempotency-key: switchover-$RANDOM-$EPOCHSECONDS" -d '{}' "${api_urls%%,*}$1/switchover" >/dev/null
}
# restorable_after DATABASE UNIX_TIME
restorable_after() { has "$1" "(.backup.restorable_until[:19] + \"Z\" | fromdate) > $2"; }
problem() { grep -q "$1" <<<"$(operator doctor --problems --json)"; }
remove() { operator postgres delete "$1" --yes "${waiting[@]}" >/dev/null 2>&1; }

build_images() { samples/images/build.sh "$@" >"$home/images.log" 2>&1 || fail "the images could not be built"; }

# Also creates the project, and makes PostgreSQL 17 the default.
push_images() {
  local name
  for name in "$@"; do
    skopeo copy --quiet "oci:guest/build/samples/images:$name" "oci:$home/$name:1"
    operator image push "$home/$name" "$registry/dev/$name:1" >>"$home/images.log" 2>&1
  done
  operator config set "postgres.image=$registry/dev/postgres17:1" --yes >/dev/null
  operator projects create stock >/dev/null
}
