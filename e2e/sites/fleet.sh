# Steps of e2e/sites.sh: updates of many sites, and uptime checks. They use sites of their own, and delete them.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

fleet_sites=(fleet0 fleet1 fleet2 fleet3 fleet4 fleet5 fleet6 fleet7 fleet8 fleet9)

# for_fleet FUNCTION: calls a function that prints the id of a job for each site, two at a time, and requires the jobs to succeed.
for_fleet() {
  local n first second
  for n in 0 2 4 6 8; do
    first=$("$1" "fleet$n") second=$("$1" "fleet$((n + 1))")
    expect_exit 0 operator sites jobs logs "$first" --follow
    expect_exit 0 operator sites jobs logs "$second" --follow
  done
}
create_fleet_site() { queue_job sites create "$1"; }
delete_fleet_site() { queue_job sites delete "$1" --yes --skip-backup; }

# install_plugin SITE NAME: copies $work/old/NAME into the current release and makes it the only active plugin, as wp-admin would.
install_plugin() {
  local root file=$2/$2.php
  root=/srv/vt/$(env_field "$1" .id)
  tar -C "$work/old" -c "$2" | on_site_host runuser -u "$(on_site_host stat -c %U "$root/home")" -- tar -x -C "$root/current/wp-content/plugins"
  lab_sql "$root" "UPDATE wp_options SET option_value = 'a:1:{i:0;s:${#file}:\"$file\";}' WHERE option_name = 'active_plugins'"
}

# All ten sites get the same update of a plugin. It fails only on fleet6, which has a setting that the new version cannot read.
step_fleet_update() {
  local site expected others=()
  for site in $(operator sites list --json | jq -r '.items[].name | select(startswith("fleet") | not)'); do others+=(--exclude "$site"); done
  write_plugin "$work/old" booking 1.0
  write_plugin "$work/new" booking 2.0 'get_option("booking_legacy") && booking_convert_legacy_settings();'
  (cd "$work/new" && zip -qr "$home/mirror/plugin/booking.2.0.zip" booking)
  for_fleet create_fleet_site
  for site in "${fleet_sites[@]}"; do install_plugin "$site" booking; done
  lab_sql "/srv/vt/$(env_field fleet6 .id)" "INSERT INTO wp_options (option_name, option_value) VALUES ('booking_legacy', '1')"

  show 0 sites updates list --refresh
  [ "$(grep -Ec '^fleet[0-9] +[0-9.]+ +[0-9]+\.[0-9]+\.[0-9]+ .*booking' "$work/out")" = 10 ] || fail "the table does not offer the update for ten sites"
  show 2 sites updates apply --all-sites --plugin boking
  expect_text "$work/err" 'plugin named boking'

  show 9 sites updates apply --all-sites "${others[@]}" --all-plugins --wait
  expect_text "$work/out" '10 sites: 9 updated, 1 reverted'
  expect_text "$work/out" '^fleet6 +reverted +reverted plugin booking 1.0 -> 2.0: .*booking_convert_legacy_settings'
  for site in "${fleet_sites[@]}"; do
    expected=$([ "$site" = fleet6 ] && echo 1.0 || echo 2.0)
    expect_exit 0 visit --fail "$(env_field "$site" .url)/"
    expect_text "$work/out" "\[booking $expected\]"
  done
  show 0 sites updates runs describe latest
  [ "$(grep -c 'plugin booking 1.0 -> 2.0$' "$work/out")" = 9 ] || fail "the stored report does not have nine updates"
  expect_within 60 prints '^fleet9 +2\.0 ' operator sites updates list --plugin booking
  show 0 sites updates list --plugin booking
  expect_text "$work/out" '^fleet6 +1\.0 -> 2\.0 +yes'
  expect_within 10 prints 'update of booking to 2.0 on site fleet6 was reverted' problems

  say "   the same update again changes nothing, and takes no backup"
  show 0 sites updates apply fleet0 fleet1 --plugin booking --wait
  expect_text "$work/out" '2 sites: 2 up to date'
  [ "$(operator sites backups list fleet0 --json | jq '[.items[] | select(.reason == "update")] | length')" = 1 ] || fail "fleet0 does not have one backup"
  show 0 sites updates schedule --every 7d --hour 3 --include plugins,themes --exclude fleet6
  show 0 sites updates schedule --every off
  for_fleet delete_fleet_site
}

uptime_status() { org_api site-uptime | jq -r --arg name "$1" '.items[] | select(.name == $name).status'; }
problems() { operator doctor --problems || true; }

step_uptime() {
  local url env socket
  show 0 sites create watched --wait
  show 0 sites cache enable watched --page --wait
  url=$(env_field watched .url) env=$(env_field watched .id)
  expect_within 90 prints '^up$' uptime_status watched

  say "   PHP is unreachable, while the page cache still serves the home page"
  expect_exit 0 visit --fail "$url/"
  socket=/run/php/$(on_site_host stat -c %U "/srv/vt/$env/home").sock
  on_site_host mv "$socket" "$socket.away"
  expect_within 180 prints '^down$' uptime_status watched
  expect_exit 0 visit --fail --include "$url/"
  expect_text "$work/out" '^X-Cache: HIT'
  show 0 sites list
  expect_text "$work/out" 'watched +active +web1 +down'
  show 0 sites uptime list
  expect_text "$work/out" '^watched +down .*HTTP status 502'
  expect_within 10 prints 'site watched is down' problems

  on_site_host mv "$socket.away" "$socket"
  expect_within 90 prints '^up$' uptime_status watched
  show 0 sites uptime outages watched
  expect_text "$work/out" '^watched .* [0-9]+m[0-9]+s +HTTP status 502'
  show 0 sites uptime disable watched
  [ "$(site_field watched .uptime.status)" = off ] || fail "the check is not off"
  show 0 sites delete watched --yes --skip-backup --wait
}
