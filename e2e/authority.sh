#!/usr/bin/env bash
# Another certificate authority under two servers, an agent and an edge that run (security.md SC-7): nobody restarts, and nobody is cut off.
# Needs root and a built program (./dev build).
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
source e2e/lib/servers.sh

authority() { api "$1" GET /v1/cluster/authority | jq -er "$2"; }
step_is() { [ "$(authority "$1" .step)" = "$2" ]; }
# advanced STEP: takes the next step as soon as nobody is awaited any more.
advanced() { as_operator 1 cluster authority advance && step_is 1 "$1"; }
# signed N FILE: the gRPC port of server N shows a certificate that the authority in the file has signed.
signed() {
  inside openssl s_client -connect "127.0.0.1:9${1}41" -verify_return_error -CAfile "$2" </dev/null
}
trusts_one() { [ "$(grep -c BEGIN "$(find "$home/$1" -name ca.pem)")" = 1 ]; }
member() { api 1 GET "/v1/$1s" | jq -e "[.items[] | select(.connected and .state == \"active\")] | length == 1"; }

begin_step up
found 1
join 2 1
until_true "two servers vote" voters 1 2
mkdir "$home/bundle"
for kind in node edge; do
  api 1 POST /v1/enrollment-tokens "{\"kind\": \"$kind\"}" | jq -r .secret >"$home/$kind.token"
  role=$([ $kind = node ] && echo agent || echo edge)
  inside ./vt "$role" enroll --data-dir "$home/$kind" --server 127.0.0.1:9141 --ca-file "$home/1/ca.pem" \
    --token-file "$home/$kind.token" --name "$kind" >/dev/null
done
inside ./vt agent run --data-dir "$home/node" --run-dir "$home/run" --kernel-bundle "$home/bundle" --driver sim \
  --server 127.0.0.1:9141 --server 127.0.0.1:9241 >>"$home/node.log" 2>&1 &
inside ./vt edge run --data-dir "$home/edge" --server 127.0.0.1:9241 --server 127.0.0.1:9141 >>"$home/edge.log" 2>&1 &
until_true "the agent is connected" member node
until_true "the edge has come" api 1 GET "/v1/edges?name=edge"
cp "$home/1/ca.pem" "$home/old.pem"

begin_step rotate
as_operator 1 cluster authority rotate >&2
until_true "everybody trusts it" advanced issuing
as_operator 1 cluster authority show --pem >"$home/both.pem"
until_true "server 1 shows its certificate" signed 1 "$home/both.pem"
until_true "everybody has a certificate of it" advanced settled
as_operator 2 cluster authority show >&2
as_operator 1 cluster authority show --pem >"$home/new.pem"
for n in 1 2; do
  expect_exit 0 signed "$n" "$home/new.pem"
  expect_refusal 1 'certificate verify failed' signed "$n" "$home/old.pem"
done
for kind in node edge; do
  until_true "the $kind has dropped the old one" trusts_one "$kind"
  openssl verify -CAfile "$home/new.pem" "$(find "$home/$kind" -name certificate.pem)" >&2
done

begin_step restart
end 2 TERM
start 2
org 2 after-the-change >/dev/null
until_true "two servers vote" voters 1 2
until_true "the agent is connected" member node
end_step
echo "authority: passed"
