# A step of e2e/failover.sh: a volume, a VM and a site are backed up, drilled and restored with the same commands.
# It is not in all_steps. Run it with: e2e/failover.sh up site workloads backups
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

no_drill_remains() { ! { operator vms list && operator volumes list; } | grep -q drill-; }
volume_has_backup() { operator volumes backups policy "$1" --json | jq -e .item.last_backup >/dev/null; }

step_backups() {
  local vm=${ha_vms[0]}
  show 0 volumes create archive --size 1Gi --wait
  # The first scheduled backup starts immediately, and a volume takes one snapshot at a time.
  expect_within 180 volume_has_backup archive
  expect_exit 0 operator sites wp blog -- option update blogdescription before
  back_up_and_drill volumes archive
  back_up_and_drill vms "$vm"
  back_up_and_drill sites blog
  expect_within 60 no_drill_remains
  show 0 backups status

  show 0 volumes backups restore archive --as archive-restored --wait
  show 0 vms backups restore "$vm" --as db-restored --start --wait
  expect_within 120 prints "^data of $vm" in_vm db-restored 'cat /srv/mine'
  expect_exit 0 operator sites wp blog -- option update blogdescription after
  show 0 sites backups restore blog --yes --wait
  expect_within 30 prints '^before' operator sites wp blog -- option get blogdescription

  expect_exit 0 operator vms delete db-restored --force --yes
  expect_exit 0 operator volumes delete archive-restored --yes
  expect_exit 0 operator volumes delete archive --yes
}
