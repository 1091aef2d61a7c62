# shellcheck shell=bash disable=SC2154,SC2034 # rented.sh sets the variables, and machines.sh reads those that are set here
# The machines, and the world around them. The services host is their gateway, and has no route to anywhere else.

use_container_machines

gateway=192.0.2.$services_host
public_api=203.0.113.10
private_api=192.168.50.10
source e2e/lib/store.sh

# expect_slowly SECONDS COMMAND...: like expect_within, for a check that takes CPU time from the emulated hosts.
expect_slowly() {
  local limit=$((SECONDS + $1))
  until "${@:2}"; do
    [ $SECONDS -lt $limit ] || fail "'${*:2}' was not true within $1 s"
    sleep 5
  done
}

start_mock_api() {
  local address
  for address in $public_api $private_api 2001:db8::10; do on "$services_host" ip address add "$address" dev lo; done
  dns_record a a-only.example.test $public_api
  dns_record a dual-stack.example.test $public_api
  dns_record aaaa dual-stack.example.test 2001:db8::10
  start_service mock-api python3 e2e/rented/mock_api.py
}

# Gives the first machine what systemd-nspawn withholds and every virtual server has: loop devices and writable cgroups.
complete_first_machine() {
  # shellcheck disable=SC2016 # the machine's shell expands them
  as_root_on "$first" sh -ec '
    mknod /dev/loop-control c 10 237
    for n in $(seq 0 255); do mknod -m600 /dev/loop$n b 7 $n; done
    for hierarchy in $(findmnt -nl -t cgroup -o TARGET); do mount -o remount,bind,rw $hierarchy; done'
}

step_lab() {
  hosts_up
  on "$first" ip route add default via "$gateway"
  start_dns
  dns_record a "$domain" "192.0.2.$first"
  dns_record a "notes.$domain" "192.0.2.$first"
  start_pebble
  start_mock_api
  start_store
  machine_create "$first" first
  machine_boot "$first"
  complete_first_machine
  # Pebble stands in for a public CA.
  cat "$roots" >> "$(machine_root "$first")/etc/ssl/certs/ca-certificates.crt"
  give "$first" distribution/target/vt_*_amd64.deb "$home/services/ca.pem"
  kvm_disk_create distribution/target/vt_*_amd64.deb
  local n
  for n in "${kvm_hosts[@]}"; do
    kvm_host_create "$n"
    kvm_host_boot "$n" "$gateway"
  done
}
