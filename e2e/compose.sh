#!/usr/bin/env bash
# The two Compose files of samples/compose run unedited, take an edit, and are backed up and restored. Production mode and five hosts:
# the server, two nodes with edges, the client, and outside services. VT_E2E_DRIVER=container replaces the VMs.
# Needs root, a mirror of Debian, micromamba and a built program (./dev build).
# e2e/compose.sh [STEP...]: all steps in order, or the named ones. After `up`, the notes_* and forge_* steps are independent.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source e2e/lib/lab.sh
use_lab vms
nodes=(2 3)
edges=(2 3)
client_host=4
[ "${VT_E2E_DRIVER:-}" != container ] || agent_flags=(--driver container --allow-weak-isolation)

export VT_ORG=dev VT_ENV=prod
waiting=(--wait --wait-timeout 15m)
notes=https://notes.example.test
forge=https://forge.example.test
password=c0mp0se-p4ssw0rd

all_steps() { printf '%s\n' up notes_{launch,upload,deploy,files,edit,backup,restore} forge_{launch,deploy,dns,push,edit,backup,restore}; }

fetch() { on "$client_host" curl -sS --fail-with-body --max-time 120 --cacert "$home/services/pebble-root.pem" "$@"; }
# in_stack APP COMMAND...: runs the client in the stack's directory.
in_stack() { (cd "$home/$1" && show 0 "${@:2}"); }
deploy() { in_stack "$1" deploy --yes "${waiting[@]}"; }
# instance APP PROCESS
instance() { api "$(env_path "$1" prod)/instances" | jq -er --arg name "$2" '.items[] | select(.process_type == $name and .status == "ready") | .id'; }

# launch APP IMAGE...
launch() {
  local name
  samples/images/build.sh "${@:2}" >"$home/images.log" 2>&1 || fail "the images could not be built"
  for name in "${@:2}"; do skopeo_push "$(cat "$home/api-token")" "oci:guest/build/samples/images:$name" "dev/$name:1"; done
  dns_record a "$1.example.test" 192.0.2.2
  dns_record aaaa "$1.example.test" fd99::2
  rm -rf "${home:?}/$1"
  cp -r "samples/compose/$1" "$home/$1"
  printf '%s\n' "REGISTRY=$registry/dev" DB_PASSWORD=$password >"$home/$1/.env"
  in_stack "$1" launch --hostname "$1.example.test"
  expect_text "$home/$1/vt.toml" '^\[compose\]'
  expect_no_match $password "$home/$1"/vt.* "$work/all"
}

# shrink APP VOLUME...: a backup also reads the unused part of a volume, which takes minutes at the default size.
shrink() { printf '\n[[volumes]]\nname = "%s"\nsize = "1Gi"\n' "${@:2}" >>"$home/$1/vt.toml"; }

# edit APP SED_SCRIPT PROCESS: deploys an edit of the Compose file, which must leave that process running.
edit() {
  local before
  before=$(instance "$1" "$3")
  sed -i "$2" "$home/$1/compose.yaml"
  deploy "$1"
  expect_equal "$(instance "$1" "$3")" "$before" "the instance of $3"
}

# back_up VOLUME: also restores the backup as a new volume, before a scheduled backup can become the newest.
back_up() {
  if id_of "$(org_path)/volumes" "$1-restored" >/dev/null; then return; fi
  show 0 volumes backups create "$1" "${waiting[@]}"
  show 0 volumes backups restore "$1" --as "$1-restored" "${waiting[@]}"
}

replace() {
  [ -e "$home/$1.replaced" ] || show 0 volumes replace "$1" "$1-restored" --yes
  touch "$home/$1.replaced"
}

step_up() {
  join_machines
  mkdir -p "$home/store"
  show 0 config set "backup.stores=[\"main=dir:$home/store\"]" 'edge.shared_ports=["53","443","1024-65535"]' --yes
}

step_notes_launch() {
  launch notes nginx php mariadb
  shrink notes html assets db
}

step_notes_upload() {
  mkdir -p "$home/assets"
  echo uploaded >"$home/assets/logo.txt"
  in_stack notes volumes upload assets "$home/assets" --owner 33:33
}

# PHP writes the note to the database and renames a file into place, which nginx serves.
post_note() {
  expect_exit 0 fetch -d "note=$1" $notes/
  expect_text "$work/out" "\"$1\""
  expect_within 90 prints "^$1\$" fetch $notes/note.txt
}

step_notes_deploy() {
  deploy notes
  expect_within 180 prints '"title":"first"' fetch $notes/
  expect_equal "$(fetch $notes/assets/logo.txt)" uploaded "the file that was uploaded before the first start"
  post_note early
}

step_notes_files() {
  expect_within 180 prints '^www-data$' fetch $notes/cron.txt
  # PHP-FPM, in another VM, finds the file locked while the cron service holds the lock.
  in_stack notes exec --process cron -- sh -ec 'cd /var/www/html; stat -c "%n %U" note.txt cron.txt index.php
    setpriv --reuid 65534 --regid 65534 --clear-groups touch foreign 2>&1 || true
    exec 9>>notes.lock; flock 9; php -n -r "readfile(\"http://web/\");"'
  expect_equal "$(grep -c ' www-data$' "$work/out")" 3 "the files that belong to www-data"
  expect_text "$work/out" 'foreign.*Permission denied'
  expect_text "$work/out" '"locked":true'
  expect_within 30 prints '"locked":false' fetch $notes/
  head -c 100000 /dev/urandom >"$home/sent"
  in_stack notes cp "$home/sent" app:/var/www/html/copied
  expect_within 90 fetch -o /dev/null $notes/copied
  in_stack notes cp web:/var/www/html/copied "$home/received"
  cmp "$home/sent" "$home/received" || fail "the copy differs"
}

step_notes_edit() {
  edit notes 's/TITLE: first/TITLE: second/' db
  expect_within 90 prints '"title":"second","notes":."early".,' fetch $notes/
}

step_notes_backup() {
  back_up notes-prod-html
  back_up notes-prod-db
  post_note late
}

step_notes_restore() {
  in_stack notes scale vt-volumes=0 db=0 --yes "${waiting[@]}"
  replace notes-prod-html
  replace notes-prod-db
  in_stack notes scale vt-volumes=1 db=1 --yes "${waiting[@]}"
  expect_within 600 prints '"notes":."early".,' fetch $notes/
  expect_equal "$(fetch $notes/note.txt)" early "the restored file"
  post_note restored
}

step_forge_launch() {
  launch forge gitea dnsmasq
  shrink forge data
}

step_forge_deploy() {
  deploy forge
  expect_within 180 prints '"version"' fetch $forge/api/v1/version
}

# resolves_to ADDRESS DIG_ARGUMENT...
resolves_to() { prints "^$1\$" on "$client_host" dig +short +time=3 +tries=1 "${@:2}" git.office.test A; }

# One of the two edges reaches the instance through the overlay.
expect_dns() {
  local edge
  for edge in 192.0.2.{2,3} fd99::{2,3}; do expect_within 60 resolves_to "$1" "@$edge" +notcp +ignore; done
  expect_within 60 resolves_to "$1" @192.0.2.2 +tcp
}

step_forge_dns() { expect_dns 192.0.2.10; }

gitea_api() { fetch --config - -H 'Content-Type: application/json' "$forge/api/v1/$1" "${@:2}" <<<"user = ada:$password"; }
repository=ssh://git@192.0.2.2:2222/ada/demo.git
client_git() {
  on "$client_host" env GIT_CONFIG_GLOBAL=/dev/null \
    GIT_SSH_COMMAND="ssh -4 -F none -i $home/git-key -o IdentitiesOnly=yes -o BatchMode=yes -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=$home/git-hosts" \
    timeout 600 git -c user.name=Ada -c user.email=ada@example.test "$@"
}

step_forge_push() {
  [ -f "$home/git-key" ] || ssh-keygen -q -t ed25519 -N '' -f "$home/git-key"
  fetch -o /dev/null -d @- $forge/user/sign_up <<<"user_name=ada&email=ada@example.test&password=$password&retype=$password"
  prints ssh-ed25519 fetch $forge/ada.keys || expect_exit 0 gitea_api user/keys -d "$(jq -R '{title: "laptop", key: .}' "$home/git-key.pub")"
  prints ada/demo fetch $forge/api/v1/repos/search || expect_exit 0 gitea_api user/repos -d '{"name": "demo"}'
  client_git init -q -b main "$home/demo"
  echo pushed >"$home/demo/README"
  client_git -C "$home/demo" add README
  client_git -C "$home/demo" commit -q --allow-empty -m 'Add a README'
  expect_exit 0 client_git -C "$home/demo" push $repository main
  expect_within 120 prints '^pushed$' fetch $forge/ada/demo/raw/branch/main/README
}

step_forge_edit() {
  edit forge 's/192.0.2.10/192.0.2.20/' gitea
  expect_dns 192.0.2.20
}

step_forge_backup() {
  back_up forge-prod-data
  expect_exit 0 gitea_api repos/ada/demo -X DELETE
  expect_refusal 22 404 fetch $forge/api/v1/repos/ada/demo
}

# The clone also needs the restored host key and the user's key.
step_forge_restore() {
  in_stack forge scale gitea=0 --yes "${waiting[@]}"
  replace forge-prod-data
  in_stack forge scale gitea=1 --yes "${waiting[@]}"
  expect_within 180 prints ada/demo fetch $forge/api/v1/repos/search
  rm -rf "$home/clone"
  expect_exit 0 client_git clone $repository "$home/clone"
  expect_equal "$(cat "$home/clone/README")" pushed "the restored repository"
}

run_steps compose "$@"
