# A step of e2e/sites.sh: the proof "no lost order", on the site that step_launch and step_promote_settings prepare.
# VT_E2E_ORDER_RATE is the number of writes a second, and VT_E2E_ORDER_CASES selects cases by a pattern of their names.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

store_sql() { lab_sql "$store_root" "$1"; }
store_counter() { store_sql "SELECT option_value FROM wp_options WHERE option_name = 'shop_counter'"; }
store_schema() { store_sql "SELECT option_value FROM wp_options WHERE option_name = 'shop_db_version'"; }
count_writes() { grep -Ec "$1" "$2" || true; }

start_customer() {
  rm -f "$work/stop-customer"
  on "$client_host" /usr/bin/python3 e2e/sites/customer.py "192.0.2.$site_host" "$store_url" "${VT_E2E_ORDER_RATE:-20}" "$work/stop-customer" \
    >"$work/case-writes" &
  customer=$!
}

# stop_customer paused|unpaused: requires that no request failed, and that the site has exactly the writes that it acknowledged in all cases so far.
stop_customer() {
  local paused failed increments
  touch "$work/stop-customer"
  wait "$customer"
  cat "$work/case-writes" >>"$work/writes"
  paused=$(count_writes ' paused$' "$work/case-writes") failed=$(count_writes ' failed' "$work/case-writes")
  say "     writes: $(count_writes ' stored$' "$work/case-writes") acknowledged, $paused paused, $failed failed"
  grep -q ' stored$' "$work/case-writes" || fail "no write was acknowledged"
  [ "$failed" = 0 ] || fail "requests failed: $(grep -m 3 ' failed' "$work/case-writes")"
  [ "$1" = "$([ "$paused" = 0 ] && echo unpaused || echo paused)" ] || fail "$paused requests were paused in a case that should be $1"

  store_sql "SELECT CONCAT('order ', token) FROM wp_wc_orders o JOIN wp_posts p ON p.ID = o.id AND post_title = token
    UNION ALL SELECT CONCAT('entry ', token) FROM form_entries" | sort >"$work/stored"
  sed -En 's/^((order|entry) .*) stored$/\1/p' "$work/writes" | sort | diff - "$work/stored" >&2 || fail "orders or entries are lost or duplicated"
  [ "$(store_sql 'SELECT sold FROM wp_shop_stock')" = "$(count_writes '^order ' "$work/stored")" ] || fail "the stock does not match the orders"
  increments=$(count_writes '^count .* stored$' "$work/writes")
  [ "$(store_counter)" = "$increments" ] || fail "the counter is $(store_counter) after $increments acknowledged increments"
}

# stage_shop SCHEMA_STEP [CODE]: installs a new version on staging, whose schema is that of production plus 0 or 1, and checks the drift.
stage_shop() {
  install_shop "$store_staging" "$(date +%s)" $(($(store_schema) + $1)) "${2:-}"
  expect_exit 0 operator sites drift store/staging
}

# Publishes a version with a schema change on the mirror.
publish_shop() {
  local version
  version=$(date +%s)
  mkdir -p "$work/shop/test-shop"
  shop_plugin "$version" $(($(store_schema) + 1)) >"$work/shop/test-shop/test-shop.php"
  (cd "$work/shop" && zip -qr "$home/mirror/plugin/test-shop.$version.zip" test-shop)
}

case_code() {
  stage_shop 0
  start_customer
  show 0 "${promote_shop[@]}" --wait
  stop_customer unpaused
}

case_settings() {
  in_wordpress "$store_staging" "update_option('blogname', 'Store $RANDOM');"
  stage_shop 0
  start_customer
  show 0 "${promote_shop[@]}" --option blogname --wait
  stop_customer unpaused
}

case_schema_update() {
  publish_shop
  start_customer
  show 0 sites update store --plugin test-shop --wait
  expect_text "$work/all" 'started a write pause'
  stop_customer paused
}

case_unhealthy_live() {
  stage_shop 0 "VT_REHEARSAL || add_action('wp_footer', fn () => missing());"
  start_customer
  show 9 "${promote_shop[@]}" --wait
  expect_text "$work/err" 'failed its health check and was rolled back'
  stop_customer unpaused
}

case_unhealthy_migration() {
  stage_shop 1 "VT_REHEARSAL || add_action('wp_footer', fn () => missing());"
  start_customer
  show 9 "${promote_shop[@]}" --wait
  expect_text "$work/err" 'code and database changes were undone'
  stop_customer paused
}

# kill_server_at JOB SHELL_CONDITION OLD_SCHEMA: kills the server as soon as the condition holds on the site host. The job must still succeed.
kill_server_at() {
  local schema=$3
  on_site_host timeout 600 sh -c "until $2; do sleep 0.05; done" || fail "the job did not reach: $2"
  stop_role KILL server
  start_server
  expect_within 300 serves
  show 0 jobs logs "$1" --follow
  [ "$2" = true ] || [ "$(job_field "$1" .attempt)" = 2 ] || fail "the kill did not interrupt the job"
  stop_customer paused
  [ "$(store_schema)" = $((schema + 1)) ] || fail "the schema change is not live"
  [ "$(on_site_host readlink "$store_root/current")" = "releases/$(current_release store)" ] || fail "the server has recorded another release"
}

case_kill_backup() {
  local schema
  schema=$(store_schema)
  publish_shop
  start_customer
  kill_server_at "$(queue_job sites update store --plugin test-shop)" "pgrep -f 'vt-site [s]end export' >/dev/null" "$schema"
}

# kill_promotion [LOG_TEXT]: kills the server when a promotion with a schema change logs the text, or else as soon as it is queued.
kill_promotion() {
  local schema job condition=true
  schema=$(store_schema)
  stage_shop 1
  start_customer
  job=$(queue_job "${promote_shop[@]}")
  [ $# = 0 ] || condition="grep -qs '$1' /run/vt-site/runs/$job/*/log"
  kill_server_at "$job" "$condition" "$schema"
}

case_kill_queued() { kill_promotion; }
case_kill_build() { kill_promotion 'building the release'; }
case_kill_rehearsal() { kill_promotion 'on a copy of the database'; }
case_kill_pause() { kill_promotion 'started a write pause'; }
case_kill_reopened() { kill_promotion 'lifted the write pause'; }

step_no_lost_order() {
  local name store_root store_staging store_url customer
  local promote_shop=(sites promote store/staging --overwrite plugin/test-shop --backup)
  store_root=$(env_root store) store_staging=$(env_root store/staging) store_url=$(env_field store .url)
  store_sql "TRUNCATE wp_wc_orders; TRUNCATE form_entries; UPDATE wp_shop_stock SET sold = 0;
    UPDATE wp_options SET option_value = 0 WHERE option_name = 'shop_counter'"
  : >"$work/writes"
  for name in code settings schema_update unhealthy_live unhealthy_migration kill_{queued,backup,build,rehearsal,pause,reopened}; do
    [[ $name =~ ^(${VT_E2E_ORDER_CASES:-.*})$ ]] || continue
    say "   $name"
    "case_$name"
  done
}
