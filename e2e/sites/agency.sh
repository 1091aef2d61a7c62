# Steps of e2e/sites.sh: the site "agency", which comes from an Apache host with protected files, salts, latin1 tables and busy plugins.
# shellcheck shell=bash disable=SC2154,SC2016 # the lab sets the variables; inner shells and PHP code are in single quotes

# as_site_user ROOT COMMAND...: runs in the web root, as an SSH session would.
as_site_user() { on_site_host sh -ec 'cd "$1/current"; user=$(stat -c %G "$1"); shift; runuser -u "$user" -- "$@"' sh "$@"; }

expect_old_settings() { expect_equal "$(visit "$1/?settings")" "it's \$alt|abc-123|Café|Müller|é $1/a" "the settings of the old host"; }

step_agency_import() {
  local account=$work/account root=$work/account/public_html url named
  mkdir -p "$root"/wp-content/{mu-plugins,themes/plain,uploads/board,gallery} "$account/.htpasswds"
  cp e2e/sites/fixtures/agency.php "$root/wp-content/mu-plugins/"
  echo '/* Theme Name: Plain */' >"$root/wp-content/themes/plain/style.css"
  echo '<html><body>Agency</body></html>' >"$root/wp-content/themes/plain/index.php"
  echo photo | tee "$root/wp-content/gallery/a.txt" >"$root/wp-content/uploads/board/a.txt"
  printf '%s\n' 'Redirect 301 /offer /sale' 'php_value memory_limit 1G' >"$root/.htaccess"
  printf '%s\n' 'AuthUserFile /home/acme/.htpasswds/board' 'Require valid-user' >"$root/wp-content/uploads/board/.htaccess"
  echo "ann:$(openssl passwd -apr1 -stdin <<<right)" >"$account/.htpasswds/board"
  ln -sfn /etc/apache2/logs "$account/access-logs"
  printf '%s\n' "<?php define('LOGGED_IN_KEY', 'it\\'s \$alt'); define('GALLERY_LICENSE', 'abc-123'); define('WP_CACHE', true);" >"$root/wp-config.php"

  operator sites get agency >/dev/null 2>&1 || show 0 sites create agency --wait
  operator sites db export agency --file - >"$account/site.sql"
  cat >>"$account/site.sql" <<'SQL'
UPDATE wp_options SET option_value = 'https://old.example' WHERE option_name IN ('home', 'siteurl');
UPDATE wp_options SET option_value = 'plain' WHERE option_name IN ('template', 'stylesheet');
UPDATE wp_posts SET post_content = '';
ALTER TABLE wp_posts CONVERT TO CHARACTER SET latin1;
UPDATE wp_posts SET post_excerpt = '写真';
SET NAMES latin1;
UPDATE wp_posts SET post_title = 'Café';
REPLACE INTO wp_usermeta VALUES (1000, 1, 'card', 'a:2:{i:0;s:7:"Müller";i:1;s:24:"é https://old.example/a";}');
SQL
  tar -C "$work" -czf "$home/agency.tar.gz" account
  show 0 sites import agency "$home/agency.tar.gz" --skip-backup --yes --wait
  for named in account/access-logs WP_CACHE '\.htaccess: php_value is ignored \(line 2\)' 'DB_CHARSET is latin1' 'question marks'; do
    expect_text "$work/all" "warning.*$named"
  done
  expect_no_match -F -e abc-123 -e '$alt' "$work/all" "$home/server.log"
  url=$(env_field agency .url)
  expect_old_settings "$url"
  expect_redirect "$url/offer?a=1" "$url/sale?a=1"
  expect_response 401 --user ann:wrong "$url/wp-content/uploads/board/a.txt"
  expect_response 200 --anyauth --user ann:right "$url/wp-content/uploads/board/a.txt"
  expect_response 401 "$url/wp-content/uploads/board/a.txt"
}

step_private_content() {
  local url root path
  url=$(env_field agency .url) root=$(data_root agency)
  show 0 sites configure agency --page-cache on --persistent-dir invoices --wait
  for path in '' members members flushed flushed; do expect_response '200 MISS' "$url/$path"; done
  expect_response '200 HIT' "$url/"
  for path in '?utm_source=a' 'form?gclid=1' 'form?gclid=1'; do expect_response '200 MISS' "$url/$path"; done
  expect_response '200 HIT' "$url/?utm_source=b&fbclid=1"
  expect_response '200 BYPASS' "$url/?utm_source=b&s=1"
  expect_response '200 BYPASS' --cookie wordpress_logged_in_1=a "$url/?utm_source=b"
  prints 'Cache-Control: max-age=3600' visit --head "$url/wp-content/themes/plain/style.css" || fail "a style sheet has no cache header"
  prints 'Cache-Control: private' visit --head --user ann:right "$url/wp-content/uploads/board/a.txt" || fail "a CDN may store a protected file"

  # Without an .htaccess file in the web root, nginx must find the deeper one, although it cannot read it.
  as_site_user "$root" sh -ec 'mv .htaccess .off; mkdir -p dup-installer wp-content/uploads/forms/2030; touch dup-installer/a installer.php
    cd wp-content/uploads/forms; echo paid >2030/a.txt; umask 077; echo "deny from all" >.htaccess'
  for path in wp-content/uploads/{forms,%66orms,/forms,board/../forms}/2030/a.txt dup-installer/a installer.php wp-content/wflogs/last-request; do
    expect_response 403 --path-as-is "$url/$path"
  done
  expect_equal "$(visit "$url/purchase")" paid "the download that PHP allowed"
  as_site_user "$root" mv .off .htaccess

  prints 'nginx: master' on_site_host systemctl status nginx || fail "root does not see nginx"
  as_site_user "$root" sh -c 'ps -eo args; systemctl status nginx || true' >"$work/out" 2>&1
  expect_text "$work/out" '^ps -eo args'
  expect_no_text "$work/out" 'nginx: master'
}

step_inert_copy() {
  local live copy url probe='$_SERVER["HTTP_HOST"] = "cli"; require "wp-load.php"; wp_schedule_single_event(1, "renew");
    echo (int) (bool) wp_get_ready_cron_jobs(), apply_filters("action_scheduler_queue_runner_concurrent_batches", 1),
      (int) (bool) @fsockopen("[fd99::1]", 8090), (int) (bool) @fsockopen("127.0.0.1", 80), " ",
      wp_remote_retrieve_response_code(wp_remote_get("http://localhost/"));'
  live=$(data_root agency)
  show 0 sites envs create agency/staging --wait
  show 0 sites configure agency/staging --basic-auth off --wait
  copy=$(data_root agency/staging) url=$(env_field agency/staging .url)
  expect_old_settings "$url"
  expect_response 200 "$url/wp-content/gallery/a.txt"
  expect_response 403 "$url/wp-cron.php"
  expect_equal "$(as_site_user "$live" php -r "$probe")" '1111 404' "what production can do"
  # The rules return when the firewall starts, as it does at boot.
  on_site_host systemctl restart nftables fail2ban
  expect_equal "$(as_site_user "$copy" php -r "$probe")" '0000 404' "what the copy can do"
  expect_exit 75 as_site_user "$copy" sendmail a@example.test
  expect_text "$work/err" 'not allowed to submit mail'
  show 0 sites updates list agency/staging

  as_site_user "$copy" sh -ec 'echo new >new.txt; mkdir invoices; echo test >invoices/1.txt'
  show 0 sites drift agency/staging
  url=$(env_field agency .url)
  expect_old_settings "$url"
  as_site_user "$live" sh -ec 'mkdir invoices; echo real >invoices/1.txt'
  show 0 sites promote agency/staging --backup --wait
  expect_equal "$(visit "$url/new.txt" "$url/invoices/1.txt" "$url/wp-content/gallery/a.txt" | xargs)" 'new real photo' "the promoted site"
}

step_recovery() {
  local backup url
  show 0 sites backups create agency --wait
  backup=$(grep -om1 'sbak_[0-9a-z]*' "$work/out")
  show 0 sites delete agency --skip-backup --yes --wait
  show 0 sites create agency --wait
  show 0 sites backups restore "$backup" --to agency --skip-backup --yes --wait
  url=$(env_field agency .url)
  expect_old_settings "$url"
  expect_equal "$(visit "$url/invoices/1.txt" "$url/wp-content/gallery/a.txt" | xargs)" 'real photo' "the persistent directories"
  expect_response 401 "$url/wp-content/uploads/board/a.txt"
}

step_trusted_proxy() {
  local url proxy=192.0.2.$client_host visitor=(--header 'X-Forwarded-For: 198.51.100.1, 198.51.100.7')
  url=$(env_field agency .url)
  expect_equal "$(visit "${visitor[@]}" "$url/?address")" "$proxy" "the address from a proxy that is not trusted"
  show 0 sites settings set --trusted-proxy "$proxy"
  expect_within 300 no_unfinished_job
  expect_equal "$(visit "${visitor[@]}" "$url/?address")" 198.51.100.7 "the visitor's address"
  visit --data 'log=nobody&pwd=wrong' "$url/wp-login.php?[1-10]" >/dev/null
  visit --data 'log=nobody&pwd=wrong' "${visitor[@]}" "$url/wp-login.php?[1-10]" >/dev/null
  expect_within 60 prints '429 Too Many' visit "${visitor[@]}" "$url/"
  expect_response 200 "$url/"
  # fail2ban would count the proxy's failed logins once it is no longer trusted.
  on_site_host truncate --size 0 /var/log/nginx/vt-failed-logins.log
  on_site_host fail2ban-client unban --all >/dev/null
  expect_response 200 "${visitor[@]}" "$url/"
  show 0 sites settings set --unset trusted_proxies
  show 0 sites delete agency --skip-backup --yes --wait
}
