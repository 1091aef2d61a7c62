# Steps of e2e/sites.sh: the daily tools, on the site "daily" of domains.sh.
# shellcheck shell=bash disable=SC2154,SC2016 # the lab sets the variables; PHP code is in single quotes

credential() { operator sites credentials "$1" --json | jq -r ".item | $2"; }
wp_eval() { operator sites wp "$1" -- eval "$2"; }
need_daily_staging() { operator sites get daily/staging >/dev/null 2>&1 || show 0 sites envs create daily/staging --wait; }

need_wp_cli() {
  need_daily_site
  if on_site_host test -e /usr/local/bin/wp; then return; fi
  show 125 sites wp daily -- exit 0
  expect_text "$work/err" 'WP-CLI is not installed'
  cp e2e/sites/fixtures/wp-cli-stand-in.php "$home/mirror/wp-cli.phar"
  show 0 sites settings set --wp-cli-sha256 "$(sha256sum <"$home/mirror/wp-cli.phar" | cut -d' ' -f1)"
  expect_within 300 no_unfinished_job
}

# put_file SITE[/ENV] PATH: writes standard input to the web root as the environment's user.
put_file() {
  local root
  root=/srv/vt/$(env_field "$1" .id </dev/null)/current
  on_site_host sh -c 'runuser -u "$(stat -Lc %U "$1")" -- tee "$1/$2" >/dev/null' sh "$root" "$2"
}

# expect_response 'STATUS X-CACHE' CURL_ARGUMENT...: the first argument is a pattern.
expect_response() {
  local got
  got=$(browse --output "$work/body" --write-out '%{http_code} %header{x-cache}' "${@:2}")
  [[ $got =~ ^$1 ]] || fail "curl ${*:2} answered '$got', not '$1'"
}

step_wp_cli() {
  need_wp_cli
  show 0 sites wp daily -- eval 'echo get_option("blogname"), " as ", trim(`id -un`), " $(date) {{ 7 * 7 }}";'
  expect_text "$work/out" '^daily as wp_[0-9a-f]+ \$\(date\) \{\{ 7 \* 7 \}\}$'
  show 3 sites wp daily -- exit 3
  expect_text "$work/err" '^exiting$'
  expect_equal "$(operator sites wp daily -- db query <<<'SELECT 6 * 7')" 42 "the query from standard input"
  expect_equal "$({ operator sites wp daily -- eval 'echo fgets(STDIN), "-";' && cat; } <<<unread)" -unread "input that was not asked for"
  expect_equal "$(operator sites wp daily --stdin -- eval 'echo fgets(STDIN);' <<<passed)" passed "the input with --stdin"
  expect_within 120 prints 'senv_[0-9a-z]+ wp exit' operator audit query --action site_envs.wp --json
}

step_magic_login() {
  local link url stored
  need_daily_site
  url=$(env_field daily .url)
  link=$(operator sites login daily 2>/dev/null)
  # The certificate is verified by the step "domain". This profile does not have Pebble's root.
  expect_exit 0 on "$client_host" timeout 300 chromium --headless --no-sandbox --disable-gpu --disable-quic --no-first-run --disable-sync \
    --disable-background-networking --disable-component-update --user-data-dir="$work/chromium" --ignore-certificate-errors \
    --host-resolver-rules="MAP ${url#*//} 192.0.2.$site_host, MAP * ~NOTFOUND" --virtual-time-budget=10000 --dump-dom "$link"
  expect_text "$work/out" '<title>Dashboard'
  expect_text "$work/out" 'Howdy, <span class="display-name">admin'
  expect_response 403 --data "token=${link#*#}" "$url/vt-login"
  expect_within 30 prints 'POST /vt-login' operator sites logs daily --log access
  expect_no_match -qF -- "${link#*#}" "$home"/*.log
  stored=(/var/log "/srv/vt/$(env_field daily .id)"/{logs,tmp})
  expect_exit 0 on_site_host grep -rqF 'POST /vt-login' "${stored[@]}"
  expect_exit 1 on_site_host grep -rqF -- "${link#*#}" "${stored[@]}"

  link=$(operator sites login daily 2>/dev/null)
  on_site_host sh -c 'sed -i "s/\"expires\":[0-9.]*/\"expires\":1/" "$1"/tmp/login-tokens/*' sh "/srv/vt/$(env_field daily .id)"
  expect_response 403 --data "token=${link#*#}" "$url/vt-login"
}

step_caches() {
  local url request
  need_wp_cli
  url=$(env_field daily .url)
  show 0 sites cache enable daily --page --object --wait
  expect_response '200 MISS' "$url/"
  expect_response '200 HIT' "$url/"
  for request in --data=a --user=a:b --cookie=wordpress_logged_in_1=a --cookie=comment_author_1=a --cookie=woocommerce_items_in_cart=1; do
    expect_response '200 BYPASS' "${request%%=*}" "${request#*=}" "$url/"
  done
  for request in wp-admin/ wp-json/ '?wc-ajax=cart' wp-login.php; do expect_response '... BYPASS' "$url/$request"; done

  wp_eval daily 'wp_mkdir_p(WPMU_PLUGIN_DIR);'
  put_file daily wp-content/mu-plugins/private-pages.php <<<'<?php
    if ($_SERVER["REQUEST_URI"] === "/sets-cookie") { setcookie("a", "b"); exit; }
    if ($_SERVER["REQUEST_URI"] === "/no-cache") { header("Cache-Control: no-cache"); exit; }'
  for request in sets-cookie sets-cookie no-cache no-cache; do expect_response '200 MISS' "$url/$request"; done

  wp_eval daily 'wp_insert_post(["post_title" => "Fresh from the oven", "post_status" => "publish"]);'
  expect_response '200 MISS' "$url/"
  expect_text "$work/body" 'Fresh from the oven'
  expect_response '200 HIT' "$url/"

  wp_eval daily 'wp_cache_set("visits", 41, "e2e");'
  [ "$(wp_eval daily 'echo wp_cache_incr("visits", 1, "e2e");')" = 42 ] || fail "the object cache did not retain a value"
  show 0 sites cache purge daily --wait
  expect_response '200 MISS' "$url/"
  [ "$(wp_eval daily 'var_export(wp_cache_get("visits", "e2e"));')" = false ] || fail "the purge left a value in the object cache"
}

step_isolation() {
  local url other user path script=wp-includes/js/wp-emoji.js
  need_wp_cli
  need_daily_staging
  url=$(env_field daily .url) other=/srv/vt/$(env_field daily/staging .id) user=$(credential daily/staging .ssh_user)
  show 0 sites cache enable daily --page --object --wait
  show 0 sites configure daily/staging --page-cache on --object-cache on --basic-auth off --wait
  expect_response '200 MISS' "$(env_field daily/staging .url)/"

  put_file daily isolation.php <e2e/sites/fixtures/isolation.php
  expect_response 200 "$url/isolation.php?root=$other&user=$user"
  expect_text "$work/body" '^own:config own:files own:database own:redis-key own:compiled-script $'

  # nginx can read both environments, but does not follow a link from one into the other.
  wp_eval daily "symlink('$other/current/$script', ABSPATH . 'other.js'); symlink(ABSPATH . '$script', ABSPATH . 'own.js');"
  expect_response 200 "$url/own.js"
  expect_response 200 "$(env_field daily/staging .url)/$script"
  expect_response '40[34]' "$url/other.js"
  wp_eval daily 'do_action("vt_purge_page_cache");'
  expect_response '200 HIT' "$(env_field daily/staging .url)/"

  for path in .env dump.sql backup.zip wp-config.php.bak wp-content/debug.log wp-content/uploads/script.php; do
    put_file daily $path <<<'<?php echo "secret";'
    expect_response 403 "$url/$path"
  done
}

step_sftp() {
  local sftp
  need_daily_site
  ssh-keygen -q -t ed25519 -N '' -C laptop -f "$work/key"
  sftp=(on "$client_host" sftp -F none -i "$work/key" -o IdentitiesOnly=yes -o StrictHostKeyChecking=accept-new -o "UserKnownHostsFile=$work/known_hosts"
    -b "$work/batch" "$(credential daily .ssh_user)@192.0.2.$site_host")
  echo 'uploaded by SFTP' >"$work/note.txt"
  echo "put $work/note.txt shared/uploads/note.txt" >"$work/batch"
  expect_refusal 255 'Permission denied' "${sftp[@]}"
  show 2 sites keys add daily "$work/key"
  expect_text "$work/err" 'private key'
  show 0 sites keys add daily "$work/key.pub" --wait
  show 0 sites keys list daily
  grep -qF "$(ssh-keygen -lf "$work/key.pub" | cut -d' ' -f2)" "$work/out" || fail "the key's fingerprint is not listed"
  expect_exit 0 "${sftp[@]}"
  expect_response 200 "$(env_field daily .url)/wp-content/uploads/note.txt"
  expect_text "$work/body" 'uploaded by SFTP'
  show 0 sites keys remove daily laptop --wait
  expect_refusal 255 'Permission denied' "${sftp[@]}"
}

step_cron() {
  local schedule='$id = wp_insert_post(["post_title" => "Scheduled", "post_status" => "future", "post_date_gmt" => gmdate("Y-m-d H:i:s", time() + 600)]);
    $GLOBALS["wpdb"]->update($GLOBALS["wpdb"]->posts, ["post_date_gmt" => gmdate("Y-m-d H:i:s", time() - 60)], ["ID" => $id]);
    clean_post_cache($id); wp_clear_scheduled_hook("publish_future_post", [$id]); wp_schedule_single_event(time(), "publish_future_post", [$id]); echo $id;'
  local staged live
  need_wp_cli
  need_daily_staging
  staged=$(wp_eval daily/staging "$schedule") live=$(wp_eval daily "$schedule")
  expect_within 240 prints '^200$' browse --output /dev/null --location --write-out '%{http_code}' "$(env_field daily .url)/?p=$live"
  [ "$(wp_eval daily/staging "echo get_post_status($staged);")" = future ] || fail "cron ran on staging"
}

step_mail() {
  need_wp_cli
  need_daily_staging
  on_site_host systemd-run --quiet --collect --unit=e2e-relay smtp-sink -u nobody -D /tmp/relayed-mail 127.0.0.1:2525 5
  show 0 sites settings set --smtp-host 127.0.0.1 --smtp-port 2525
  expect_within 300 no_unfinished_job
  wp_eval daily/staging 'wp_mail("a@example.test", "From staging", "."); mail("a@example.test", "From staging", ".");'
  put_file daily send.php <<<'<?php require "wp-load.php"; wp_mail("a@example.test", "From production", ".");'
  expect_response 200 "$(env_field daily .url)/send.php"
  expect_within 120 prints 'Subject: From production' on_site_host cat /tmp/relayed-mail
  expect_exit 0 on_site_host cat /tmp/relayed-mail
  expect_no_text "$work/out" 'From staging'
  show 0 sites logs daily/staging
  expect_text "$work/out" 'outgoing mail is off.*From staging'
  on_site_host systemctl stop e2e-relay
  show 0 sites settings set --unset smtp_host --unset smtp_port
  expect_within 300 no_unfinished_job
}

step_php_limits() {
  need_daily_site
  show 0 sites configure daily --php-memory 128 --php-upload 2 --php-max-execution 20 --wait
  put_file daily limits.php <<<'<?php echo implode(" ", array_map("ini_get", ["memory_limit", "upload_max_filesize", "max_execution_time"]));
    isset($_GET["exceed"]) && str_repeat("x", 200 << 20);'
  expect_response 200 "$(env_field daily .url)/limits.php"
  expect_text "$work/body" '^128M 2M 20$'
  head -c 4M /dev/zero >"$work/large"
  expect_response 413 --data-binary "@$work/large" "$(env_field daily .url)/limits.php"
  expect_response '...' "$(env_field daily .url)/limits.php?exceed"
  show 0 sites logs daily --lines 5
  expect_text "$work/out" 'Allowed memory size of 134217728 bytes exhausted'
}
