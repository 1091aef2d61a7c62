# Steps of e2e/postgres.sh for settings, roles and statistics. They need the database main, attached to the deployed app web.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

superuser() { operator postgres connect main --superuser -- -qAt -v ON_ERROR_STOP=1 <<<"$1"; }

step_settings() {
  local instance
  instance=$(operator postgres describe main --json | jq -er .item.instance_id)
  superuser "ALTER SYSTEM SET work_mem = '9MB'; ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statement';"
  show 0 restart --app pg-main --env db --yes "${waiting[@]}"
  expect_within 90 api_has main \
    ".instance_id != \"$instance\""' and .status == "ready" and .settings.work_mem == "9MB" and (.settings_error // "" | test("pg_stat_statement"))'
  expect_refusal 9 'work_mem was reverted' operator postgres configure main work_mem=lots "${waiting[@]}"
  show 0 postgres configure main max_connections=60 --allow-create-database "${waiting[@]}"
  expect_equal "$(sql main "SELECT current_setting('max_connections'), current_setting('work_mem')")" '60|9MB' "the settings"
}

step_roles() {
  superuser "DROP ROLE IF EXISTS analyst; CREATE ROLE analyst LOGIN PASSWORD 'made-up' IN ROLE pg_read_all_data;"
  show 0 postgres rotate main --app web "${waiting[@]}"
  expect_within 180 api_has main '.attachments[0] | .ready and (.rotating | not)'
  show 0 secrets rollback --to 1 --app web --yes
  expect_within 60 prints '^passed$' with_input "$(<e2e/postgres/clients/roles.py)" operator exec --app web --process web -- python3 -
  show 0 postgres activity main
  expect_text "$work/all" 'slowest queries$'
  expect_text "$work/all" 'public.visits'
  show 0 backups status
  expect_text "$work/all" 'database  *main  *continuous'
  expect_no_text "$work/all" pg-main
}

# The Alpine images have another user id than the Debian ones.
step_other_user() {
  local image=$home/postgres-other-user
  rm -rf "$image"
  cp -a "$home/postgres17" "$image"
  printf '%s\n' root:x:0:0::/root:/bin/sh postgres:x:70:70::/tmp:/bin/sh >"$home/passwd"
  chmod 644 "$home/passwd"
  # The layers of umoci insert lack the padding that ends a tar archive.
  tar -C "$home" --transform s,^,etc/, -cf "$home/passwd.tar" passwd
  umoci raw add-layer --image "$image:1" "$home/passwd.tar"
  operator image push "$image" "$registry/dev/postgres17:other-user" >>"$home/images.log" 2>&1
  expect_refusal 9 'has the id 70' operator postgres upgrade main --image "$registry/dev/postgres17:other-user" "${waiting[@]}"
  expect_equal "$(sql main 'SELECT count(*) FROM visits')" 1 "the rows after the reverted upgrade"
}
