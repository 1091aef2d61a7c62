# Steps of e2e/failover.sh: a WordPress site, and the loss of all servers.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

step_site() {
  # The site host is never removed from the cluster.
  spend_lab
  mirror_up "$client_host"
  sitehost_up "$site_host" installed
  operator sites settings set --preview-domain preview.example.test --wordpress-downloads-url "$mirror_url" --wordpress-api-url "$mirror_url" \
    --wp-cli-url "$mirror_url/wp-cli.phar" --acme-directory "https://[fd99::$client_host]:14000/dir" >/dev/null
  expect_exit 0 operator site-hosts add web1 --address "192.0.2.$site_host" --user admin
  sitehost_authorize "$site_host" "$(operator site-hosts get web1 --json | jq -r .item.public_key)"
  expect_exit 0 operator site-hosts provision web1 --wait
  expect_exit 0 operator sites create blog --wait
}

all_stored() {
  api /v1/cluster/continuous-backup | jq -e '.state == "current" and .last_event_id == .head_event_id and .blobs_queued == 0' >/dev/null
}

# The store is set back to before the VM "late" was created, as if the servers had been lost within the backup's delay.
step_servers_destroyed() {
  local n address boot late_boot began
  expect_within 120 all_stored
  show 0 cluster backups status
  cp -a "$home/store/control-plane" "$home/control-plane"
  expect_exit 0 operator vms create late --image "$image" --memory 128Mi --cpu 0.25 --disk 256Mi --start --wait --wait-timeout 5m
  address=$(vm_field late .overlay_ipv6) boot=$(in_vm db-1 'cat /proc/sys/kernel/random/boot_id')
  expect_within 60 in_vm late true
  late_boot=$(in_vm late 'cat /proc/sys/kernel/random/boot_id')

  mark
  began=$SECONDS
  for n in "${servers[@]}"; do power_off "$n"; done
  for n in "${servers[@]}"; do rm -rf "${home:?}/$(server_name "$n")"; done
  rm -rf "$home/store/control-plane"
  mv "$home/control-plane" "$home/store"
  for n in "${servers[@]}"; do reset_host "$n"; done
  on 1 "$vt_program" server restore --data-dir "$home/server" --master-key-file "$home/master.key" --from-store "dir:$home/store" >&2
  start_raft_server 1
  expect_within 300 serves
  expect_within 120 prints running vm_field db-1 .status
  say "   the cluster is restored after $((SECONDS - began)) s"
  show 0 cluster recovery status
  join_servers
  expect_within 300 all_vote

  show 0 orphans list
  expect_text "$work/out" "$address"
  show 0 orphans adopt "$(operator orphans list --format ids)" --name late --yes
  expect_within 60 prints "^running $address\$" vm_field late '"\(.status) \(.overlay_ipv6)"'
  expect_within 30 prints "$boot" in_vm db-1 'cat /proc/sys/kernel/random/boot_id'
  expect_within 30 prints "$late_boot" in_vm late 'cat /proc/sys/kernel/random/boot_id'
  expect_failed_requests_within 0
  expect_no_violation
}

# What the restored control plane holds is usable: the image, the secret, the keys of VM backups, and the SSH key of the site host.
step_restored_data() {
  install -D "$home/ca.pem" "$work/certs/ca.crt"
  on 1 skopeo copy --quiet --src-cert-dir "$work/certs" --src-creds "owner:$(cat "$home/api-token")" docker://localhost:8440/dev/hello:1 "dir:$work/pulled"
  show 0 restart --yes --wait --wait-timeout 5m
  expect_within 30 prints kept-secret operator exec "$(operator instances list --status ready --format ids | sed -n 1p)" -- cat /run/secrets/platform.env
  expect_exit 0 operator vms delete late --force --yes
  show 0 vms restore db-2 --as copy --start --wait
  expect_within 120 prints '^data of db-2' in_vm copy 'cat /srv/mine'
  # The copy has the original's label and placement policy, so it would keep the next restored copy off the last free node.
  expect_exit 0 operator vms delete copy --force --yes
  show 0 sites envs create blog/staging --wait
  expect_exit 0 on "$client_host" curl -sSf --max-time 60 --connect-to "::192.0.2.$site_host:" "$(operator sites get blog --json | jq -r .item.url)/"
  show 0 cluster verify
}
