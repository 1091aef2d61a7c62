# A step of e2e/failover.sh: a volume, a VM and a site are backed up, drilled and restored with the same commands.
# shellcheck shell=bash disable=SC2154 # e2e/failover.sh sets the variables

# back_up_and_drill TYPE NAME
back_up_and_drill() {
  show 0 "$1" backups policy "$2" --every 1d --keep 5 --drill-every 7d
  show 0 "$1" backups create "$2" --wait
  show 0 "$1" backups list "$2"
  show 0 "$1" backups drill "$2" --wait
  operator backups status --json | jq -e --arg name "$2" \
    '.items[] | select(.name == $name) | .policy.keep_last == 5 and .last_drill.status == "succeeded" and .problem == null' >/dev/null ||
    fail "the overview does not show the policy and the drill of $2"
}

no_drill_remains() {
  local listed
  listed=$(operator vms list && operator volumes list) && [[ $listed == *"${ha_vms[0]}"*archive* && $listed != *drill-* ]]
}
volume_has_backup() { operator volumes backups policy "$1" --json | jq -e .item.last_backup >/dev/null; }

blog_field() { operator sites get blog --json | jq -r ".item | $1"; }
# The query bypasses the page cache.
blog_page() { on "$client_host" curl -sSf --max-time 60 --connect-to "::192.0.2.$site_host:" "$(blog_field .url)/?n=$RANDOM"; }

set_blog_title() {
  local database
  database=$(sitehost_exec "$site_host" getent passwd | grep -F "/$(operator sites envs list blog --json |
    jq -r '.items[] | select(.name == "production") | .id')/" | cut -d: -f1)
  sitehost_exec "$site_host" mariadb "$database" -e "UPDATE wp_options SET option_value = '$1' WHERE option_name = 'blogname'"
  expect_within 30 prints "<title>$1" blog_page
}

step_backups() {
  local vm=${ha_vms[0]}
  show 0 volumes create archive --size 1Gi --wait
  # The first scheduled backup starts immediately, and a volume takes one snapshot at a time.
  expect_within 180 volume_has_backup archive
  set_blog_title before-backup
  back_up_and_drill volumes archive
  back_up_and_drill vms "$vm"
  back_up_and_drill sites blog
  expect_within 60 no_drill_remains
  show 0 backups status

  show 0 volumes backups restore archive --as archive-restored --wait
  show 0 vms backups restore "$vm" --as db-restored --start --wait
  expect_within 120 prints "^data of $vm" in_vm db-restored 'cat /srv/mine'
  set_blog_title after-backup
  show 0 sites backups restore blog --yes --wait
  expect_within 30 prints '<title>before-backup' blog_page

  expect_exit 0 operator vms delete db-restored --force --yes
  expect_exit 0 operator volumes delete archive-restored --yes
  expect_exit 0 operator volumes delete archive --yes
}
