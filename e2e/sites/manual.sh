# Steps of e2e/sites.sh: the commands of docs/getting-started/first-site.md.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

step_first_site() {
  need_pebble
  dns_record a blog.example.test "192.0.2.$site_host"
  follow_manual site
  expect_within 300 prints '^https://blog\.example\.test$' env_field blog .url
  follow_manual staging
}
