#!/usr/bin/env bash
# The public gRPC API as somebody else's program uses it: samples/grpc/vt_grpc.py against a leader and a server that follows it, in a
# network namespace of their own. An agent joins with a token made over gRPC. Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
need_packages grpc
source e2e/lib/servers.sh

await_grpc() {
  until_true "server $1 is ready" api "$1" GET /readyz
  until_true "server $1 serves gRPC" inside bash -c "exec 3<>/dev/tcp/127.0.0.1/9${1}41"
}

# rpc N METHOD [REQUEST [OPTION...]]: what server N answers.
rpc() {
  local server=$1 method=$2 request=${3:-'{}'}
  shift $(($# < 3 ? $# : 3))
  inside env VT_TOKEN_FILE="${token_file:-$home/token}" samples/grpc/vt_grpc.py --ca "$home/1/ca.pem" --descriptors "$home/vt.binpb" "$@" \
    "127.0.0.1:9${server}41" "$method" "$request"
}
# refused CODE N METHOD [REQUEST]: that it is refused with this code.
refused() { expect_refusal 1 "^[A-Z_]+: $1:" rpc "${@:2}"; }

begin_step up
protoc -I api/proto --include_imports --descriptor_set_out="$home/vt.binpb" api/proto/vt/cluster/v1/*.proto
start 1
await_grpc 1
api 1 POST /v1/bootstrap "{\"code\":\"$(cat "$home/1/bootstrap-code")\",\"email\":\"root@example.com\",\"org_name\":\"acme\"}" |
  jq -er .secret >"$home/token"

begin_step server_joins
rpc 1 ClusterService/CreateToken '{"kind":"server"}' | jq -r .secret >"$home/join"
# shellcheck disable=SC2046
inside ./vt server join --data-dir "$home/2" --server 127.0.0.1:9141 --token-file "$home/join" --ca "$home/1/ca.pem" \
  --master-key "$home/1/master.key" --name server-2 $(addresses 2) >>"$home/2.log" 2>&1
start 2
await_grpc 2
rpc 2 ServerService/List | jq -e '.items | length == 2' >/dev/null

begin_step agent_joins_through_follower
rpc 2 ClusterService/CreateToken '{"kind":"node","labels":{"rack":"r1"}}' | jq -r .secret >"$home/enrol"
inside ./vt agent enroll --data-dir "$home/node" --server 127.0.0.1:9141 --ca-file "$home/1/ca.pem" \
  --token-file "$home/enrol" --name n1 >/dev/null
mkdir "$home/bundle"
inside ./vt agent run --data-dir "$home/node" --run-dir "$home/run" --kernel-bundle "$home/bundle" --driver sim \
  --server 127.0.0.1:9141 --server 127.0.0.1:9241 >>"$home/node.log" 2>&1 &
active() { rpc 1 NodeService/List '{"status":["active"]}' | jq -e '.items[0] | .connected and .labels.rack == "r1"'; }
until_true "the node is active" active
node=$(rpc 1 NodeService/List | jq -r '.items[0].id')

begin_step watch_at_follower
rpc 2 ClusterService/Watch '{"type":"node.state_changed"}' --messages 2 >"$home/watched" &
watcher=$!
until_true "the watcher is there" grep -q '"head"' "$home/watched"
rpc 1 NodeService/Drain "{\"node_id\":\"$node\",\"reason\":\"new disks\"}" | jq -e '.resource.state == "draining"' >/dev/null
wait $watcher
jq -se --arg node "$node" '.[-1].event | .aggregate_id == $node and (.payload_json | @base64d | fromjson | .state == "draining")' \
  "$home/watched" >/dev/null

begin_step refusals
refused not_found 1 NodeService/Get '{"node_id":"node_00000000000000000000000000"}'
refused not_found 2 NodeService/Drain '{"node_id":"node_00000000000000000000000000"}'
refused if_match_required 1 ConfigService/Set '{"document_json":"e30="}'
refused malformed_body 1 ConfigService/Validate '{"document_json":"ew=="}'
echo vt_pat_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA >"$home/other"
token_file=$home/other expect_refusal 1 'UNAUTHENTICATED: unauthorized' rpc 1 NodeService/List
end_step
say "grpc: ok"
