#!/usr/bin/env bash
# What is left of a cluster goes on: first one server of three whose others are lost for good (cluster.md B3), then nothing but a backup
# (B2). An agent that saw more than either has goes on with its plans (B4). Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
source e2e/lib/servers.sh

cluster() { api "$1" GET /v1/cluster; }
compared() { api "$1" POST /v1/cluster/verify >"$home/comparison"; }
# While another leader is chosen nobody can write down that somebody asked.
verified() {
  until_true "server $1 compares" compared "$1"
  jq -e .clean "$home/comparison" >/dev/null || die "server $1 is not what its log says: $(cat "$home/comparison")"
}
# follows N: the agent has a plan of server N that is as new as its newest event but for a few.
follows() {
  api "$1" GET /v1/nodes | jq -e --argjson head "$(cluster "$1" | jq .head_event_id)" \
    '.items[0] | .connected and .health == "online" and .plan_cursor > $head - 1000000'
}

# recovered N: the agent has reported what it has, so server N allocates again.
recovered() { api "$1" GET /v1/cluster/recovery | jq -e '.restored_at and (.in_progress | not) and .nodes == [] and .orphans == 0'; }
# stored N: the backup store has the newest event of server N.
stored() { api "$1" GET /v1/cluster/continuous-backup | jq -e '.state == "current" and .last_event_id == .head_event_id'; }

begin_step up
found 1
join 2 1
join 3 1
until_true "three servers vote" voters 1 3
api 1 POST /v1/enrollment-tokens '{"kind": "node"}' | jq -r .secret >"$home/enrol"
enrol() { inside ./vt agent enroll --data-dir "$home/node" --server 127.0.0.1:9141 --ca-file "sha256:$1" --token-file "$home/enrol" --name n1; }
expect_refusal 7 "a different fingerprint" enrol "$(printf '%064d' 0)"
enrol "$(cluster 1 | jq -r .ca_fingerprint)" >/dev/null
mkdir "$home/bundle"
inside ./vt agent run --data-dir "$home/node" --run-dir "$home/run" --kernel-bundle "$home/bundle" --driver sim \
  --server 127.0.0.1:9141 --server 127.0.0.1:9241 --server 127.0.0.1:9341 >>"$home/node.log" 2>&1 &
until_true "the agent has a plan" follows 1
org 2 before-the-loss >/dev/null
until_true "server 3 has it" api 3 GET "/v1/orgs?name=before-the-loss"
id=$(cluster 3 | jq -r .id)

begin_step restore_from_survivor
end 1 KILL
end 2 KILL
cp "$home/1/master.key" "$home/master.key"
mv "$home/1" "$home/lost-1"
mv "$home/2" "$home/lost-2"
expect_refusal 22 no_leader org 3 nobody-takes-it
end 3 TERM
expect_refusal 2 "add --confirm $id" inside ./vt server restore --data-dir "$home/3" --from-survivor
inside ./vt server restore --data-dir "$home/3" --from-survivor --confirm "$id" >&2
start 3
org 3 after-the-loss >/dev/null
until_true "the agent has reported to the survivor" recovered 3
until_true "the agent follows the survivor" follows 3
api 3 GET /v1/orgs | jq -e '[.items[].name] | contains(["before-the-loss", "after-the-loss"])' >/dev/null || die "server 3 lacks what was written"
[ "$(cluster 3 | jq -r '"\(.id) \(.recovery_epoch)"')" = "$id 1" ] || die "not the same cluster in its next epoch"
verified 3

begin_step lost_server_returns
mv "$home/lost-2" "$home/2"
launch 2
join 1 3
until_true "two servers vote" voters 3 2
org 1 by-the-new-one >/dev/null
api 3 GET /v1/servers | jq -e '.items | length == 2' >/dev/null || die "who was given up is back"
end 2 TERM
verified 1

begin_step restore_from_file
inside ./vt server backup --data-dir "$home/3" --out "$home/backup.vt" >&2
for n in $(seq 5); do org 3 "lost-$n" >/dev/null; done
until_true "the agent has seen what will be lost" follows 3
end 1 KILL
end 3 KILL
rm -rf "$home/1" "$home/2" "$home/3"
inside ./vt server restore --data-dir "$home/1" --from "$home/backup.vt" --master-key-file "$home/master.key" >&2
start 1
until_true "the agent has reported to the restored server" recovered 1
until_true "the agent follows the restored server" follows 1
join 2 1
until_true "two servers vote" voters 1 2
[ "$(cluster 2 | jq -r '"\(.id) \(.recovery_epoch)"')" = "$id 2" ] || die "not the same cluster in its next epoch"
org 2 after-the-restore >/dev/null
api 1 GET /v1/orgs | jq -e '[.items[].name] | contains(["by-the-new-one", "after-the-restore"])' >/dev/null || die "server 1 lacks what was written"
verified 2

begin_step restore_from_store
mkdir "$home/store"
config=$(jq -n --arg store "main=dir:$home/store" '{document: {raft: {promote_after_up_seconds: 0}, backup: {stores: [$store], segment_every_seconds: 2}}}')
api 1 PUT /v1/cluster/config "$config" -H 'if-match: "1"' >/dev/null
until_true "the full backup is stored" stored 1
org 2 in-a-segment >/dev/null
until_true "server 1 has it" api 1 GET "/v1/orgs?name=in-a-segment"
until_true "the segment is stored" stored 1
end 1 KILL
end 2 KILL
rm -rf "$home/1" "$home/2"
inside ./vt server restore --data-dir "$home/1" --from-store "dir:$home/store" --master-key-file "$home/master.key" >&2
start 1
until_true "the agent has reported again" recovered 1
until_true "the agent follows the server from the store" follows 1
join 2 1
until_true "two servers vote" voters 1 2
api 2 GET /v1/orgs | jq -e '[.items[].name] | contains(["after-the-restore", "in-a-segment"])' >/dev/null || die "the store lacked what was written"
until_true "the restored cluster is backed up" stored 1
verified 2
end_step
echo "recovery: passed"
