# Steps of e2e/sites.sh: the rules and the PHP version of an environment. They leave the site shop as they found it, but PHP 8.4 stays on its host.
# shellcheck shell=bash disable=SC2154,SC2016 # the lab sets the variables; PHP code and rules are in single quotes

# expect_answer 'STATUS X-CACHE LOCATION' CURL_ARGUMENT...: the first argument is a pattern. The response must have the header of step_rules.
expect_answer() {
  local got
  got=$(visit --globoff --path-as-is --output "$work/body" --dump-header "$work/headers" \
    --write-out '%{http_code} %header{x-cache} %header{location}' "${@:2}")
  [[ $got =~ ^$1 ]] || fail "curl ${*:2} answered '$got', not '$1'"
  expect_equal "$(grep -i '^X-Frame-Options' "$work/headers" | tr -d '\r')" 'X-Frame-Options: a "b"; } \n' "the header of ${*:2}"
}

# remove_file SITE[/ENV] PATH
remove_file() { on_site_host rm "/srv/vt/$(env_field "$1" .id)/current/$2"; }

step_rules() {
  local url path before
  url=$(env_field shop .url) before=$(site_field shop .settings)
  show 0 sites configure shop --page-cache on
  show 0 sites rules add shop --redirect '/blog/*' --to '/news/*' --status 302 --deny /xmlrpc.php --deny /wp-json/wp/v2/users \
    --deny /.well-known --deny '/a"; $b {' --header 'X-Frame-Options: a "b"; } \n' \
    --uncached-path /members.html --uncached-cookie 'member_*' --uncached-parameter gclid --wait
  show 2 sites rules add shop --redirect '/news/*' --to '/blog/*'
  expect_text "$work/err" 'loop'
  show 2 sites rules add shop --deny /.well-known/acme-challenge
  expect_text "$work/err" 'reserved'
  show 0 sites rules list shop
  expect_text "$work/out" '^redirect +/blog/\* +302 /news/\*'

  expect_answer "302 BYPASS $url/news/a%0d%0ab\?c=1$" "$url/blog/a%0d%0ab?c=1"
  for path in xmlrpc.php /xmlrpc.php %78mlrpc.php xmlrpc.php/a a/../xmlrpc.php wp-json/wp/v2/Users/1 index.php/wp-json/wp/v2/users \
    '?rest_route=/wp/v2/users' 'a%22;%20$b%20{' .well-known/a; do
    expect_answer 403 "$url/$path"
  done
  expect_answer 404 "$url/.well-known/acme-challenge/none"
  for path in wp-login.php wp-includes/js/wp-emoji.js '?rest_route=/wp/v2/posts'; do expect_answer 200 "$url/$path"; done
  expect_answer '200 MISS' "$url/?utm_source=a"
  expect_answer '200 HIT' "$url/?utm_source=b"
  expect_answer '200 BYPASS' "$url/?gclid=b"
  expect_answer '200 BYPASS' --cookie 'a=1; member_id=2' "$url/?utm_source=b"
  expect_answer '... MISS' "$url/guests.html"
  expect_answer '... BYPASS' "$url/members.html"
  show 0 sites health shop

  show 0 sites rules remove shop --deny /xmlrpc.php --wait
  expect_answer 405 "$url/xmlrpc.php"
  expect_answer 302 "$url/blog/"
  show 0 sites configure shop --page-cache "$(jq -r 'if .page_cache then "on" else "off" end' <<<"$before")"
  show 0 sites rules remove shop --redirect '/blog/*' --deny /wp-json/wp/v2/users --deny /.well-known --deny '/a"; $b {' \
    --header x-frame-options --uncached-path /members.html --uncached-cookie 'member_*' --uncached-parameter gclid --wait
  expect_equal "$(site_field shop .settings)" "$before" "the settings after the step"
}

# Gives the site host an apt source with PHP 8.4.
offer_second_php() {
  local repository
  repository=$(e2e/sites/build-php.sh)
  tar -C "$repository" -c . | on_site_host sh -ec 'mkdir -p /srv/apt-php && tar -x -C /srv/apt-php
    echo "deb [trusted=yes] file:/srv/apt-php ./" >/etc/apt/sources.list.d/php.list && apt-get update -qq'
}

# switch_under_load CODE VERSION: $work/answers gets a line for each request to shop during the job, with the version and the status.
switch_under_load() {
  local url visitor
  url=$(env_field shop .url)
  touch "$work/visiting"
  for _ in {1..5000}; do
    [ -e "$work/visiting" ] || break
    visit --write-out ' %{http_code}\n' "$url/version.php" 2>&1 || true
    sleep 0.1
  done >"$work/answers" &
  visitor=$!
  show "$1" sites configure shop --php-version "$2" --wait
  rm "$work/visiting"
  wait "$visitor"
}

expect_answers() { expect_equal "$(uniq "$work/answers" | paste -sd,)" "$1" "the answers during the job"; }

step_php_version() {
  local user plugins script='<?php require "wp-load.php"; echo PHP_MAJOR_VERSION, ".", PHP_MINOR_VERSION;'
  user=$(credential shop .ssh_user) plugins=/srv/vt/$(env_field shop .id)/current/wp-content/mu-plugins
  show 2 sites configure shop --php-version 8.3
  expect_text "$work/err" 'offers PHP 8\.2.*, but not 8\.3'
  offer_second_php
  show 0 sites hosts check web1
  show 0 sites hosts describe web1
  expect_text "$work/out" 'offered: 8\.2, 8\.4'

  put_file shop version.php <<<"$script"
  on_site_host runuser -u "$user" -- mkdir -p "$plugins"
  put_file shop wp-content/mu-plugins/old-code.php <<<'<?php PHP_VERSION_ID < 80400 || removed_function();'
  switch_under_load 9 8.4
  expect_text "$work/err" 'shop stays on PHP 8\.2: the health check failed on PHP 8\.4.*removed_function'
  expect_answers '8.2 200'
  expect_equal "$(site_field shop '"\(.php_version) \(.settings_pending) \(.state)"')" '8.2 false active' "shop after the refused switch"

  remove_file shop wp-content/mu-plugins/old-code.php
  switch_under_load 0 8.4
  expect_answers '8.2 200,8.4 200'
  expect_equal "$(site_field shop .php_version) $(site_field shop/staging .php_version)" '8.4 8.2' "the versions of shop and staging"
  prints '^PHP 8\.2' on_site_host php --version || fail "the host's default PHP has changed"
  prints '^PHP 8\.4' on_site_host runuser --login "$user" -c 'php --version' || fail "a shell of shop has another PHP version"
  prints '^ExecStart=/usr/bin/php8\.4 ' on_site_host systemctl cat "vt-cron-$user.service" || fail "cron has another PHP version"
  show 0 sites drift shop/staging
  # Other guards block, because shop has files that staging lacks.
  show 5 sites promote shop/staging --dry-run
  expect_text "$work/all" 'shop/staging runs PHP 8\.2 and shop runs PHP 8\.4'

  show 0 sites envs create shop/php --wait
  expect_equal "$(visit --user "$(credential shop/php '.basic_auth | "\(.user):\(.password)"')" "$(env_field shop/php .url)/version.php")" 8.4 \
    "the version of a new copy"
  show 0 sites envs delete shop/php --yes --skip-backup --wait

  switch_under_load 0 default
  expect_answers '8.4 200,8.2 200'
  remove_file shop version.php
  on_site_host rmdir --ignore-fail-on-non-empty "$plugins"
  expect_equal "$(on_site_host ls /etc/php/8.4/fpm/pool.d)" www.conf "the pools of PHP 8.4"
}
