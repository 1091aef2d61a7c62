# Steps of e2e/sites.sh: .wpress archives and multisite networks. They create their own sites and delete them.
# shellcheck shell=bash disable=SC2154,SC2016 # the lab sets the variables; inner shells and PHP code are in single quotes

# in_main_site SITE[/ENV] CODE: runs PHP in the main site, as the environment's user.
in_main_site() {
  local url
  url=$(env_field "$1" .url)
  as_site_user "$(data_root "$1")" env HTTP_HOST="${url#*//}" REQUEST_URI=/ REMOTE_ADDR=127.0.0.1 \
    php -r 'require "wp-load.php"; require_once "wp-admin/includes/admin.php"; require_once "wp-admin/includes/upgrade.php"; eval($argv[1]);' "$2"
}

# notice_site SITE: creates a site with the oldest WordPress and the plugin Notice, which is not active yet.
notice_site() {
  show 0 sites create "$1" --title "$1" --wordpress-version "$(mirror_version release/wordpress- oldest)" --wait
  as_site_user "$(data_root "$1")" tee wp-content/plugins/notice.php <e2e/sites/fixtures/notice.php >/dev/null
}

# export_wpress SITE FILE
export_wpress() { in_main_site "$1" "$(sed 1d e2e/sites/fixtures/export-wpress.php)" >"$2"; }

# become_network SITE SUBDOMAINS: does what Tools > Network Setup does.
become_network() {
  in_main_site "$1" 'foreach ($wpdb->tables("ms_global") as $name => $table) { $wpdb->$name = $table; }
    install_network();
    populate_network(1, $_SERVER["HTTP_HOST"], get_userdata(1)->user_email, "Network", "/", '"$2"');'
  show 0 sites configure "$1" --wait
  expect_text "$work/all" 'is a multisite network'
  in_main_site "$1" 'activate_plugin("notice.php", "", true);'
}

# add_subsite SITE DOMAIN PATH TITLE
add_subsite() {
  in_main_site "$1" "[\$domain, \$path, \$title] = ['$2', '$3', '$4'];"'
    switch_to_blog(wp_insert_site(["domain" => $domain, "path" => $path, "title" => $title, "user_id" => 1]));
    update_option("wp_notice", ["link" => home_url("/a")]);
    $uploads = wp_upload_dir()["basedir"];
    foreach (["public", "woocommerce_uploads", "closed"] as $name) { wp_mkdir_p("$uploads/$name"); file_put_contents("$uploads/$name/a.txt", $title); }
    file_put_contents("$uploads/closed/.htaccess", "Require all denied");'
}

# expect_notice URL TEXT
expect_notice() { expect_equal "$(visit "$1/?notice")" "$2" "the site at $1"; }

# expect_login SITE PAGE TITLE [ARGUMENT...]: follows a login link, and requests a page of wp-admin with its cookies.
expect_login() {
  local link
  link=$(operator sites login "$1" "${@:4}" 2>/dev/null)
  rm -f "$work/cookies"
  expect_response 303 --cookie-jar "$work/cookies" --data "token=${link#*#}" "${link%#*}"
  expect_response 200 --cookie "$work/cookies" "$2"
  expect_text "$work/body" "<title>$3"
}

step_wpress() {
  local old url
  notice_site packed
  notice_site unpacked
  old=$(env_field packed .url) url=$(env_field unpacked .url)
  in_main_site packed 'activate_plugin("notice.php");
    update_option("blogname", "Käse 🧀");
    update_option("wp_notice", ["link" => home_url("/a")]);
    wp_upload_bits("größe.txt", null, str_repeat("x", 1200000), "2024/01");
    $wpdb->query("CREATE TABLE wp_files (id INT PRIMARY KEY, content BLOB)");
    $wpdb->query("INSERT INTO wp_files VALUES (1, \"\"), (2, \"a\")");'
  export_wpress packed "$home/site.wpress"

  head -c -5000 "$home/site.wpress" >"$home/cut.wpress"
  show 9 sites import unpacked "$home/cut.wpress" --skip-backup --yes --wait
  expect_text "$work/err" "cut.wpress is damaged or incomplete: it ends inside 'database.sql'"

  show 0 sites import unpacked "$home/site.wpress" --skip-backup --yes --wait
  expect_text "$work/all" 'warning.*made without: spam comments'
  expect_text "$work/all" 'warning.*has no wp-config.php'
  expect_notice "$url" "Käse 🧀||$url/a|"
  expect_response 200 "$url/"
  expect_no_match -F "$old" "$work/body"
  expect_equal "$(visit "$url/wp-content/uploads/2024/01/grose.txt" | wc -c)" 1200000 "the size of the upload"
  expect_equal "$(data_sql "$(data_root unpacked)" 'SELECT SUM(LENGTH(content)), COUNT(*) FROM wp_files')" $'1\t2' "the BLOBs"
  expect_redirect "$url/offer" "$url/sale"
  expect_login unpacked "$url/wp-admin/plugins.php" Plugins

  mkdir -p "$work/packed"
  echo "<?php define('NOTICE_LICENSE', 'abc'); define('AUTH_KEY', 'old key');" >"$work/packed/wp-config.php"
  show 0 sites import unpacked "$home/site.wpress" "$work/packed/wp-config.php" --skip-backup --yes --wait
  expect_equal "$(in_main_site unpacked 'echo NOTICE_LICENSE, AUTH_KEY;')" 'abcold key' "the constants"

  become_network packed false
  add_subsite packed "${old#*//}" /news/ News
  export_wpress packed "$home/network.wpress"
  show 0 sites import unpacked "$home/network.wpress" --skip-backup --yes --wait
  expect_notice "$url/news" "News|Käse 🧀|$url/news/a|"
  expect_login unpacked "$url/news/wp-admin/" 'Dashboard.*News'

  show 0 sites delete packed --skip-backup --yes --wait
  show 0 sites delete unpacked --skip-backup --yes --wait
}

# run_cron SITE[/ENV]
run_cron() { on_site_host sh -ec 'systemctl start "vt-cron-$(stat -c %G "$1").service"' sh "$(data_root "$1")"; }

network_with_subdirectories() {
  local url copy path root
  notice_site campus
  url=$(env_field campus .url) root=$(data_root campus)
  become_network campus false
  add_subsite campus "${url#*//}" /news/ News
  show 0 sites cache enable campus --page --object --wait

  expect_notice "$url/news" "News|campus|$url/news/a|"
  expect_notice "$url" 'campus|campus||'
  expect_redirect "$url/news/wp-admin" "$url/news/wp-admin/"
  for path in wp-login.php wp-includes/css/buttons.css wp-content/uploads/sites/2/public/a.txt wp-json/; do expect_response 200 "$url/news/$path"; done
  for path in {,news/}wp-content/uploads/sites/2/{woocommerce_uploads,closed}/a.txt news/wp-config.php; do expect_response 403 "$url/$path"; done
  expect_login campus "$url/wp-admin/network/sites.php" Sites
  expect_response '200 MISS' "$url/news/"
  expect_response '200 HIT' "$url/news/"
  visit "$url/news/?rename=Daily" >/dev/null
  expect_response '200 MISS' "$url/news/"
  expect_text "$work/body" '<title>Daily'

  in_main_site campus 'switch_to_blog(2); wp_schedule_single_event(time(), "notice_cron");'
  run_cron campus
  expect_within 120 prints "a\|${url#*//}$" visit "$url/news/?notice"

  show 0 sites envs create campus/staging --wait
  show 0 sites configure campus/staging --basic-auth off --wait
  copy=$(env_field campus/staging .url)
  expect_notice "$copy/news" "Daily|campus|$copy/news/a|${url#*//}"
  expect_response 403 "$copy/news/wp-cron.php"
  visit "$copy/?rename=Renamed" >/dev/null
  in_main_site campus 'switch_to_blog(2); wp_insert_post(["post_type" => "shop_order", "post_status" => "publish", "post_title" => "Order"]);'
  show 0 sites drift campus/staging
  expect_text "$work/out" '1 order added'
  show 9 sites promote campus/staging --option blogname --backup --wait
  expect_text "$work/err" 'is a multisite network, whose settings cannot be promoted'

  # A fault in one subsite fails the health check, but does not prevent a restore.
  as_site_user "$root" sh -c 'mkdir -p wp-content/mu-plugins; cat >wp-content/mu-plugins/fault.php' <<<'<?php get_current_blog_id() === 2 && missing_function();'
  show 9 sites health campus
  expect_text "$work/all" "of $url/news/.*500"
  show 0 sites backups create campus --wait
  as_site_user "$root" rm wp-content/mu-plugins/fault.php

  show 0 sites create annex --wait
  show 0 sites backups restore campus --to annex --skip-backup --yes --wait
  copy=$(env_field annex .url)
  expect_text "$work/all" "warning.*the subsite $copy/news/ does not load"
  as_site_user "$(data_root annex)" rm wp-content/mu-plugins/fault.php
  expect_notice "$copy/news" "Daily|campus|$copy/news/a|${url#*//}"

  show 0 sites updates apply campus --core --wait
  expect_equal "$(in_main_site campus 'echo get_blog_option(2, "db_version") - $wp_db_version, get_site_option("wpmu_upgrade_site") - $wp_db_version;')" \
    00 "the distance of the subsite and the network from the new database version"
  show 0 sites delete campus --skip-backup --yes --wait
}

# Replaces the network of "annex" with one that has subdomains and a mapped domain.
network_with_subdomains() {
  local old host copy domain=annex.example.test brand=brand.example.test
  notice_site chain
  old=$(env_field chain .url)
  become_network chain true
  add_subsite chain "north.${old#*//}" / North
  add_subsite chain $brand / Brand
  in_main_site chain 'add_user_to_blog(3, wpmu_create_user("ann", wp_generate_password(), "ann@example.test"), "editor");'
  mkdir -p "$work/chain"
  on_site_host tar -C "$(data_root chain)/current" -ch wp-content | tar -C "$work/chain" -x
  echo "<?php define('MULTISITE', true); define('SUBDOMAIN_INSTALL', true); define('DOMAIN_CURRENT_SITE', '${old#*//}');" >"$work/chain/wp-config.php"
  operator sites db export chain --file - >"$work/chain/site.sql"
  tar -C "$work" -czf "$home/chain.tar.gz" chain
  show 0 sites delete chain --skip-backup --yes --wait

  host=$(env_field annex .url) host=${host#*//}
  show 0 sites import annex "$home/chain.tar.gz" --skip-backup --yes --wait
  expect_text "$work/all" "warning.*vt sites domains add annex HOSTNAME.*: $brand, north.$host"
  show 0 sites domains add annex $brand --no-tls --wait
  expect_notice http://$brand "Brand|chain|http://$brand/a|"
  expect_login annex http://$brand/wp-admin/ 'Dashboard.*Brand' --user ann

  dns_record a $domain "192.0.2.$site_host"
  show 0 sites domains add annex $domain --primary --no-tls --wait
  expect_within 120 prints "^http://$domain$" env_field annex .url
  show 0 sites domains add annex north.$domain --no-tls --wait
  expect_notice http://north.$domain "North|chain|http://north.$domain/a|"
  expect_redirect "http://$host/page" http://$domain/page

  show 0 sites envs create annex/staging --wait
  copy=$(env_field annex/staging .url) copy=${copy#*//}
  expect_text "$work/all" "warning.*: brand-example-test.$copy, north.$copy"
  show 0 sites configure annex/staging --basic-auth off --wait
  show 0 sites domains add annex/staging "brand-example-test.$copy" --no-tls --wait
  expect_notice "http://brand-example-test.$copy" "Brand|chain|http://brand-example-test.$copy/a|"

  # The mapped domain returns with the content.
  visit "http://brand-example-test.$copy/?rename=Relaunch" >/dev/null
  show 0 sites backups create annex/staging --wait
  show 0 sites backups restore annex/staging --to annex --skip-backup --yes --wait
  expect_notice http://$brand "Relaunch|chain|http://$brand/a|"
  expect_notice http://north.$domain "North|chain|http://north.$domain/a|"
  show 0 sites delete annex --skip-backup --yes --wait
}

step_multisite() {
  network_with_subdirectories
  network_with_subdomains
}
