# Three servers in Raft mode (hosts 1-3) with a backup store. Journeys add nodes and edges (4-6), a site host (8) and outside services (9).
# The client runs on host 7.
# shellcheck shell=bash disable=SC2034,SC2154 # the libraries use and set the variables

hosts_count=9
hosts_ipv4=yes
servers=(1 2 3)
client_host=7
site_host=8
services_host=9
source e2e/lib/sitehost.sh
source e2e/failover/cluster.sh

lab_up() {
  hosts_up
  use_name_server
  raft_servers_up
}

lab_down() { sitehost_down "$site_host"; }
