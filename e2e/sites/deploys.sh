# Steps of e2e/sites.sh: updates, deploys and rollbacks. All but step_update use a site of their own, lab, which step_deploy creates.
# shellcheck shell=bash disable=SC2154 # the lab sets the variables

max_broken_seconds=15

current_release() { site_field "$1" .current_release_id; }
lab_root() { echo "/srv/vt/$(env_field lab .id)"; }
lab_sql() { on_site_host mariadb -N "$(on_site_host stat -c %U "$1/home")" -e "$2"; }

# pack_fault CODE: writes $work/code.tar, a wp-content with the ledger plugin and one more must-use plugin.
pack_fault() {
  mkdir -p "$work/code/mu-plugins"
  cp e2e/sites/fixtures/ledger.php "$work/code/mu-plugins/00-ledger.php"
  printf '<?php\n%s\n' "$1" >"$work/code/mu-plugins/fault.php"
  tar -C "$work/code" -cf "$work/code.tar" mu-plugins
}

# start_visitor URL
start_visitor() {
  rm -f "$work/stop-visitor"
  on "$client_host" /usr/bin/python3 e2e/sites/visitor.py "192.0.2.$site_host" "${1#*://}" "$work/stop-visitor" >"$work/visits" &
  visitor=$!
}

# stop_visitor ROOT CONDITION: requires a jq condition of the visits, and that every acknowledged entry is stored exactly once.
stop_visitor() {
  local visits lost
  touch "$work/stop-visitor"
  wait "$visitor"
  visits=$(jq -c '.entries |= length' "$work/visits")
  say "     visits: $visits"
  jq -e ".ok > 0 and ($2)" "$work/visits" >/dev/null || fail "the visits $visits do not satisfy: $2"
  lab_sql "$1" 'SELECT entry FROM ledger GROUP BY entry HAVING COUNT(*) = 1' | sort >"$work/stored"
  lost=$(jq -r '.entries[]' "$work/visits" | sort | comm -23 - "$work/stored")
  [ -z "$lost" ] || fail "acknowledged entries are lost or duplicated: $lost"
}

step_update() {
  local core akismet
  core=$(mirror_version release/wordpress- newest) akismet=$(mirror_version plugin/akismet. newest)
  show 0 sites updates shop/staging
  expect_text "$work/out" "^core +wordpress +6\.1.* +$core"
  expect_text "$work/out" "^plugin +akismet .* $akismet"
  show 0 sites update shop/staging --core --plugin akismet --wait
  expect_text "$work/all" 'completed backup'
  expect_text "$work/all" 'started a write pause'
  expect_text "$work/out" "wordpress to $core, akismet to $akismet"
  show 0 sites updates shop/staging
  expect_no_text "$work/out" 'wordpress|akismet'
  show 0 sites releases shop/staging
  expect_text "$work/out" "update +current +healthy +wordpress 6\.1"
}

step_deploy() {
  local url root repository=ssh://admin@localhost/home/admin/lab
  show 0 sites create lab --wait
  show 0 sites configure lab --php-max-execution 30 --health-path '/?checkout=1' --wait
  url=$(env_field lab .url) root=$(lab_root)

  pack_fault ''
  head -c 600 "$work/code.tar" >"$work/truncated.tar"
  show 9 sites deploy lab --archive "$work/truncated.tar" --wait
  expect_text "$work/err" 'truncated.tar is damaged'
  show 0 sites deploy lab --archive "$work/code.tar" --wait

  pack_fault "add_action('wp_footer', fn () => print('from git'));"
  on_site_host runuser -u admin -- sh -ec 'mkdir -p ~admin/lab/wp-content && cd ~admin/lab && tar -x -C wp-content && git init -q -b main &&
    git add . && git -c user.name=e2e -c user.email=e2e@example.test commit -qm first' <"$work/code.tar"
  show 9 sites deploy lab --git "$repository" --wait
  expect_text "$work/err" 'vt sites deploy-key lab'
  sitehost_authorize "$site_host" "$(operator sites deploy-key lab)"
  # shellcheck disable=SC2016 # The ref would print the host's name if Ansible or a shell evaluated it.
  show 9 sites deploy lab --git "$repository" --ref 'mian$(hostname){{inventory_hostname}}' --wait
  expect_text "$work/err" 'no branch, tag or commit named .mian\$\(hostname\)\{\{inventory_hostname\}\}'
  expect_text "$work/err" 'such as: main'

  start_visitor "$url"
  show 0 sites deploy lab --git "$repository" --ref main --wait
  stop_visitor "$root" '.broken == 0 and .paused == 0'
  expect_exit 0 visit --fail "$url/"
  expect_text "$work/out" 'from git'
  on_site_host grep -q DISALLOW_FILE_MODS "$root/shared/wp-config.php" || fail "file modifications are not locked"
}

step_break_production() {
  local url root healthy fpm
  url=$(env_field lab .url) root=$(lab_root) healthy=$(current_release lab)
  pack_fault 'VT_REHEARSAL || missing();'
  show 9 sites deploy lab --archive "$work/code.tar" --wait
  expect_text "$work/err" 'failed its health check and was rolled back'
  expect_exit 0 visit --fail "$url/"

  say "   a release that is broken by hand, and a rollback while PHP is stopped"
  pack_fault ''
  show 0 sites deploy lab --archive "$work/code.tar" --wait
  on_site_host sh -c "echo 'missing();' >>$root/current/wp-content/mu-plugins/fault.php"
  show 9 sites health lab
  expect_text "$work/err" 'undefined function missing'
  fpm=$(on_site_host systemctl list-units --plain --no-legend 'php*-fpm.service' | cut -d' ' -f1)
  on_site_host systemctl stop "$fpm"
  show 0 sites rollback lab --wait
  expect_text "$work/out" 'not healthy either'
  on_site_host systemctl start "$fpm"
  [ "$(current_release lab)" = "$healthy" ] || fail "the rollback did not select the last healthy release"
  show 0 sites health lab
  show 0 sites releases lab --timeline
  expect_text "$work/out" 'rolled back automatically'
}

# The proof "rollback does not share the fault". VT_E2E_FAULTS selects faults by a pattern of their names.
step_faults() {
  local url root release name stage finding code effect condition
  url=$(env_field lab .url) root=$(lab_root) release=$(current_release lab)
  while IFS=$'\t' read -r -u 3 name stage finding code; do
    case $stage in
      rehearsal) effect='before visitors got it' condition='.broken == 0 and .paused == 0' ;;
      pause) effect='code and database changes were undone' condition='.broken == 0 and .paused > 0' ;;
      switch) effect='was rolled back' condition=".broken_seconds <= $max_broken_seconds and .paused == 0" ;;
      reopening) effect='was rolled back' condition=".broken_seconds <= $max_broken_seconds and .paused > 0" ;;
    esac
    say "   $name"
    pack_fault "$code"
    start_visitor "$url"
    expect_exit 9 operator sites deploy lab --archive "$work/code.tar" --wait
    expect_text "$work/err" "$effect: .*$finding"
    # The other faults can be undone between two visits. A request that was waiting for a worker gets the response of a pause.
    [ "$name" != endless_loop_live ] || condition="${condition% and .paused == 0} and .broken > 0"
    stop_visitor "$root" "$condition"
    [ "$(on_site_host readlink "$root/current")" = "releases/$release" ] || fail "the healthy release is not current"
    expect_exit 0 visit --fail "$url/"
  done 3< <(grep -E "^(${VT_E2E_FAULTS:-[a-z_]+}) \|" e2e/sites/fixtures/faults.txt | sed 's/ | /\t/g')
}

step_interrupted_pause() {
  local url root release job how
  url=$(env_field lab .url) root=$(lab_root) release=$(current_release lab)
  # shellcheck disable=SC2016
  pack_fault '$GLOBALS["ledger_migrate"]("slow", fn ($db) => [$db->query("RENAME TABLE ledger TO moved"), VT_REHEARSAL || sleep(600)]);'
  for how in cancel kill; do
    say "   $how in the middle of a migration"
    start_visitor "$url"
    job=$(queue_job sites deploy lab --archive "$work/code.tar")
    expect_within 300 prints moved lab_sql "$root" 'SHOW TABLES'
    if [ $how = kill ]; then
      # Without a server, only the host's timer can resolve the pause.
      stop_role KILL server
      on_site_host systemctl kill --signal=KILL "vt-step-$job:*"
      expect_within 120 on_site_host test ! -e "$root/paused"
      start_server
      expect_within 300 serves
    fi
    show 0 jobs cancel "$job" --wait
    stop_visitor "$root" '.broken == 0 and .paused > 0'
    [ "$(on_site_host readlink "$root/current")" = "releases/$release" ] || fail "the healthy release is not current"
    [ "$(site_field lab .state)" = active ] || show 0 sites reset lab --wait
    expect_exit 0 visit --fail "$url/"
  done
}

# write_plugin DIRECTORY NAME VERSION [CODE]
write_plugin() {
  mkdir -p "$1/$2"
  printf '<?php\n/*\nPlugin Name: %s\nVersion: %s\n*/\nadd_action("wp_footer", fn () => print("[%s %s]"));\n%s\n' "$2" "$3" "$2" "$3" "${4:-}" >"$1/$2/$2.php"
}

# The proof "only the guilty plugin is reverted". Its fault names no plugin file, so only a search can find it.
step_guilty_plugin() {
  local url root n plugins=() active=''
  url=$(env_field lab .url) root=$(lab_root)
  for n in 0 1 2 3 4 5 6 7 8 9; do
    plugins+=(--plugin "p$n")
    active+="i:$n;s:9:\"p$n/p$n.php\";"
    write_plugin "$work/old/plugins" "p$n" 1.0
    write_plugin "$work/new" "p$n" 2.0 "$([ $n != 6 ] || echo 'add_action("template_redirect", fn () => exit);')"
    (cd "$work/new" && zip -qr "$home/mirror/plugin/p$n.2.0.zip" "p$n")
  done
  tar -C "$work/old" -cf "$work/plugins.tar" plugins
  show 0 sites deploy lab --archive "$work/plugins.tar" --wait
  lab_sql "$root" "UPDATE wp_options SET option_value = 'a:10:{$active}' WHERE option_name = 'active_plugins'"

  start_visitor "$url"
  show 0 sites update lab "${plugins[@]}" --wait
  stop_visitor "$root" '.broken == 0 and .paused == 0'
  [ "$(grep -c 'warning' "$work/out")" = 1 ] || fail "more than one plugin was reverted"
  expect_text "$work/out" 'reverted plugin p6 to 1.0, because 2.0 breaks the site: home page: the response is blank'
  expect_exit 0 visit --fail "$url/"
  expect_text "$work/out" '(\[p[0-5] 2.0\]){6}\[p6 1.0\](\[p[7-9] 2.0\]){3}'
  show 0 sites releases lab
  [ "$(on_site_host ls "$root/releases" | wc -l)" = 5 ] || fail "the host does not have the last 5 releases"
}
