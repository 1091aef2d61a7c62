#!/usr/bin/env bash
# Prometheus scrapes a server, a node and an edge with the shipped configuration and rules, and an OTLP receiver gets their metrics and the
# trace of a deploy. Production mode, real VMs, and three hosts: the server, the node with the edge, and the monitoring.
# Mailpit receives vt's own alerts. Needs root, mailpit on the PATH and a built program (./dev build).
# e2e/monitoring.sh [STEP...]: all steps in order, or the named ones on what VT_E2E_KEEP=yes kept in VT_E2E_HOME and VT_E2E_RUN.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab network
nodes=(2)
edges=(2)
client_host=3
agent_metrics='[fd99::2]:8450'
edge_metrics='[fd99::2]:9090'

export VT_ORG=dev VT_PROJECT=monitoring VT_APP=hello VT_ENV=prod
# The server inherits these when the lab starts, so this journey must be the first of its lab.
export OTEL_EXPORTER_OTLP_ENDPOINT='http://[fd99::3]:4318' OTEL_METRIC_EXPORT_INTERVAL=15000
config=$home/prometheus
image=$registry/dev/hello:1
received=$home/otlp.jsonl

all_steps() { printf '%s\n' rules up app workloads scrape dashboards otlp alerts mail disconnect; }

get() { on "$client_host" curl -sS --fail-with-body -g --max-time 60 "$@"; }
query() { get 'http://[::1]:9090/api/v1/query' --data-urlencode "query=$1"; }
# holds EXPRESSION: the expression has a result.
holds() { query "$1" | jq -e '.data.result | length > 0' >/dev/null; }
firing() { holds "ALERTS{alertname=\"$1\",alertstate=\"firing\"}"; }
# receiver_has FILTER: the jq filter is true of the list of all received metrics and spans.
receiver_has() { jq -se "$1" "$received" >/dev/null; }

step_rules() {
  promtool check rules monitoring/prometheus/alerts.yml >&2
  promtool test rules e2e/monitoring/alerts-test.yml >&2
}

step_up() {
  samples/hello/build.sh 1 >&2
  ip netns exec "$(host 3)" python3 e2e/monitoring/otlp_receiver.py fd99::3 4318 >"$received" 2>"$home/receiver.log" &
  echo $! >"$home/receiver.pid"
  disown
  join_machines
  start_prometheus
}

# As docs/operations/monitoring.md describes it, with shorter intervals.
start_prometheus() {
  cp -r monitoring/prometheus "$config"
  operator auth tokens create prometheus --scope cluster:read --expires 90d --format ids >"$config/vt-token"
  operator cluster authority show --pem >"$config/vt-ca.pem"
  sed -i -e "s/server-1[^\"]*/$registry/; s/node-1[^\"]*/$agent_metrics/; s/edge-1[^\"]*/$edge_metrics/; s/30s/10s/" "$config/prometheus.yml"
  promtool check config "$config/prometheus.yml" >&2
  start_background prometheus 3 prometheus --config.file "$config/prometheus.yml" --storage.tsdb.path "$config/data" --web.listen-address '[::1]:9090'
}

step_app() {
  operator projects create monitoring >/dev/null
  operator apps create hello >/dev/null
  operator envs create prod >/dev/null
  operator image push guest/build/samples/hello-1 "$image" >/dev/null
}

step_workloads() {
  operator secrets confirm --none --yes >/dev/null
  expect_exit 0 operator deploy --manifest e2e/monitoring/vt.toml --image "$image" --yes --wait --wait-timeout 10m
  expect_exit 0 operator vms create machine --image "$image" --memory 128Mi --disk 512Mi --start
  expect_within 120 get -o /dev/null --cacert "$config/vt-ca.pem" --resolve 'hello.home.arpa:443:[fd99::2]' https://hello.home.arpa/
}

step_scrape() {
  local expression
  for expression in 'count(up == 1) == 3' 'vt_server_leader == 1' 'vt_instances{state="ready"} == 1' 'vt_vms{state="running"} == 1' \
    'vt_deploy_seconds_count{result="succeeded"} == 1' 'vt_tasks{state="succeeded"} == 1' 'vt_edges{state="connected"} == 1' \
    'vt_certificates{state="valid"} == 1' 'vt_certificate_expiry_timestamp_seconds{kind="managed"} > time() + 20 * 86400' \
    'count(vt_machine_certificate_expiry_timestamp_seconds > time()) == 3' 'vt_agent_workloads{kind="instance",state="ready"} == 1' \
    'vt_agent_guest_memory_bytes{kind="vm",what="used"} > 0' 'vt_edge_http_requests_total{code="2xx"} > 0'; do
    expect_within 180 holds "$expression"
  done
  get "http://$agent_metrics/metrics" | promtool check metrics
  get "http://$edge_metrics/metrics" | promtool check metrics
  get --cacert "$config/vt-ca.pem" -H 'Accept: text/plain' -H @<(echo "Authorization: Bearer $(cat "$config/vt-token")") \
    "https://$registry/metrics" >"$work/server.txt"
  expect_text "$work/server.txt" '^vt_vms'
  # Two of Micrometer's own names break promtool's naming rules.
  grep -Ev '^(# [A-Z]+ )?(system_cpu_count|process_cpu_time_ns_total)' "$work/server.txt" | promtool check metrics
}

step_dashboards() {
  local expression all=0 with_data=0
  while read -r expression; do
    expect_exit 0 query "$expression"
    all=$((all + 1))
    with_data=$((with_data + $(jq '[.data.result | length, 1] | min' "$work/out")))
  done < <(jq -r '.panels[].targets[].expr | gsub("\\$__rate_interval"; "1m") | gsub("\\$instance"; ".*")' monitoring/grafana/*.json)
  say "   Prometheus evaluated $all queries, $with_data of them with a result"
  [ $((with_data * 2)) -gt $all ] || fail "most panels are empty"
}

step_otlp() {
  local pair deploy trace
  for pair in vt-server:vt_deploy_seconds vt-server:vt_vms vt-agent:vt_agent_workloads vt-edge:vt_edge_http_requests_total; do
    expect_within 120 receiver_has "any(.service == \"${pair%:*}\" and .metric == \"${pair#*:}\" and .points > 0)"
  done
  deploy=$(operator deploys list --format ids | sort | tail -1)
  trace=$(printf %s "$deploy" | sha256sum | cut -c1-32)
  expect_within 60 receiver_has "any(.span == \"deploy\" and .trace == \"$trace\" and .attributes[\"vt.deploy.id\"] == \"$deploy\")"
  jq -sr 'map(select(.span)) | sort_by(.start_ms) | .[0].start_ms as $zero | .[] | "   \(.span): \(.start_ms - $zero) to \(.end_ms - $zero) ms"' "$received" >&2
  receiver_has 'map(.span) | contains(["request", "release command", "queued", "start instance", "boot vmm", "boot ready"])' ||
    fail "the trace lacks a span"
  # shellcheck disable=SC2016 # jq's variables
  receiver_has 'map(select(.span)) | map(.id) as $ids | (map(.trace) | unique | length) == 1 and all(.failed | not)
    and (map(select(.parent as $parent | $ids | index($parent) | not) | .span) == ["deploy"])' || fail "the spans are not one tree"
}

# The roles outlive the receiver, so each one restarts without the exporter.
without_otlp() { (unset OTEL_EXPORTER_OTLP_ENDPOINT OTEL_METRIC_EXPORT_INTERVAL && "$@"); }

step_alerts() {
  local alert
  holds 'absent(ALERTS{alertstate="firing"})' || fail "alerts fire on a healthy cluster: $(query ALERTS)"
  stop_role TERM server
  for alert in VtControlPlaneDown VtServerDown VtAgentDisconnected VtEdgeDisconnected; do
    expect_within 300 firing $alert
    say "   $alert fires"
  done
  without_otlp start_server
  expect_within 300 holds 'absent(ALERTS{alertstate="firing"}) and on () count(up == 1) == 3'
  say "   all alerts have cleared"
}

mailbox() { get "http://[::1]:8025/api/v1/$1"; }
# mails PATTERN: prints the ids of the messages whose subject matches, and fails if there are none.
mails() { mailbox messages | jq -er --arg pattern "$1" '.messages[] | select(.Subject | test($pattern)) | .ID'; }

step_mail() {
  local opened='ERROR: .*node' resolved='RESOLVED: .*node' subject
  start_background mailpit 3 mailpit --disable-version-check --smtp-disable-rdns --smtp '[fd99::3]:1025' --listen '[::1]:8025' \
    --database "$home/mailpit.db"
  expect_within 30 mailbox messages
  expect_exit 0 operator alerts channels create mail --cluster --type email --to ops@example.com --from vt@example.com \
    --smtp-host fd99::3 --smtp-port 1025 --smtp-security none
  expect_exit 0 operator alerts channels test mail --cluster
  stop_role KILL agent-2
  expect_within 180 mails "$opened"
  without_otlp start_agent 2
  expect_within 240 mails "$resolved"
  for subject in "$opened" "$resolved"; do
    expect_equal "$(mails "$subject" | wc -l)" 1 "the number of messages with '$subject'"
    mailbox "message/$(mails "$subject")" | jq -r '"\(.From.Address) to \(.To[].Address): \(.Subject)\n\(.Text)"' | tee "$work/mail" >&2
    expect_text "$work/mail" '^vt@example.com to ops@example.com: '
  done
}

step_disconnect() {
  expect_exit 0 operator alerts channels delete mail --cluster --yes
  stop_role TERM edge-2
  without_otlp start_edge 2
}

run_steps monitoring "$@"
