# Starts e2e/failover/watch.py and asks questions about its timeline.
# shellcheck shell=bash disable=SC2154,SC2016 # the journey sets the variables; the filters are jq's

timeline=$home/timeline.jsonl

start_watcher() {
  local env n
  env=$(operator envs list --json | jq -r '.items[0] | "/v1/orgs/\(.org_id)/envs/\(.id)/instances"')
  for n in "${nodes[@]}"; do echo "{\"node-$n\": \"vt-vms-vtw$tag$n\"}"; done |
    jq -s --arg home "$home" --arg env "$env" --arg servers "${servers[*]}" --arg edges "${edges[*]}" '{
      servers: $servers | split(" ") | map("[fd99::\(.)]:8440"), edges: $edges | split(" ") | map("[fd99::\(.)]:8080"),
      ca_file: "\($home)/ca.pem", token_file: "\($home)/api-token", instances_path: $env, cgroups: add}' >"$home/watch.json"
  : >"$timeline"
  (as_node "$client_host" /usr/bin/python3 e2e/failover/watch.py "$home/watch.json") >>"$timeline" 2>>"$home/watcher.log" &
  echo $! >"$home/watcher.pid"
  disown
  expect_within 30 grep -q '"kind": "process".*"present"' "$timeline"
}

# mark: later questions are about the time since this call.
mark() { date +%s.%N >"$home/mark"; }

# since_mark FILTER: applies a filter to the array of entries since the mark, with their times relative to it.
since_mark() { jq -sr --argjson mark "$(cat "$home/mark")" "map(.time -= \$mark | select(.time > 0)) | $1" "$timeline"; }

# The ids of the instances that existed at the mark, as a list of jq strings.
instances_before_mark() {
  jq -sr --argjson mark "$(cat "$home/mark")" 'map(select(.kind == "instance" and .time <= $mark).name | tojson) | unique | join(",")' "$timeline"
}

happened() { [ "$(since_mark "any($1)")" = true ]; }
never_happened() { [ "$(since_mark "any($1)")" = false ]; }

# expect_event WHAT TARGET_SECONDS CONDITION: waits for an entry and prints its time. A run on a busy machine sets $slack, which multiplies the target.
expect_event() {
  local seconds
  await 300 happened "$3" || fail "this did not happen: $1"
  seconds=$(since_mark "map(select($3))[0].time * 10 | round / 10")
  say "   $1 after $seconds s"
  jq -ne "$seconds <= $2 * $slack" >/dev/null || fail "the target is $2 s"
}

print_failed_requests() {
  say "   $(since_mark 'map(select(.kind == "request")) |
    "\(length) requests failed" + if any then ", the last after \(last.time | round) s: \(last.name) \(last.state)" else "" end')"
}

# expect_failed_requests_within SECONDS: no request failed later than this after the mark.
expect_failed_requests_within() {
  print_failed_requests
  never_happened ".kind == \"request\" and .time > $1 * $slack" || fail "requests failed later than $1 s"
}

expect_no_violation() {
  kill -0 "$(cat "$home/watcher.pid")" || fail "the watcher has ended"
  expect_clean_timeline
}

expect_clean_timeline() {
  expect_text "$timeline" '"kind": "process"'
  expect_no_text "$timeline" '"kind": "violation"'
}

print_timeline() {
  since_mark '.[] | select(.kind != "request") | "     \(.time * 10 | round / 10)\t\(.kind) \(.name) \(.state) \(.node)"' >&2
}
