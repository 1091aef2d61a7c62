#!/usr/bin/env bash
# HTTP routes with real programs, in production mode: Pebble validates a wildcard by DNS-01 through Unbound and the edges; Socket.IO, gRPC
# and curl use samples/chat. Five hosts: the server, two nodes with edges and the container driver, the client, and outside services.
# Needs root, mirrors of Debian and npm, and a built program (./dev build).
# e2e/routes.sh [STEP...]: all steps in order, or the named ones.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab apps
nodes=(2 3)
edges=(2 3)
client_host=4

export VT_ORG=dev VT_PROJECT=routes VT_ENV=prod
domain=apps.example.test
chat=chat.$domain
image=$registry/dev/chat:1
roots=$home/services/pebble-root.pem
zone=$home/services/root.zone

all_steps() { printf '%s\n' up wildcard socket_io grpc compression shared_hostname renewal upload; }

fetch() { on "$client_host" curl -sS --max-time 60 --cacert "$roots" "$@"; }
deploy() { show "$1" deploy --app "$2" --manifest "$home/$2.toml" --image "$image" --allow-destructive --yes --wait --wait-timeout 5m; }
issued() { grep -c 'Issued certificate serial' "$home/pebble.log"; }
wildcard_is() { [ "$(api /v1/wildcard-certificate | jq -r ".certificate.$1")" = "$2" ]; }
dns_sockets() { on "$1" ss -Hlun "src 192.0.2.$1:53"; }
listens_for_dns() { prints . dns_sockets "$1"; }
expect_no_dns_socket() {
  expect_exit 0 dns_sockets "$1"
  expect_no_text "$work/out" .
}
# presented EDGE HOSTNAME: the names and the serial of the certificate that an edge presents.
presented() {
  on "$client_host" timeout 30 openssl s_client -connect "192.0.2.$1:443" -servername "$2" </dev/null 2>/dev/null |
    openssl x509 -noout -serial -ext subjectAltName 2>/dev/null | tr -d '\n'
}

build_chat_client() {
  cp samples/chat/{.npmrc,client.js,package.json,package-lock.json} "$1"
  npm ci --silent --prefix "$1"
}

step_up() {
  samples/images/build.sh chat >"$home/images.log" 2>&1 &
  local images=$! app client
  start_resolver
  start_pebble
  join_machines
  operator config set acme.directory=https://acme.example.test:14000/dir "acme.trusted_ca=$(cat "$home/services/ca.pem")" \
    edge.app_domain=$domain >/dev/null
  operator projects create routes >/dev/null
  for app in chat blog; do
    operator apps create $app >/dev/null
    operator envs create prod --app $app >/dev/null
    operator secrets confirm --none --app $app >/dev/null
  done
  client=$(fixture chat-client build_chat_client samples/chat/{.npmrc,client.js,package.json,package-lock.json})
  ln -sfT "$client" "$home/chat-client"
  wait $images || fail "the image could not be built"
  skopeo copy --quiet oci:guest/build/samples/images:chat "docker-archive:$home/chat.tar:chat:1"
  show 0 image push "$home/chat.tar"
}

step_wildcard() {
  say "   without the wildcard, a hostname has its own certificate"
  sed '/^sticky/d' samples/chat/vt.toml >"$home/chat.toml"
  deploy 0 chat
  expect_within 120 prints "DNS:$chat" presented 2 $chat
  expect_no_dns_socket 2

  say "   without the NS record, the order fails and names it"
  show 9 certs wildcard manage --wait
  expect_within 60 wildcard_is dns.status missing
  show 1 doctor --problems
  expect_text "$work/out" "add \"_acme-challenge.$domain NS ns.$domain\""

  say "   the record alone completes the order"
  echo "_acme-challenge.$domain. NS ns.$domain." >>"$zone"
  kill -HUP "$(cat "$home/dns.pid")"
  expect_within 120 wildcard_is state valid
  expect_within 60 wildcard_is dns.status ok
  expect_within 30 listens_for_dns 2
  show 0 certs wildcard show
  expect_within 60 prints "DNS:\*.$domain" presented 2 $chat

  say "   further apps need no order"
  sed -e 's/"chat"/"blog"/' -e '/^scaling/d' -e "s/$chat/blog.$domain/" samples/chat/vt.toml >"$home/blog.toml"
  deploy 0 blog
  show 0 routes create --app blog --kind http --hostname www.$domain --process web --target-port http
  expect_within 60 prints '"app":"blog"' fetch "https://www.$domain/"
  local name edge
  for name in chat blog www; do
    for edge in "${edges[@]}"; do
      expect_within 30 prints '"app"' fetch --connect-to "::192.0.2.$edge:" "https://$name.$domain/"
      expect_equal "$(presented "$edge" "$name.$domain")" "$(presented 2 $chat)" "the certificate of $name on edge $edge"
    done
  done
  show 0 certs --app blog
  expect_text "$work/out" "^blog.$domain +valid +\*.$domain +Pebble"
  expect_equal "$(issued)" 2 "the certificates that the CA issued"
}

socket_io() { on "$client_host" env NODE_EXTRA_CA_CERTS="$roots" node "$home/chat-client/client.js" "https://$chat" "$@"; }
instances_seen() { for _ in $(seq 8); do fetch "https://$chat/" | jq -r .instance; done | sort -u | wc -l; }

step_socket_io() {
  expect_equal "$(instances_seen)" 2 "the instances that answer without sticky"
  expect_exit 0 socket_io polling
  say "   without sticky: $(cat "$work/out")"
  expect_text "$work/out" '^[0-9] of 10$'
  cp samples/chat/vt.toml "$home/chat.toml"
  deploy 0 chat
  expect_within 60 prints '^2$' running_instances
  local edge transport
  # The deploy replaces no instance, so it can end before the edges have the new route.
  for edge in "${edges[@]}"; do
    expect_within 30 prints 'vt_instance_[0-9a-f]+=' fetch --include --connect-to "::192.0.2.$edge:" "https://$chat/"
  done
  for transport in '' polling websocket; do
    expect_exit 0 socket_io $transport
    say "   sticky, ${transport:-polling with upgrade}: $(cat "$work/out")"
    expect_text "$work/out" '^10 of 10$'
  done
}
running_instances() { operator instances list --app chat --json | jq '[.items[] | select(.status != "stopped")] | length'; }

step_grpc() { on "$client_host" /usr/bin/python3 e2e/lib/grpc_chat.py $chat "$roots" >&2; }

step_compression() {
  local version size
  fetch -o "$work/plain" "https://$chat/text"
  expect_equal "$(wc -c <"$work/plain")" 90000 "the size without Accept-Encoding"
  for version in --http1.1 --http2; do
    size=$(fetch $version --compressed -D "$work/head" -o "$work/body" -w '%{size_download}' "https://$chat/text")
    say "   $version: $size of 90000 bytes"
    expect_text "$work/head" '^content-encoding: gzip'
    cmp "$work/plain" "$work/body"
    [ "$size" -lt 9000 ] || fail "the response was not compressed"
    expect_exit 28 fetch $version --compressed --no-buffer --max-time 10 "https://$chat/events"
    expect_text "$work/out" '^data: first$'
  done
}

step_shared_hostname() {
  printf '\n[[routes]]\nkind = "http"\nhostname = "%s"\nprocess = "web"\nport = "http"\n' $chat >>"$home/blog.toml"
  deploy 5 blog
  expect_text "$work/err" 'hostname_taken'
  printf 'path_prefix = "/blog"\nstrip_prefix = true\n' >>"$home/blog.toml"
  deploy 0 blog
  expect_within 60 prints '"app":"blog","path":"/posts\?page=2","prefix":"/blog"' fetch "https://$chat/blog/posts?page=2"
  expect_exit 0 fetch "https://$chat/blogger"
  expect_text "$work/out" '"app":"chat","path":"/blogger"'

  say "   the second app keeps the hostname when the first leaves it"
  sed -i "s/$chat/talk.$domain/" "$home/chat.toml"
  deploy 0 chat
  expect_within 60 prints '^404$' fetch -o /dev/null -w '%{http_code}' "https://$chat/"
  expect_exit 0 fetch "https://$chat/blog"
  expect_text "$work/out" '"app":"blog","path":"/"'
  expect_equal "$(issued)" 2 "the certificates that the CA issued"
}

step_renewal() {
  local before after
  before=$(presented 2 blog.$domain)
  say "   another program has port 53 on one edge, so the other answers the CA"
  stop_role TERM edge-3
  start_background other 3 socat -u UDP4-RECV:53,bind=192.0.2.3 /dev/null
  expect_within 10 listens_for_dns 3
  start_edge 3
  expect_within 120 prints 'edge edge-3 cannot answer DNS challenges.*192.0.2.3' problems
  show 0 certs wildcard renew --wait
  after=$(presented 3 blog.$domain)
  [ "$after" != "$before" ] || fail "the edge presents the old certificate"
  stop_role TERM other
  expect_within 60 listens_for_dns 3
  expect_equal "$(issued)" 3 "the certificates that the CA issued"
}
problems() { operator doctor --problems || true; }

step_upload() {
  openssl req -x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=apps -addext "subjectAltName=DNS:*.$domain" \
    -keyout "$home/own.key" -out "$home/own.pem" 2>/dev/null
  show 0 certs wildcard upload --cert "$home/own.pem" --key "$home/own.key" --wait
  expect_exit 0 fetch --cacert "$home/own.pem" "https://blog.$domain/"
  expect_no_dns_socket 2

  say "   without the wildcard, each hostname gets its own certificate again"
  show 0 certs wildcard delete --yes
  expect_within 120 prints "DNS:blog.$domain" presented 2 blog.$domain
  expect_exit 0 fetch "https://blog.$domain/"
  show 0 cluster verify
}

run_steps routes "$@"
