# Five dual-stack hosts for real images and disks: the server, two nodes with QEMU, a client, and outside services
# (DNS, Pebble and a private registry).
# shellcheck shell=bash disable=SC2154,SC2034 # the libraries set and read the variables

source e2e/lib/vms.sh
hosts_count=5
hosts_ipv4=yes
services_host=5

# Pebble runs as long as the lab, because the cluster stores its ACME account.
lab_up() {
  hosts_up
  start_dns
  start_pebble
  start_private_registry
  start_empty_cluster
}

start_empty_cluster() {
  local n
  # As on a systemd host. A tmpfs that the agent mounts itself would end with its mount namespace.
  for n in 2 3; do mount --mkdir -t tmpfs -o mode=0700 tmpfs "$run/$n/secrets"; done
  start_server
  expect_within 300 serves
  sign_in
  operator config set acme.directory=https://acme.example.test:14000/dir "acme.trusted_ca=$(cat "$home/services/ca.pem")" >/dev/null
}

# Replaces the cluster with one that has no machines and the same config revision. Later journeys use the new one.
replace_cluster() {
  local n
  for n in {edge,agent}-{2,3} server; do stop_role TERM "$n"; done
  for n in 2 3; do
    [ ! -d "$home/agent-$n" ] || stop_vms $n
    umount "$run/$n/secrets"
  done
  rm -rf --one-file-system "$home"/{server,client} "$home"/{edge,agent}-{2,3}{,.command} "$run"/{2,3}
  start_empty_cluster
}

lab_reset() {
  reset_cluster
  delete_vm_networks
}
