#!/usr/bin/env bash
# The group grows and shrinks under writes (cluster.md §10, 2): one server, three, five; two of five are killed; one of them is lost for good and
# replaced by another; three votes again. Nothing that was acknowledged is missing or there twice, and all servers have the same. Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
source e2e/lib/servers.sh

# Writes one org after the other: each at one server after the other, always with the same key, until one says that it is written.
write_on() {
  local number server=1
  for ((number = 1; ; number++)); do
    until inside curl -sS --fail-with-body --max-time 15 -o /dev/null -X POST -H "authorization: Bearer $token" -H 'content-type: application/json' \
      -H "idempotency-key: written-$number" -d "{\"name\": \"written-$number\"}" "http://127.0.0.1:9${server}40/v1/orgs" 2>>"$home/writes.log"; do
      server=$((server % 6 + 1))
      sleep 0.1
    done
    echo "written-$number" >>"$home/written"
  done
}
written() { wc -l <"$home/written"; }
more_than() { [ "$(written)" -gt "$1" ]; }
# goes_on: somebody takes writes now.
goes_on() {
  local before began
  before=$(written) began=$(date +%s%N)
  until_true "writes go on" more_than $((before + 1))
  say "   written again after at most $((($(date +%s%N) - began) / 1000000)) ms, $(written) in all"
}

# votes N COUNT: the cluster shall have so many voters, and has.
votes() {
  local version
  version=$(api "$1" GET /v1/cluster/config | jq .resource_version)
  api "$1" PUT /v1/cluster/config "{\"document\": {\"raft\": {\"promote_after_up_seconds\": 0, \"remove_failed_after_seconds\": 60, \"desired_voters\": $2},
    \"limits\": {\"reads_per_minute\": 1000000, \"writes_per_minute\": 1000000}}}" -H "if-match: \"$version\"" >/dev/null
  until_true "$2 servers vote" voters "$1" "$2"
}
# replaced N OLD NEW: of five voters NEW is one, and OLD is not.
replaced() {
  api "$1" GET /v1/servers | jq -e --arg old "$2" --arg new "$3" \
    '[.items[] | select(.member == "voter") | .name] | length == 5 and index($new) != null and index($old) == null'
}

names() {
  local cursor='' page
  while [ "$cursor" != null ]; do
    page=$(api "$1" GET "/v1/orgs?limit=200${cursor:+&cursor=$cursor}")
    jq -r '.items[].name' <<<"$page"
    cursor=$(jq -r .next_cursor <<<"$page")
  done
}
# same_state N...: these servers have replayed the log to the same event, and compared.
same_state() {
  for n in "$@"; do api "$n" POST /v1/cluster/verify | jq -cS '{clean, differences, head_event_id, digests}' || return 1; done >"$home/states"
  [ "$(sort -u "$home/states" | wc -l)" = 1 ]
}

begin_step one_voter
found 1
write_on &
pids[100]=$!
begin_step three_voters
join 2 1
join 3 1
votes 1 3
begin_step five_voters
join 4 1
join 5 1
votes 1 5
goes_on

begin_step two_killed
end 1 KILL
end 5 KILL
goes_on
begin_step one_replaced
start 1
rm -rf "${home:?}/5"
join 6 1
until_true "server 6 votes instead of server 5" replaced 2 server-5 server-6
goes_on

begin_step three_voters_again
votes 2 3
goes_on
kill "${pids[100]}"
wait "${pids[100]}" 2>/dev/null || true
unset 'pids[100]'

begin_step compare_writes
until_true "all servers have the same" same_state 1 2 3 4 6
jq -e .clean "$home/states" >/dev/null || die "the servers are not what their log says: $(head -n 1 "$home/states")"
for n in 1 2 3 4 6; do
  # The last may have been written although nobody was told.
  names "$n" | grep ^written- | sort >"$home/names"
  sort "$home/written" | comm -23 - "$home/names" >"$home/lost-on-$n"
  expect_no_text "$home/lost-on-$n" .
  uniq -d "$home/names" >"$home/duplicates-on-$n"
  expect_no_text "$home/duplicates-on-$n" .
  [ $(($(wc -l <"$home/names") - $(written))) -le 1 ] || die "server $n has what nobody wrote"
done
end_step
echo "voters: passed, $(written) writes"
