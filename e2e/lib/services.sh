# Services outside the cluster, on one host of hosts.sh: a password-protected registry, DNS, and Pebble as the ACME CA.
# Sourced after nodes.sh; needs $services_host. They are stopped with the roles of vt.
# shellcheck shell=bash disable=SC2154 # $home and $services_host are set by the caller

registry_password='correct horse battery staple'

services_address() { if [ "${hosts_ipv6:-yes}" = no ]; then echo "192.0.2.$services_host"; else echo "fd99::$services_host"; fi; }
name_server() { services_address | sed 's/.*:.*/[&]/; s/$/:53/'; }

# start_service NAME COMMAND...
start_service() {
  ip netns exec "$(host "$services_host")" "${@:2}" >>"$home/$1.log" 2>&1 &
  echo $! >"$home/$1.pid"
  disown
}

# Writes ca.pem, and cert.pem with key.pem for the host's address and its names, to $home/services.
services_certificate() {
  local dir=$home/services key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2)
  [ ! -d "$dir" ] || return 0
  mkdir "$dir"
  openssl req -x509 "${key[@]}" -subj '/CN=Test CA' -addext keyUsage=critical,keyCertSign -keyout "$dir/ca.key" -out "$dir/ca.pem" 2>/dev/null
  openssl req -x509 "${key[@]}" -subj /CN=services -keyout "$dir/key.pem" -out "$dir/cert.pem" -CA "$dir/ca.pem" -CAkey "$dir/ca.key" \
    -addext basicConstraints=CA:FALSE -addext "subjectAltName=IP:fd99::$services_host,DNS:registry.example.test,DNS:acme.example.test,DNS:s3.example.test" 2>/dev/null
}

service_answers() { on 1 curl -s -g --max-time 5 --cacert "$home/services/ca.pem" "https://[fd99::$services_host]:$1" -o /dev/null; }

# Debian's registry on port 5000, for the user ci.
start_private_registry() {
  local dir=$home/services
  services_certificate
  htpasswd -Bin ci <<<"$registry_password" >"$dir/htpasswd"
  jq -n --arg dir "$dir" '{version: "0.1", log: {level: "error"}, storage: {filesystem: {rootdirectory: "\($dir)/data"}},
    auth: {htpasswd: {realm: "private", path: "\($dir)/htpasswd"}},
    http: {addr: ":5000", tls: {certificate: "\($dir)/cert.pem", key: "\($dir)/key.pem"}}}' >"$dir/registry.yml"
  start_service private-registry docker-registry serve "$dir/registry.yml"
  expect_within 30 service_answers 5000/v2/
}

# Makes the services' host the resolver of every host.
use_name_server() {
  local n
  # While no journey runs a name server, every lookup must be refused instead of timing out.
  on "$services_host" sysctl -qw net.ipv6.icmp.ratelimit=0
  for n in $(seq "$hosts_count"); do
    mkdir -p "/etc/netns/$(host "$n")"
    echo "nameserver $(services_address)" >"/etc/netns/$(host "$n")/resolv.conf"
  done
}

# A name server for every host. It has no records until dns_record adds them.
start_dns() {
  local type=aaaa
  use_name_server
  start_service dns pebble-challtestsrv -dns01 "$(name_server)" -management '[::1]:8055' -defaultIPv4 '' -defaultIPv6 '' \
    -http01 '' -https01 '' -tlsalpn01 ''
  [ "${hosts_ipv6:-yes}" = yes ] || type=a
  expect_within 30 dns_record $type registry.example.test "$(services_address)"
  dns_record $type acme.example.test "$(services_address)"
}

# dns_record a|aaaa NAME ADDRESS
dns_record() {
  on "$services_host" curl -sf -g --max-time 5 "http://[::1]:8055/add-$1" -d "{\"host\": \"$2\", \"addresses\": [\"$3\"]}"
}

# Pebble at https://acme.example.test:14000/dir. Writes the root of the certificates that it issues to $home/services/pebble-root.pem.
start_pebble() {
  local dir=$home/services
  services_certificate
  jq -n --arg dir "$dir" '{pebble: {listenAddress: ":14000", managementListenAddress: ":15000", httpPort: 80, tlsPort: 443,
    certificate: "\($dir)/cert.pem", privateKey: "\($dir)/key.pem"}}' >"$dir/pebble.json"
  start_service pebble env PEBBLE_VA_NOSLEEP=1 PEBBLE_AUTHZREUSE=0 pebble -config "$dir/pebble.json" -dnsserver "$(name_server)"
  expect_within 30 on 1 curl -sf --max-time 5 --cacert "$dir/ca.pem" https://acme.example.test:15000/roots/0 -o "$dir/pebble-root.pem"
}

# A recursive resolver with its own root zone: it follows a delegation as a CA's resolver does, and knows no other name server.
# Writes the file $zone, in which the names below $domain point to the edges.
start_resolver() {
  local n
  services_certificate
  use_name_server
  cat >"$zone" <<ZONE
\$TTL 1
. SOA root.example.test. root.example.test. 1 60 60 60 1
. NS root.example.test.
acme.example.test. AAAA fd99::$services_host
ZONE
  for n in "${edges[@]}"; do printf '%s\n' "*.$domain. A 192.0.2.$n" "*.$domain. AAAA fd99::$n"; done >>"$zone"
  cat >"$home/services/unbound.conf" <<CONF
server:
  interface: fd99::$services_host
  access-control: fd99::/64 allow
  username: ""
  chroot: ""
  pidfile: ""
  use-syslog: no
  module-config: iterator
  use-caps-for-id: yes
  local-zone: test. nodefault
auth-zone:
  name: .
  zonefile: $zone
  for-downstream: no
  fallback-enabled: no
CONF
  start_service dns unbound -d -c "$home/services/unbound.conf"
  expect_within 30 on 1 getent ahostsv6 acme.example.test >/dev/null
}
