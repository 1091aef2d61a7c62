# Steps of e2e/sites.sh: domains and certificates. They use the site "daily", so that the URL of "shop" does not change.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

need_daily_site() { operator sites get daily >/dev/null 2>&1 || show 0 sites create daily --wait; }

need_pebble() {
  [ -f "$home/pebble.pid" ] || start_pebble
  operator sites settings set --acme-ca-file "$home/services/ca.pem" --acme-email ops@example.test >/dev/null
}

# browse CURL_ARGUMENT...: like visit, and trusts the certificates that Pebble issues.
browse() {
  local roots=$home/services/pebble-root.pem
  if [ -f "$roots" ]; then visit --cacert "$roots" "$@"; else visit "$@"; fi
}

# expect_redirect URL LOCATION
expect_redirect() {
  local got
  got=$(browse --output /dev/null --write-out '%{http_code} %{redirect_url}' "$1")
  [ "$got" = "301 $2" ] || fail "$1 answered '$got', not a redirect to $2"
}

step_domain() {
  local domain=daily.example.test preview
  need_daily_site
  need_pebble
  preview=$(env_field daily .url)

  show 0 sites domains add daily $domain --primary --wait
  expect_text "$work/out" 'DNS is wrong, TLS is pending'
  expect_text "$work/out" "$domain A 192.0.2.$site_host"
  show 5 sites domains primary daily $domain
  [ "$(site_field daily .url)" = "$preview" ] || fail "the site moved to a domain without DNS"

  # No further command: the server notices the record, obtains the certificate and moves the site.
  dns_record a $domain "192.0.2.$site_host"
  expect_within 400 prints "^https://$domain\$" env_field daily .url
  expect_exit 0 on "$client_host" curl -sS --fail --max-time 60 --cacert "$home/services/pebble-root.pem" "https://$domain/sample-page/"
  # The text of this page has a link to wp-admin.
  expect_text "$work/out" "https://$domain/wp-admin/"
  expect_no_match -F "${preview#*//}" "$work/out"
  expect_redirect "http://$domain/a?b=c" "https://$domain/a?b=c"
  expect_redirect "$preview/a" "https://$domain/a"
  show 0 sites domains list daily
  expect_text "$work/out" "$domain +primary +correct +active +20[0-9-]+ .*Pebble"
  expect_exit 0 on_site_host systemd-run --quiet --wait --pipe \
    --property="$(on_site_host systemctl show --property=Environment certbot.service)" certbot renew --force-renewal --no-random-sleep-on-renew

  dns_record a www.$domain "192.0.2.$site_host"
  show 0 sites domains add daily www.$domain --wait
  expect_redirect "https://www.$domain/a" "https://$domain/a"
  expect_exit 0 on_site_host test -e /etc/letsencrypt/live/www.$domain
  show 0 sites domains remove daily www.$domain --wait
  [ "$(visit --output /dev/null --write-out '%{http_code}' "http://www.$domain/")" = 404 ] || fail "the removed domain is still served"
  expect_exit 0 on_site_host test ! -e /etc/letsencrypt/live/www.$domain
}

step_wrong_dns() {
  local domain=stale.example.test url
  need_daily_site
  url=$(env_field daily .url)
  dns_record a $domain "192.0.2.$site_host"
  dns_record aaaa $domain "fd99::$services_host"
  show 0 sites domains add daily $domain --primary
  show 9 sites domains check daily $domain --wait
  expect_text "$work/err" "resolves to fd99::$services_host, which is not the site's host"
  expect_text "$work/err" "$domain AAAA fd99::$site_host"
  [ "$(site_field daily .url)" = "$url" ] || fail "the site's URL changed"
  expect_exit 0 browse --fail "$url/"
  show 0 sites domains remove daily $domain --wait
}

step_wildcard() {
  local secret url
  need_pebble
  secret=$(openssl rand -base64 32)
  start_service dns-updates /usr/bin/python3 e2e/sites/dns_updates.py 5353 "$secret"
  printf '%s\n' "server = 192.0.2.$services_host" 'port = 5353' 'name = e2e' "secret = $secret" 'algorithm = HMAC-SHA256' >"$work/dns01.ini"
  show 0 sites settings set --dns01-provider rfc2136 --dns01-credentials-file "$work/dns01.ini"
  show 0 sites create wild --wait
  url=$(env_field wild .url)
  [[ $url == https://*.preview.example.test ]] || fail "the preview URL is $url"
  expect_exit 0 browse --fail "$url/"
  show 0 sites settings set --unset dns01_provider --unset dns01_credentials
  show 0 sites delete wild --yes --skip-backup --wait
  stop_role TERM dns-updates
}
