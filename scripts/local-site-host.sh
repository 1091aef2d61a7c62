#!/usr/bin/env bash
# The site host of ./dev up --sites: Debian with systemd in a container, linked to this machine by a veth pair.
#   up      boots and provisions it, creates the site "sample", and prints the site's URL and a login link
#   down    shuts it down; its files remain in the state directory
#   reserve makes its address unreachable while it is down
#   status  prints its sites, if it is running
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/hosts.sh
source e2e/lib/sitehost.sh
hosts_prefix=vt-dev-sites
home=$state_dir/sites
# From the range that RFC 2544 reserves for tests.
machine_address=198.18.0.1
host_address=198.18.0.2
hosts_marker='# vt: ./dev up --sites'
export VT_ORG=dev

running() { [ -e "/run/netns/$(host 1)" ] && sitehost_init_pid 1 >/dev/null; }

# The server keeps checking a host that is down. Without this route, that traffic would follow the default route.
reserve() { ip route replace unreachable 198.18.0.0/30 metric 4096; }

boot() {
  shut_down
  mkdir -p "$home"
  ip netns add "$(host 1)"
  ip link add vt-sites type veth peer name eth0 netns "$(host 1)"
  ip addr add $machine_address/30 dev vt-sites
  ip link set vt-sites up
  on 1 ip addr add $host_address/30 dev eth0
  on 1 ip link set eth0 up
  on 1 ip link set lo up
  # The host has no route to the internet. It installs WordPress from a mirror on its own loopback interface.
  on 1 ip addr add fd99::1/128 dev lo
  mirror_up 1
  sitehost_up 1
}

shut_down() {
  reserve
  [ -e "/run/netns/$(host 1)" ] || return 0
  if running; then
    say "stopping the site host"
    sitehost_exec 1 systemctl poweroff || true
    await 60 stopped || say "the site host did not stop within 60 s: killing it"
  fi
  sitehost_down 1
  ip link del vt-sites 2>/dev/null || true
  hosts_count=1 hosts_down
  publish_names
}
stopped() { ! running; }

# publish_names [HOSTNAME...]: replaces this script's line in /etc/hosts. The file is rewritten in place, because containers mount it.
publish_names() {
  local others
  others=$(grep -vF "$hosts_marker" /etc/hosts || true)
  { printf '%s\n' "$others"; [ $# = 0 ] || echo "$host_address $* $hosts_marker"; } >/etc/hosts
}

provision() {
  if ! vt_dev site-hosts get local >/dev/null 2>&1; then
    vt_dev sites settings set --preview-domain sites.vt.test --wordpress-downloads-url "$mirror_url" --wordpress-api-url "$mirror_url" >/dev/null
    vt_dev site-hosts add local --address $host_address --user admin >/dev/null
  fi
  vt_dev site-hosts check local >/dev/null 2>&1 && return
  say "provisioning the site host"
  sitehost_authorize 1 "$(vt_dev site-hosts get local --json | jq -r .item.public_key)"
  vt_dev site-hosts provision local --wait >&2
}

# The hostnames of all environments.
hostnames() {
  local site
  for site in $(vt_dev sites list --json | jq -r '.items[].name'); do
    vt_dev sites envs list "$site" --json | jq -r '.items[].url | sub("^https?://"; "")'
  done
}

start() {
  local url names
  need_packages sitehost
  running || boot
  mirror_url='http://[fd99::1]:8090'
  provision
  if ! vt_dev sites get sample >/dev/null 2>&1; then
    say "creating the sample site"
    vt_dev sites create sample --title 'Sample site' --wait >&2
  fi
  mapfile -t names < <(hostnames)
  publish_names "${names[@]}"
  url=$(vt_dev sites get sample --json | jq -r .item.url)
  await 60 curl -sf --max-time 10 --noproxy '*' -o /dev/null "$url/" || die "the sample site does not answer on $url/; see: ./vt sites health sample"
  cat <<EOF

The sample WordPress site runs on the site host "local" ($host_address):

  Site     $url/
  Login    $(vt_dev sites login sample 2>/dev/null)
           (valid once, for 60 seconds; ./vt sites login sample prints a new link)

The hostnames of its environments are in /etc/hosts until ./dev down. After you add an environment, run ./dev up --sites again.
Next:
    ./vt sites envs create sample/staging --wait
EOF
}

case "${1:-}" in
  up) start ;;
  down) shut_down ;;
  reserve) reserve ;;
  status) ! running || { echo && vt_dev sites list; } ;;
  *) die "usage: $0 up|down|reserve|status" ;;
esac
