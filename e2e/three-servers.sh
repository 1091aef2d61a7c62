#!/usr/bin/env bash
# Three server processes and nothing else, in a network namespace of their own: join, write at a follower, push an image, kill -9 the
# leader, write and pull, start it again, and all three have the same bytes; then what an operator does with vt: demote, promote, recover, leave, remove. Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
source e2e/lib/servers.sh

head_of() { api "$1" GET /v1/cluster | jq -e .head_event_id; }
# registry N METHOD PATH [CURL ARGUMENTS...]: the built-in registry of server N.
registry() {
  local n=$1 method=$2 path=$3
  shift 3
  inside curl -sS --fail-with-body --max-time 60 -X "$method" -H "authorization: Bearer $token" "$@" "http://127.0.0.1:9${n}40/v2/$path" 2>>"$home/curl.log"
}
digest_of() { echo "sha256:$(sha256sum "$home/$1" | cut -d' ' -f1)"; }
descriptor() { printf '{"mediaType": "application/vnd.oci.image.%s", "digest": "%s", "size": %s}' "$1" "$(digest_of "$2")" "$(stat -c %s "$home/$2")"; }
pulled() {
  registry "$1" GET acme/web/manifests/v1 | cmp - "$home/manifest" && registry "$1" GET "acme/web/blobs/$(digest_of layer)" | cmp - "$home/layer"
}
equal() {
  local first
  first=$(head_of 1) && [ "$(head_of 2) $(head_of 3)" = "$first $first" ]
}

begin_step up
found 1
join 2 1
join 3 1
until_true "three servers vote" voters 1 3

begin_step follower_write
org 3 via-follower >/dev/null

begin_step push
head -c 3000000 /dev/urandom >"$home/layer"
echo '{"os": "linux", "architecture": "amd64"}' >"$home/config"
for blob in layer config; do
  registry 1 POST "acme/web/blobs/uploads/?digest=$(digest_of $blob)" -H 'content-type: application/octet-stream' --data-binary @"$home/$blob" >/dev/null
done
printf '{"schemaVersion": 2, "config": %s, "layers": [%s]}' "$(descriptor config.v1+json config)" "$(descriptor layer.v1.tar layer)" >"$home/manifest"
registry 1 PUT acme/web/manifests/v1 -H 'content-type: application/vnd.oci.image.manifest.v1+json' --data-binary @"$home/manifest" >/dev/null

begin_step leader_killed
end 1 KILL
began=$(date +%s%N)
until_true "another server leads" org 2 after-the-kill
say "   written again after $((($(date +%s%N) - began) / 1000000)) ms"

for n in 2 3; do until_true "server $n has what was pushed to server 1" pulled "$n"; done

begin_step leader_returns
start 1
until_true "all three are at the same event" equal
until_true "three servers vote" voters 2 3
for n in 1 2 3; do
  api "$n" GET /v1/orgs | jq -e '[.items[].name] | contains(["via-follower", "after-the-kill"])' >/dev/null || die "server $n lacks what was written"
done
# field N NAME: a line of vt server status.
field() { as_operator "$1" server status | sed -n "s/^$2: //p"; }

begin_step demote_and_promote
as_operator 1 cluster demote server-3 >&2
until_true "two servers vote" voters 1 2
[ "$(field 3 voter_eligible)" = false ] || die "server 3 still may vote"
as_operator 2 cluster promote server-3 >&2
until_true "three servers vote again" voters 1 3

begin_step recover_operator
leader=0
for n in 1 2 3; do if [ "$(field "$n" leads)" = true ]; then leader=$n; fi; done
[ $leader != 0 ] || die "no server says that it leads"
code=$(cat "$(./vt server recover-operator --data-dir "$home/$leader")")
recovery="{\"code\": \"$code\", \"email\": \"owner@example.com\", \"password\": \"a new and long password\"}"
token=$(api "$leader" POST /v1/bootstrap "$recovery" | jq -er .secret)
expect_refusal 22 already_bootstrapped api "$leader" POST /v1/bootstrap "$recovery"
as_operator "$leader" orgs list >&2

begin_step leader_leaves
as_operator "$leader" server leave --yes >&2
await 60 test ! -d "/proc/${pids[$leader]}" || die "server $leader left and did not stop"
wait "${pids[$leader]}" || die "server $leader ended with $? after it left"
unset "pids[$leader]"
rest=()
for n in 1 2 3; do if [ "$n" != $leader ]; then rest+=("$n"); fi; done
until_true "the other two vote" voters "${rest[0]}" 2
until_true "they write" org "${rest[1]}" after-leave
# shellcheck disable=SC2046
expect_refusal 5 "must join again" inside ./vt server run --data-dir "$home/$leader" --mode raft $(addresses "$leader")

begin_step remove
out=${rest[0]} last=${rest[1]}
name=$(field "$out" name)
as_operator "$last" cluster remove "$name" --yes >&2
until_true "one server votes" voters "$last" 1
expect_refusal 6 stale_server as_operator "$out" server status
expect_refusal 5 quorum_unsafe as_operator "$last" cluster remove "$(field "$last" name)" --yes
until_true "the last one writes" org "$last" after-remove

begin_step rejoin
end "$out" TERM
rm -rf "${home:?}/$out"
join "$out" "$last"
until_true "two servers vote" voters "$last" 2

begin_step restore_from_survivor
cluster=$(api "$last" GET /v1/cluster | jq -r .id)
end "$out" KILL
is_stale() { [ "$(inside curl -sS --max-time 30 -H "authorization: Bearer $token" "http://127.0.0.1:9${last}40/v1/orgs" | jq -r .code)" = stale_server ]; }
until_true "a server without a majority answers nobody" is_stale
end "$last" TERM
inside ./vt server restore --data-dir "$home/$last" --from-survivor --confirm "$cluster" >&2
start "$last"
until_true "the survivor writes" org "$last" after-the-loss
end_step
echo "three servers: passed"
