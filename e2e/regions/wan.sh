# A wide-area network between the hosts of e2e/lib/hosts.sh. Each region has a bridge, and each pair of bridges a link through wirefilter,
# which delays and drops frames. Wants $regions, $round_trips, $loss_percent and region_of HOST.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

switch() { ip netns exec "$hosts_prefix-sw" "$@"; }
mac() { printf '02:00:00:00:00:%02x' "$1"; }

# Moves the hosts to the bridges of their regions, and links these.
wan_up() {
  local region pair n
  switch sysctl -qw net.ipv6.conf.default.disable_ipv6=1
  for region in "${regions[@]}"; do
    switch ip link add "br-$region" type bridge mcast_snooping 0
    switch ip link set "br-$region" up
  done
  for n in $(seq "$hosts_count"); do attach "$n"; done
  for pair in "${!round_trips[@]}"; do link_up "${pair%-*}" "${pair#*-}" "${round_trips[$pair]}"; done
}

# attach HOST: neighbor entries are static, because failed discovery would report a partition with an error that a real WAN does not send.
attach() {
  local other
  switch ip link set "p$1" master "br-$(region_of "$1")"
  on "$1" ip link set eth0 address "$(mac "$1")"
  for other in $(seq "$hosts_count"); do echo "neighbor replace fd99::$other lladdr $(mac "$other") dev eth0 nud permanent"; done | on "$1" ip -batch -
}

# link_up REGION REGION MILLISECONDS: the loss applies to each direction.
link_up() {
  link_end "$1-$2"
  link_end "$2-$1"
  switch wirefilter --daemon --pidfile "$home/wire-$1-$2.pid" -v "$home/vde-$1-$2:$home/vde-$2-$1" -d $(($3 / 2)) -l "$loss_percent"
}

# link_end HERE-THERE: isolated ports do not forward to each other, so the triangle of links has no loop and no detour.
link_end() {
  switch ip tuntap add "$1" mode tap
  switch vde_switch --daemon --hub --pidfile "$home/vde-$1.pid" --sock "$home/vde-$1" --tap "$1"
  switch ip link set "$1" master "br-${1%-*}" up
  switch bridge link set dev "$1" isolated on
}

# links_of REGION STATE: 0 disables the region's links, and 3 forwards again. No host sees a change of its own link.
links_of() {
  local other
  for other in "${regions[@]}"; do [ "$other" = "$1" ] || switch bridge link set dev "$1-$other" state "$2"; done
}
cut_region_off() { links_of "$1" 0; }
reconnect_region() { links_of "$1" 3; }
