# Steps of postgres.sh that move data in and out. They follow the step attach, and leave the project stock as it is.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

# in_project NAME SCRIPT: runs in the project's app.
in_project() { VT_PROJECT=$1 operator exec --app "$1" --process main -- sh -ec "$2" </dev/null; }

step_dump() {
  rm -f "$home/main.dump"
  show 0 postgres dump main "$home/main.dump" -- --table visits
  expect_equal "$(head -c 5 "$home/main.dump") $(stat -c %a "$home/main.dump")" 'PGDMP 600' "the format and mode of the dump"
}

step_import_file() {
  local -x VT_PROJECT=leaving
  cat >"$home/idle.toml" <<TOML
schema_version = "v1"
image.ref = "$registry/dev/postgres17:1"
volumes = [{ name = "files", size = "1Gi", backup_enabled = false }]
[processes.main]
command = ["sleep", "infinity"]
resources.memory = "128Mi"
secrets.env = true
mounts = [{ volume = "files", path = "/files" }]
TOML
  cat >"$home/leaving.toml" <<TOML
schema_version = "v1"
project.name = "leaving"
databases.leaving = { memory = "256Mi", disk = "1Gi", settings.work_mem = "9MB" }
apps.leaving.envs.prod = { manifest = "idle.toml", databases.DATABASE_URL = "leaving" }
TOML
  show 0 apply "$home/leaving.toml" "${waiting[@]}"
  api_has leaving '.last_import.status == "succeeded"' || show 0 postgres import leaving --file "$home/main.dump" "${waiting[@]}"
  expect_equal "$(sql leaving 'SELECT count(*) FROM visits')" "$(VT_PROJECT=stock sql main 'SELECT count(*) FROM visits')" "the imported rows"
}

step_export() {
  local -x VT_PROJECT=leaving
  in_project leaving 'echo exported >/files/note; chown 70 /files/note; sync /files/note'
  rm -rf "$home/leaving"
  show 0 export "$home/leaving"
  show 0 plan "$home/leaving" --prune --exit-code
  # The paths in the file stay as they are.
  sed -i -E 's/([".])leaving([]".])/\1arriving\2/g' "$home/leaving/vt-project.toml"
}

# shellcheck disable=SC2016 # the instance's shell expands the variable
step_apply_export() {
  local -x VT_PROJECT=arriving
  show 0 apply "$home/leaving" "${waiting[@]}"
  expect_equal "$(in_project arriving 'cat /files/note; stat -c %u /files/note; psql "$DATABASE_URL" -At -c "SHOW work_mem" -c "SELECT count(*) > 0 FROM visits"' | xargs)" \
    'exported 70 9MB t' "the data of the copy"
  show 0 apply "$home/leaving"
  expect_text "$work/out" 'already matches the file'
}

step_delete_moved() {
  local name
  for name in leaving arriving; do
    VT_PROJECT=$name expect_within 90 operator projects delete $name --cascade --yes >/dev/null
  done
}
