# Steps of e2e/sites.sh: backups, restore and import.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

data_root() { echo "/srv/vt/$(env_field "$1" .id)"; }

# data_sql ROOT STATEMENT: runs as the environment's database user.
data_sql() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  on_site_host sh -ec 'mariadb --defaults-file="$1/shared/my.cnf" --default-character-set=utf8mb4 -Ne "$2" "$(stat -c %G "$1")"' sh "$1" "$2"
}

# data_upload ROOT NAME CONTENT
data_upload() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  on_site_host sh -ec 'cd "$1/shared/uploads"; echo "$3" >"$2"; chown --reference=. "$2"' sh "$@"
}

# data_state ROOT: everything that a failed restore or import must leave as it was, including what it must not leave behind.
data_state() {
  on_site_host readlink "$1/current"
  on_site_host ls "$1" "$1/releases"
  on_site_host find "$1/shared" -type f -exec sha256sum {} + | sort
  data_sql "$1" 'SHOW DATABASES; SHOW FULL TABLES; CHECKSUM TABLE old7_posts, old7_notes; SELECT trigger_name FROM information_schema.triggers'
}


step_backup_and_restore() {
  local shop staging backup url
  shop=$(data_root shop) staging=$(data_root shop/staging) url=$(env_field shop .url)
  on_site_host rm -f "$shop/shared/uploads/after.txt"
  data_sql "$shop" "DELETE FROM wp_comments WHERE comment_content = 'later'"
  data_upload "$shop" before.txt before
  data_sql "$shop" "REPLACE INTO wp_options (option_name, option_value) VALUES ('e2e_link', 's:$((${#url} + 5)):\"$url/🧀\";')"
  show 0 sites backups create shop --wait
  expect_text "$work/all" 'no backup store'
  backup=$(operator sites backups list shop/production --json | jq -r '[.items[] | select(.reason == "manual")] | last | .id')
  show 0 sites backups download "$backup" --file "$home/backup.tar" --overwrite
  expect_equal "$(sha256sum <"$home/backup.tar" | cut -c1-64)" "$(operator sites backups list shop --json | jq -r ".items[] | select(.id == \"$backup\").sha256")" checksum
  expect_equal "$(tar -xOf "$home/backup.tar" wordpress/wp-content/uploads/before.txt)" before "the upload in the archive"
  prints . find "$home/server/site-backups" -type f || fail "the store is empty"
  expect_exit 0 grep -qa e2e_link "$home/backup.tar"
  expect_no_match -rqa e2e_link "$home/server/site-backups"
  expect_exit 0 operator sites db export shop --file -
  expect_text "$work/out" "'e2e_link','s:[0-9]+:.*🧀"

  data_upload "$shop" after.txt after
  data_sql "$shop" "INSERT IGNORE INTO wp_comments (comment_content, comment_date_gmt) VALUES ('later', UTC_TIMESTAMP())"
  show 2 sites backups restore "$backup" --wait
  expect_text "$work/all" 'since the backup: .*comments: 1.*uploaded files: 1'
  show 0 sites backups restore "$backup" --yes --wait
  expect_text "$work/out" 'previous content is in backup sbak_'
  expect_equal "$(data_sql "$shop" "SELECT COUNT(*) FROM wp_comments WHERE comment_content = 'later'")" 0 "the later comment"
  expect_exit 0 visit --fail "$url/wp-content/uploads/before.txt"
  expect_refusal 22 'error: 404' visit --fail "$url/wp-content/uploads/after.txt"

  # The newest full backup is the one that the restore took first, so it has what the restore discarded.
  show 0 sites backups restore shop --to shop/staging --skip-backup --yes --wait
  url=$(env_field shop/staging .url)
  expect_equal "$(data_sql "$staging" "SELECT option_value FROM wp_options WHERE option_name = 'e2e_link'")" "s:$((${#url} + 5)):\"$url/🧀\";" "the rewritten option"
  expect_equal "$(on_site_host cat "$staging/shared/uploads/after.txt")" after "the upload from the safety backup"
  show 0 sites backups schedule shop --frequency weekly --retention-days 7
  show 0 sites backups cleanup shop --wait
  show 0 sites backups list shop
}

# data_archive ZIP: packs $home/legacy as a hosting panel would, a few directories deep.
data_archive() { (cd "$home/legacy" && rm -f "$1" && zip -qr "$1" .); }

step_import() {
  local content=$home/legacy/home/user/public_html/wp-content root url
  rm -rf "$home/legacy"
  mkdir -p "$content"/{themes,uploads/2024}
  unzip -q "$home/mirror/theme/twentytwentythree.$(mirror_version theme/twentytwentythree. oldest).zip" -d "$content/themes"
  echo present >"$content/uploads/2024/present.txt"
  echo '<?php require "/home/user/memcached.php";' >"$content/object-cache.php"
  gzip -dc e2e/sites/fixtures/mysql8.sql.gz >"$content/../legacy.sql"
  data_archive "$home/legacy.zip"

  show 0 sites create legacy --wait
  show 0 sites import legacy "$home/legacy.zip" --yes --wait
  expect_text "$work/all" 'lacks 1 of the media library.*2024/lost.jpg'
  root=$(data_root legacy) url=$(env_field legacy .url)
  expect_exit 0 visit --fail --location "$url/?p=10"
  expect_text "$work/out" 'Käserei'
  expect_text "$work/out" "href=\"$url/about/\".*USE legacy; DEFINER=root@localhost COLLATE utf8mb4_0900_ai_ci"
  expect_exit 0 visit --fail "$url/wp-content/uploads/2024/present.txt"
  expect_exit 0 on_site_host find "$root/current/" -name legacy.sql -o -name object-cache.php
  expect_equal "$(<"$work/out")" "" "files of the old host"
  expect_equal "$(data_sql "$root" 'SELECT guid FROM old7_posts WHERE ID = 10')" 'https://legacy.example.test/?p=10' guid
  expect_equal "$(data_sql "$root" "SELECT JSON_VALUE(body, '\$.url') FROM old7_notes, old7_titles WHERE post_title = 'Imported'")" "$url/n" "JSON column"

  # A downloaded backup can be imported. It replaces a database that has a view, a trigger and a named foreign key.
  show 0 sites backups create legacy --wait
  show 0 sites backups download legacy --file "$home/legacy.tar" --overwrite
  show 0 sites import legacy "$home/legacy.tar" --skip-backup --yes --wait
  expect_exit 0 visit --fail "$url/wp-content/uploads/2024/present.txt"
}

step_bad_imports() {
  local root url before
  root=$(data_root legacy) url=$(env_field legacy .url)
  before=$(data_state "$root")
  # refused PATTERN FILE...
  refused() {
    show 9 sites import legacy "${@:2}" --skip-backup --yes --wait
    expect_text "$work/err" "error.*$1"
    diff <(echo "$before") <(data_state "$root") >&2 || fail "the failed import changed the site"
    expect_exit 0 visit --fail "$url/"
    expect_text "$work/out" 'Käserei'
  }

  head -c 100000 "$home/legacy.zip" >"$home/cut.zip"
  refused 'cut.zip is damaged or incomplete' "$home/cut.zip"

  gzip -dc e2e/sites/fixtures/mysql8.sql.gz | sed '/^INSERT INTO .old7_users/s/VALUES/VALUS/' >"$home/broken.sql"
  refused 'broken.sql does not load: line [0-9]+' "$home/legacy.zip" "$home/broken.sql"

  # This one fails after the switch, with another table prefix.
  gzip -dc e2e/sites/fixtures/mysql8.sql.gz | sed 's/old7_/old8_/g' >"$home/renamed.sql"
  mkdir -p "$home/legacy/home/user/public_html/wp-content/mu-plugins"
  echo '<?php add_action("wp_footer", "missing_function");' >"$home/legacy/home/user/public_html/wp-content/mu-plugins/fatal.php"
  data_archive "$home/fatal.zip"
  refused 'does not work, so legacy is unchanged.*missing_function' "$home/fatal.zip" "$home/renamed.sql"

  on_site_host mount -t tmpfs -o size=1m,mode=700 e2e-full /var/lib/vt-site/jobs
  refused 'no free disk space' "$home/legacy.tar"
  on_site_host umount /var/lib/vt-site/jobs
  expect_equal "$(site_field legacy .state)" active state

  show 0 sites delete legacy --yes --wait
  show 0 sites backups list legacy
  expect_text "$work/out" 'legacy +full +delete +completed'
}
