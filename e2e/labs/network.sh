# Four IPv6-only hosts: the server and outside services on host 1, and up to three nodes with QEMU.
# Host 2 has its address on the bridge lan0, as a host whose VMs join its LAN does.
# shellcheck shell=bash disable=SC2154,SC2034 # the libraries set and read the variables

source e2e/lib/vms.sh
hosts_count=4
services_host=1
agent_flags=(--metrics-listen '[::]:8450')
# The agents use a copy of the kernel bundle, so that a journey can add other bundles beside it.
built_bundle=$bundle_link
bundle_link=$home/kernels/vtk-first

# uplink HOST: the interface that has the host's address.
uplink() { if [ "$1" = 2 ]; then echo lan0; else echo eth0; fi; }

lab_up() {
  mkdir "$home/kernels"
  cp -rL "$built_bundle" "$bundle_link"
  hosts_up
  on 2 sh -ec 'ip link add lan0 type bridge; ip addr flush dev eth0; ip link set eth0 master lan0
    ip addr add fd99::2/64 dev lan0 nodad; ip link set lan0 up'
  use_name_server
  start_server
  expect_within 300 serves
  sign_in
  # Every journey kills agents. Together they would make a node count as flapping.
  operator config set detection.flap_changes=100 --yes >/dev/null
}

lab_reset() {
  reset_cluster
  delete_vm_networks
}
