# Steps of e2e/sites.sh: the shop "market" is imported, moves between two hosts under orders, and is recovered after its host is destroyed.
# shellcheck shell=bash disable=SC2154,SC2016 # the lab sets the variables; inner shells and PHP code are in single quotes

market_domain=market.example.test
market_url=https://$market_domain

host_number() { if [ "$1" = web1 ]; then echo "$first_site_host"; else echo "$second_site_host"; fi; }
# at HOST COMMAND...: runs a function of this journey against web1 or web2.
at() { site_host=$(host_number "$1") "${@:2}"; }

point_dns() {
  on "$services_host" curl -sf -g --max-time 5 'http://[::1]:8055/clear-a' -d "{\"host\": \"$1\"}"
  dns_record a "$1" "192.0.2.$(host_number "$2")"
}

expect_market() {
  local uploads=$market_url/wp-content/uploads
  expect_equal "$(browse "$market_url/?vault")" 'sk_live_4242|abc-123' "the encrypted setting and the constant"
  expect_response 403 "$uploads/woocommerce_uploads/book.txt"
  expect_response 200 "$uploads/cover.txt"
  expect_redirect "$market_url/offer" "$market_url/sale"
}

expect_market_on() {
  expect_equal "$(operator sites list | awk '$2 == "market" || $1 == "market"' | grep -o 'active  *web[12]' | xargs)" "active $1" "the state and host"
  at "$1" expect_market
}

# Visitors use the address of web1 throughout, as if DNS had not changed.
start_market_orders() {
  # shellcheck disable=SC2034 # the functions of orders.sh read them
  store_root=$(env_root market) store_url=$market_url
  if [ "${market_ledger:-}" != open ]; then
    at "$1" store_sql "TRUNCATE wp_wc_orders; TRUNCATE form_entries; UPDATE wp_shop_stock SET sold = 0;
      UPDATE wp_options SET option_value = 0 WHERE option_name = 'shop_counter'"
    : >"$work/writes"
    market_ledger=open
  fi
  SSL_CERT_FILE=$home/services/pebble-root.pem VT_E2E_ORDER_RATE=${VT_E2E_ORDER_RATE:-6} start_customer
}

# stop_market_orders HOST: orders must resume before they are compared with the database on that host.
stop_market_orders() {
  expect_within 120 prints ' stored$' tail -n 1 "$work/case-writes"
  at "$1" stop_customer paused
}

step_second_host() {
  local n
  need_pebble
  sitehost_up "$second_site_host" installed
  show 0 sites hosts add web2 --address "192.0.2.$second_site_host" --user admin
  sitehost_authorize "$second_site_host" "$(operator sites hosts describe web2 --json | jq -r .item.public_key)"
  show 0 sites hosts provision web2 --wait
  # Hosts trust the root of a public CA.
  for n in web1 web2; do
    at $n on_site_host sh -ec 'cat >/usr/local/share/ca-certificates/pebble.crt; update-ca-certificates >/dev/null' <"$home/services/pebble-root.pem"
  done
}

step_shop_import() {
  local site=$work/market root secret
  mkdir -p "$site"/wp-content/{mu-plugins,themes/plain,uploads/woocommerce_uploads,plugins/test-shop}
  cp e2e/sites/fixtures/vault.php "$site/wp-content/mu-plugins/"
  cp e2e/sites/fixtures/test-shop.php "$site/wp-content/plugins/test-shop/"
  echo '<?php isset($_GET["address"]) && exit($_SERVER["REMOTE_ADDR"]);' >"$site/wp-content/mu-plugins/address.php"
  echo '/* Theme Name: Plain */' >"$site/wp-content/themes/plain/style.css"
  echo '<html><body>Market</body></html>' >"$site/wp-content/themes/plain/index.php"
  echo paid | tee "$site/wp-content/uploads/cover.txt" >"$site/wp-content/uploads/woocommerce_uploads/book.txt"
  echo 'deny from all' >"$site/wp-content/uploads/woocommerce_uploads/.htaccess"
  echo 'Redirect 301 /offer /sale' >"$site/.htaccess"
  echo "<?php define('AUTH_KEY', 'old key'); define('AUTH_SALT', 'old salt'); define('SHOP_LICENSE', 'abc-123');" >"$site/wp-config.php"
  secret=$(printf sk_live_4242 | openssl enc -aes-256-cbc -base64 -K "$(printf 'old keyold salt' | sha256sum | cut -c1-64)" -iv "$(printf '%032d' 0)")

  point_dns $market_domain web1
  show 0 sites create market --host web1 --domain $market_domain --wait
  operator sites db export market --file - >"$site/site.sql"
  cat >>"$site/site.sql" <<SQL
UPDATE wp_options SET option_value = 'https://old.example' WHERE option_name IN ('home', 'siteurl');
UPDATE wp_options SET option_value = 'plain' WHERE option_name IN ('template', 'stylesheet');
INSERT INTO wp_options (option_name, option_value) VALUES ('vault', '$secret');
SQL
  tar -C "$work" -czf "$home/market.tar.gz" market
  show 0 sites import market "$home/market.tar.gz" --skip-backup --yes --wait
  expect_within 400 prints "^$market_url\$" env_field market .url
  root=$(env_root market)
  in_wordpress "$root" 'activate_plugin("test-shop/test-shop.php");'
  show 0 sites configure market --page-cache on --object-cache on --wait
  show 0 sites envs create market/staging --wait
  expect_market_on web1
}

step_failed_move() {
  at web2 on_site_host touch /etc/vault-unsupported
  start_market_orders web1
  show 9 sites move market --to web2 --skip-backup --wait
  expect_text "$work/err" 'market does not work on the new host: .*vault_unsupported'
  stop_market_orders web1
  expect_market_on web1
  expect_response 401 "$(env_field market/staging .url)/"
  at web2 on_site_host rm /etc/vault-unsupported
  expect_exit 0 at web2 on_site_host ls /srv/vt
  expect_equal "$(<"$work/out")" '' "what the failed move left on web2"
}

step_move() {
  local root job before
  root=$(env_root market)
  market_secrets() { operator sites credentials market/staging --json | jq -c '.item | [.basic_auth, .database]' && operator sites deploy-key market; }
  before=$(market_secrets)
  as_site "$root" sh -ec 'cd wp-content/uploads; mkdir old; echo a | tee old/renamed.txt deleted.txt "$(printf "caf\351")" >changed.txt'
  start_market_orders web1
  job=$(queue_job sites move market --to web2)
  say "   files change after the first pass"
  at web2 on_site_host timeout 900 sh -c "until [ -d $root/arriving ]; do sleep 0.1; done" || fail "the first pass did not arrive"
  as_site "$root" sh -ec 'cd wp-content/uploads; mv old new; rm deleted.txt; touch -r changed.txt time; echo b >changed.txt; touch -r time changed.txt'
  show 0 sites jobs logs "$job" --follow
  stop_market_orders web2
  say "     $(job_field "$job" '.result | tojson')"
  expect_equal "$(job_field "$job" '.result.warnings | length')" 0 "the number of warnings"
  expect_market_on web2
  expect_equal "$(at web2 as_site "$root" sh -c 'cd wp-content/uploads; cat new/renamed.txt changed.txt caf?; ls -d old deleted.txt 2>/dev/null' | xargs)" \
    'a b a' "the files that changed during the move"
  expect_equal "$(market_secrets)" "$before" "the passwords and the deploy key"
  expect_exit 0 on_site_host test ! -e "$root"

  say "   web1 forwards"
  expect_market
  expect_equal "$(browse "$market_url/?address")" "192.0.2.$client_host" "the visitor's address"
  expect_response 401 "$(env_field market/staging .url)/"
  expect_within 120 prints "$market_domain +primary +wrong +active" operator sites domains list market
  show 0 sites domains list market
  expect_text "$work/all" "$market_domain A 192.0.2.$second_site_host"
  expect_exit 0 at web2 on_site_host systemd-run --quiet --wait --pipe --property="$(at web2 on_site_host systemctl show --property=Environment certbot.service)" \
    certbot renew --force-renewal --no-random-sleep-on-renew
  show 0 sites drift market/staging
  show 0 sites releases market
}

# move_with_kill FROM TO LOG_TEXT: kills the server when a step on FROM logs the text.
move_with_kill() {
  local job
  start_market_orders "$1"
  job=$(queue_job sites move market --to "$2" --skip-backup)
  at "$1" on_site_host timeout 900 sh -c "until grep -qs '$3' /run/vt-site/runs/$job/*/log; do sleep 0.1; done" || fail "the job did not log: $3"
  stop_role KILL server
  start_server
  expect_within 300 serves
  show 0 sites jobs logs "$job" --follow
  expect_equal "$(job_field "$job" .attempt)" 2 "the attempts of the job"
  stop_market_orders "$2"
  expect_market_on "$2"
}

step_interrupted_moves() {
  show 0 sites envs delete market/staging --skip-backup --yes --wait
  move_with_kill web2 web1 'started a write pause'
  move_with_kill web1 web2 'forwarding requests'
}

step_lost_host() {
  local root orders
  root=$(env_root market)
  point_dns $market_domain web2
  point_dns diary.example.test web2
  show 0 sites envs create market/staging --wait
  show 0 sites create diary --host web2 --domain diary.example.test --wait
  expect_within 400 prints '^https:' env_field diary .url
  show 0 sites backups create diary --wait
  show 0 sites backups create market --wait
  at web2 browse --data token=after-the-full-backup "$market_url/?shop=order"
  show 0 sites backups create market --scope db --wait
  orders=$(at web2 lab_sql "$root" 'SELECT token FROM wp_wc_orders ORDER BY id')
  grep -q after-the-full-backup <<<"$orders" || fail "the last order was not stored"
  show 5 sites hosts recover web2 --to web1 --yes --wait
  expect_text "$work/err" 'vt sites move diary --to web1'

  say "   web2 is destroyed"
  sitehost_down "$second_site_host"
  mv "$home/sitehost-$second_site_host" "$home/lost-disk"
  show 0 sites hosts recover web2 --to web1 --yes --wait
  expect_text "$work/out" '^market +restored'
  expect_text "$work/out" '^market/staging +(copied|restored)'
  expect_market_on web1
  expect_equal "$(lab_sql "$root" 'SELECT token FROM wp_wc_orders ORDER BY id')" "$orders" "the orders"
  say "     $(wc -l <<<"$orders") orders were recovered"
  point_dns $market_domain web1
  point_dns diary.example.test web1
  expect_within 400 prints 'correct +active' operator sites domains list diary
  expect_within 60 browse --fail --output /dev/null https://diary.example.test/
  show 0 sites backups create market --wait
}

fenced() { prints '^true$' newest_jobs 'any(.type == "host_fence" and .status == "succeeded")'; }

step_returned_host() {
  mv "$home/lost-disk" "$home/sitehost-$second_site_host"
  sitehost_up "$second_site_host" installed
  show 0 sites hosts check web2
  expect_within 300 fenced
  at web2 expect_response 503 --data token=stale "$market_url/?shop=order"
  at web2 lab_sql "$(env_root market)" 'SELECT token FROM wp_wc_orders' | grep after-the-full-backup >/dev/null || fail "the outdated copy was deleted"
  expect_market_on web1

  show 0 sites delete market --skip-backup --yes --wait
  show 0 sites delete diary --skip-backup --yes --wait
  show 0 sites hosts remove web2 --yes
  sitehost_down "$second_site_host"
}
