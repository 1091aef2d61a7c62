# Steps of e2e/sites.sh: drift checks and promotion. All but step_promote use a site of their own, store, which step_launch creates.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

env_root() { echo "/srv/vt/$(env_field "$1" .id)"; }

# as_site ROOT COMMAND...: runs a command in the current release, as the environment's user.
as_site() { on_site_host runuser -u "$(on_site_host stat -c %U "$1/home")" -- env -C "$1/current" "${@:2}"; }

# in_wordpress ROOT PHP
in_wordpress() { as_site "$1" php -r "require 'wp-load.php'; require_once 'wp-admin/includes/admin.php'; $2"; }

# shop_plugin VERSION SCHEMA [CODE]: prints the test shop.
shop_plugin() {
  sed "s/Version: 1/Version: $1/; s/^\$schema = 1/\$schema = $2/" e2e/sites/fixtures/test-shop.php
  printf '%s\n' "${3:-}"
}

# install_shop ROOT VERSION SCHEMA [CODE]
install_shop() {
  shop_plugin "${@:2}" | as_site "$1" sh -c 'mkdir -p wp-content/plugins/test-shop && cat >wp-content/plugins/test-shop/test-shop.php'
}

# Follows step_update, which updated WordPress and Akismet on shop/staging.
step_promote() {
  local production keep
  production=$(env_root shop)
  as_site "$production" sh -c 'echo "/* hotfix */" >>wp-content/themes/twentytwentythree/style.css && echo hotfix >ads.txt'
  show 5 sites promote shop/staging --backup
  expect_text "$work/err" 'has no drift check'
  show 0 sites drift shop/staging
  expect_text "$work/out" '^  update core'
  expect_text "$work/out" '^  update plugin/akismet'
  show 5 sites promote shop/staging --backup --wait
  expect_text "$work/err" 'theme/twentytwentythree \(wp-content/themes/twentytwentythree/style.css\)'

  mapfile -t keep < <(operator sites drift shop/staging --last --json | jq -r '.item.drift.code[] | select(.changed_in != "source") | "--keep=\(.name)"')
  show 0 sites promote shop/staging "${keep[@]}" --backup --wait
  expect_exit 0 visit --fail --insecure --location "$(env_field shop .url)/"
  expect_text "$work/out" "WordPress $(mirror_version release/wordpress- newest)"
  as_site "$production" grep -q hotfix ads.txt wp-content/themes/twentytwentythree/style.css || fail "the hotfix is lost"
  show 0 sites releases shop
  expect_text "$work/out" 'promote +current +healthy +code of shop/staging'
}

step_launch() {
  local production staging url
  show 0 sites create store --wait
  show 0 sites envs create store/staging --wait
  production=$(env_root store) staging=$(env_root store/staging) url=$(env_field store .url)
  in_wordpress "$staging" 'update_option("blog_public", 0); wp_upload_bits("logo.txt", null, "logo", "2030/01");
    wp_insert_post(["post_status" => "publish", "post_title" => "Launched", "post_content" => home_url("/offer")]);'
  in_wordpress "$production" 'wp_insert_comment(["comment_post_ID" => 1, "comment_content" => "first"]);'
  show 0 sites drift store/staging
  expect_text "$work/out" '^  1 post added'
  expect_text "$work/out" '^  1 upload added'
  show 2 sites promote store/staging --mode replace
  expect_text "$work/err" 'discarded: 1 comment added'

  say "   a comment that the confirmed list does not have"
  in_wordpress "$production" 'wp_insert_comment(["comment_post_ID" => 1, "comment_content" => "second"]);'
  show 9 sites promote store/staging --mode replace --yes --wait
  expect_text "$work/err" 'changed since the drift check: 2 comments added in store'

  show 0 sites drift store/staging
  show 0 sites promote store/staging --mode replace --yes --wait
  expect_exit 0 visit --fail "$url/" "$url/wp-content/uploads/2030/01/logo.txt"
  expect_text "$work/out" "$url/offer"
  expect_no_text "$work/out" noindex
}

step_promote_settings() {
  local production staging url
  production=$(env_root store) staging=$(env_root store/staging) url=$(env_field store .url)
  install_shop "$staging" 1 1
  in_wordpress "$staging" 'activate_plugin("test-shop/test-shop.php"); update_option("blogname", "From staging");
    update_option("blogdescription", "Not selected"); update_option("links", ["terms" => home_url("/terms")]); update_option("page_on_front", 2);'
  in_wordpress "$production" 'update_option("blogname", "From production");'
  show 0 sites drift store/staging
  expect_text "$work/out" '^  activate test-shop/test-shop.php'
  expect_text "$work/out" '^  update page_on_front \(warning: '
  expect_no_text "$work/out" 'shop_db_version|blog_public|post added'
  show 5 sites promote store/staging --option blogname --option links
  expect_text "$work/err" '--overwrite option/blogname'
  show 0 sites promote store/staging --option blogname --option links --overwrite option/blogname --wait
  expect_exit 0 in_wordpress "$production" 'echo get_option("blogname"), "|", get_option("blogdescription"), "|", get_option("links")["terms"];'
  expect_text "$work/out" "^From staging\|\|$url/terms$"

  say "   a rollback restores the options, and the release after it promotes them again"
  show 0 sites rollback store --wait
  expect_exit 0 in_wordpress "$production" 'echo get_option("blogname"), "|", count(get_option("active_plugins"));'
  expect_text "$work/out" '^From production\|0$'
  show 0 sites rollback store --to "$(operator sites releases store --json | jq -r '[.items[].id] | max')" --wait

  say "   replace is refused once production has an order"
  expect_exit 0 visit --include --data token=first "$url/?shop=order"
  expect_text "$work/out" '^X-Shop: stored'
  show 0 sites drift store/staging
  show 5 sites promote store/staging --mode replace --yes
  expect_text "$work/err" 'store has 1 new order'
}

step_late_rollback() {
  local production healthy
  production=$(env_root store) healthy=$(current_release store)
  install_shop "$(env_root store/staging)" "$(date +%s)" 1
  expect_exit 0 operator sites drift store/staging
  show 0 sites promote store/staging --backup --wait
  as_site "$production" sh -c 'echo "missing();" >>wp-content/plugins/test-shop/test-shop.php'
  operator config set sites.automatic_rollback_minutes=4 >/dev/null
  expect_within 400 prints "$healthy" env_field store .current_release_id
  operator config set sites.automatic_rollback_minutes=0 >/dev/null
  expect_exit 0 visit --fail "$(env_field store .url)/"
  show 0 sites releases store --timeline
  expect_text "$work/out" 'rolled back automatically'
}
