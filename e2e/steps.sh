# The steps of the core loop, in the order in which they are shown. Each is a function step_NAME and stands on the ones before.

all_steps() {
  printf '%s\n' up reach_tcp reach_tls deploy_v2_under_load rollback secrets scale exec ipv4 port_forward logs forward keys volume backup vm refusals \
    agent_killed server_killed_during_deploy tasks canary verify down_up
}

target=(--org dev --project sample --app hello --env prod)
url='http://[::1]:8080/'

body() { curl -sf -g --max-time 5 "$url"; }
version_is() { prints "version $1\$" body; }
ready_is() { [ "$(instance_ids | wc -w)" = "$1" ]; }
instance_ids() { vt_dev instances list "${target[@]}" --json | python3 -c '
import json, sys
print("\n".join(i["id"] for i in json.load(sys.stdin)["items"] if i["status"] == "ready"))'; }
boot_ids() { vt_dev instances list "${target[@]}" --json | python3 -c '
import json, sys
print(" ".join(sorted(i["id"] + "=" + str(i.get("boot_id")) for i in json.load(sys.stdin)["items"] if i["status"] == "ready")))'; }

push() {
  samples/hello/build.sh "$1" >/dev/null
  vt_dev image push "guest/build/samples/hello-$1" "127.0.0.1:$http_port/dev/hello:$1" >/dev/null
}

deploy() { # VERSION [FLAGS...]
  local version=$1
  shift
  (cd samples/hello && VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client \
    ../../vt deploy "${target[@]}" --image "127.0.0.1:$http_port/dev/hello:$version" --yes "$@")
}

step_up() {
  scripts/up.sh --reset > "$work/up"
  cat "$work/up" >&2
  expect_text "$work/up" 'hello from vt, version 1'
}

step_reach_tcp() { expect_within 5 version_is 1; }

step_reach_tls() {
  printf 'GET / HTTP/1.0\r\n\r\n' | timeout 10 openssl s_client -quiet -connect '[::1]:8443' \
    -servername hello.localhost.localdomain > "$work/tls" 2>/dev/null || true
  expect_text "$work/tls" 'hello from vt, version 1'
  # An unknown name is refused with the alert unrecognized_name (112), T9.
  printf 'GET / HTTP/1.0\r\n\r\n' | timeout 10 openssl s_client -connect '[::1]:8443' \
    -servername nobody.localhost.localdomain > "$work/tls" 2>&1 || true
  expect_text "$work/tls" 'unrecognized name|alert number 112'
}

step_deploy_v2_under_load() {
  push 2
  : > "$work/load"
  (while [ ! -f "$work/stop" ]; do
    curl -sf -g --max-time 10 -o /dev/null "$url" && echo ok || echo failed
    sleep 0.02
  done) > "$work/load" &
  local load=$!
  deploy 2 --wait --wait-timeout 5m > "$work/out" 2> "$work/err" || { cat "$work/out" "$work/err" >&2; fail "the deploy of v2 failed"; }
  expect_text "$work/out" 'outcome +succeeded'
  expect_within 10 version_is 2
  touch "$work/stop"
  wait $load
  rm "$work/stop"
  say "   requests during the deploy: $(grep -c ok "$work/load") ok, $(grep -c failed "$work/load" || true) failed"
  expect_text "$work/load" ok
  expect_no_text "$work/load" failed
}

step_rollback() {
  expect_exit 0 vt_dev rollback "${target[@]}" --wait --wait-timeout 5m --yes
  expect_within 10 version_is 1
}

step_secrets() {
  local before
  before=$(instance_ids)
  printf 'correct horse battery staple' > "$work/secret"
  expect_exit 0 vt_dev secrets set "DATABASE_URL=@$work/secret" "${target[@]}"
  expect_no_match 'correct horse' "$work/out" "$work/err"
  expect_within 120 prints 'secrets DATABASE_URL' body
  expect_within 60 ready_is 1
  [ "$(instance_ids)" != "$before" ] || fail "the instance was not replaced by one with the new file"
  expect_exit 2 vt_dev secrets set DATABASE_URL=plain "${target[@]}"
  # SE11: the value is in no log and no table.
  expect_no_match -rla 'correct horse' "$state_dir/logs"
}

step_scale() {
  expect_exit 0 vt_dev scale web=3 "${target[@]}" --wait --wait-timeout 5m
  expect_within 30 ready_is 3
  for _ in $(seq 30); do body | sed -n 's/^instance //p'; done | sort | uniq -c > "$work/spread"
  [ "$(wc -l < "$work/spread")" = 3 ] || { cat "$work/spread" >&2; fail "connections did not reach three instances"; }
  expect_exit 0 vt_dev scale web=1 "${target[@]}" --wait --wait-timeout 5m
  expect_within 60 ready_is 1
}

# An instance resolves a peer's IPv4 address at its IPv4 resolver, and reaches the peer there.
step_ipv4() {
  expect_exit 0 vt_dev scale web=2 "${target[@]}" --wait --wait-timeout 5m
  expect_within 30 ready_is 2
  local ids address
  mapfile -t ids < <(instance_ids)
  expect_exit 0 vt_dev exec "${ids[0]}" --org dev --no-tty -- busybox nslookup -type=a "${ids[1]//_/-}.i.vt.internal" 100.64.15.254
  address=$(sed -n 's/^Address: \([0-9.]*\)$/\1/p' "$work/out")
  expect_exit 0 vt_dev exec "${ids[0]}" --org dev --no-tty -- busybox timeout 20 wget -q -O - "http://$address:8080/"
  expect_text "$work/out" "^instance ${ids[1]//_/-}$"
  expect_exit 0 vt_dev scale web=1 "${target[@]}" --wait --wait-timeout 5m
  expect_within 60 ready_is 1
}

step_exec() {
  local id
  id=$(instance_ids | head -n 1)
  expect_exit 7 vt_dev exec "$id" --org dev --no-tty -- sh -c 'echo out; echo err >&2; exit 7'
  expect_text "$work/out" '^out$'
  expect_text "$work/err" '^err$'
  # Every server takes it; while servers are killed, none can be counted on.
  if [ -z "${VT_E2E_KILL_EVERY:-}" ]; then
    local server token
    token=$(jq -er '[.. | objects | .token // .access_token | strings][0]' "$state_dir/client/vt/credentials.json")
    for server in ${server_urls//,/ }; do
      # A sign-in is kept for the servers together.
      VT_TOKEN=$token server_urls=$server expect_exit 7 vt_dev exec "$id" --org dev --no-tty -- sh -c 'exit 7'
    done
  fi
  expect_exit 0 vt_dev exec --process web "${target[@]}" --no-tty -- cat /run/secrets/platform.env
  expect_text "$work/out" '^DATABASE_URL=correct horse battery staple$'
  local type
  for type in xterm dumb not-in-terminfo; do
    TERM=$type VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client \
      python3 e2e/lib/terminal_session.py "$id" > "$work/tty" 2>&1 || { cat "$work/tty" >&2; fail "the terminal session failed with TERM=$type"; }
    expect_text "$work/tty" 'resized to 50 132'
  done
}

step_port_forward() {
  VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client \
    ./vt port-forward "${target[@]}" --process web 0:8080 > "$work/forward" 2> "$work/err" &
  local forward=$!
  expect_within 30 grep -q -- '-> 8080' "$work/forward"
  local address
  address=$(sed -n 's/ -> 8080$//p' "$work/forward")
  curl -sf --max-time 20 "http://$address/" > "$work/out" || fail "nothing came through the forwarded port"
  expect_text "$work/out" 'hello from vt'
  kill "$forward"
  wait "$forward" || true
}

step_logs() {
  expect_exit 0 vt_dev logs "${target[@]}"
  expect_text "$work/out" 'web/[0-9a-z]{6} stdout hello version 1 listens'
  # Executed in place of the shell, so that the process that is ended is the one that tails.
  (VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client \
    exec ./vt logs tail "${target[@]}" --limit 1 > "$work/tail" 2>&1 < /dev/null) &
  local tail=$!
  expect_within 20 test -s "$work/tail"
  kill "$tail"
  wait "$tail" || true
}

# ADR 151: every node sends lines to a collector, which knows it by a secret, and into a file.
step_forward() {
  local collectors=(--org dev --project sample --app collectors --env prod) port env collector
  timeout 300 python3 e2e/lib/collector.py "$work/collected" > "$work/port" &
  collector=$!
  expect_within 10 test -s "$work/port"
  port=$(cat "$work/port")
  vt_dev apps create collectors --org dev --project sample > /dev/null
  vt_dev envs create prod --org dev --project sample --app collectors > /dev/null
  env=$(vt_dev envs list --org dev --project sample --app collectors --format ids)
  echo 'Authorization: Bearer of-the-collector' > "$work/headers"
  expect_exit 0 vt_dev secrets set "OTEL_HEADERS=@$work/headers" "${collectors[@]}"
  expect_exit 0 vt_dev config set "logs.forwarders=[\"otel=http://127.0.0.1:$port $env\",\"archive=file\"]"
  expect_within 60 grep -qs '^/v1/logs Bearer of-the-collector .*hello version 1 listens' "$work/collected"
  expect_within 60 grep -qs 'hello version 1 listens' "$state_dir/agent/log-forwarders/archive.ndjson"
  expect_exit 0 vt_dev config set logs.forwarders=[]
  kill $collector
}

# ADR 150: the master key as shares, and a drill; step_down_up starts the server with a key that was made of them.
step_keys() {
  expect_exit 0 ./vt admin keys split --data-dir "$state_dir/server" --to "$work/share-1" --to "$work/share-2" --to "$work/share-3"
  expect_exit 0 ./vt admin keys combine --data-dir "$state_dir/server" --from "$work/share-3" --from "$work/share-1"
  expect_text "$work/out" 'match the keys of'
}

keeper=(--org dev --project sample --app keeper --env prod)
keeper_id() { vt_dev instances list "${keeper[@]}" --json | jq -er '[.items[] | select(.status == "ready") | .id][0]'; }
kept() { prints '^written once$' vt_dev exec "$(keeper_id)" "${keeper[@]}" --no-tty -- cat /data/file; }

# ST6, ST8, M3: made by the first deploy, written by a user that is not root, still there after a restart and a growth.
step_volume() {
  vt_dev apps create keeper --org dev --project sample > /dev/null
  vt_dev envs create prod --org dev --project sample --app keeper > /dev/null
  vt_dev secrets confirm --none "${keeper[@]}" > /dev/null
  expect_exit 0 vt_dev deploy "${keeper[@]}" --manifest samples/keeper/vt.toml --image "127.0.0.1:$http_port/dev/hello:1" --yes --wait --wait-timeout 5m
  expect_text "$work/out" 'volume +data: 1Gi'
  expect_within 60 keeper_id
  local first
  first=$(keeper_id)
  expect_exit 0 vt_dev exec "$first" "${keeper[@]}" --no-tty -- sh -c 'echo written once > /data/file'
  expect_exit 0 vt_dev volumes resize keeper-prod-data --org dev --size 1200Mi --yes --wait
  expect_exit 0 vt_dev exec "$first" "${keeper[@]}" --no-tty -- busybox df -k /data
  expect_text "$work/out" '/dev/vdc +1[12][0-9]{5} '
  expect_exit 0 vt_dev restart --process keeper "${keeper[@]}" --yes --wait --wait-timeout 5m
  expect_within 60 keeper_id
  [ "$(keeper_id)" != "$first" ] || fail "the instance was not replaced"
  kept || fail "the volume lost what was written to it"
  expect_exit 0 vt_dev exec "$(keeper_id)" "${keeper[@]}" --no-tty -- busybox df -k /data
  expect_text "$work/out" '/dev/vdc +1[12][0-9]{5} '
  expect_exit 5 vt_dev volumes delete keeper-prod-data --org dev --yes
  expect_text "$work/err" 'volume_in_use'
  touch "$work/volume"
}

# ST15, ST19, ST9: what is restored is a new volume with the old bytes; it takes the place of the one that went on.
step_backup() {
  mkdir -p "$state_dir/backups"
  back_up_and_restore "main=dir:$state_dir/backups"
}

# ADR 156: the same with an S3 store, whose credentials are secrets of an environment. Not among all steps, because Debian has no such store;
# $weed is SeaweedFS.
step_s3() {
  source e2e/lib/store.sh
  local env url=http://127.0.0.1:18433 key=$store_key server
  store_identities > "$work/s3.json"
  mkdir "$work/s3"
  # HOME: it looks for its configuration there.
  HOME=$work "$weed" -logdir="$work" server -ip=127.0.0.1 -dir="$work/s3" -master.port=19433 "${store_flags[@]}" -volume.port=18480 -filer.port=18488 \
    -s3 -s3.port=18433 -s3.config="$work/s3.json" > "$work/s3.log" 2>&1 &
  server=$!
  create_bucket $url/vt-backups curl
  vt_dev apps create stores --org dev --project sample > /dev/null
  vt_dev envs create prod --org dev --project sample --app stores > /dev/null
  env=$(vt_dev envs list --org dev --project sample --app stores --format ids)
  printf vt > "$work/id"
  printf %s $key > "$work/key"
  expect_exit 0 vt_dev secrets set "COLD_ACCESS_KEY_ID=@$work/id" "COLD_SECRET_ACCESS_KEY=@$work/key" --org dev --project sample --app stores --env prod --yes
  back_up_and_restore "cold=s3:$url/vt-backups/prod $env"
  expect_no_match -rl $key "$state_dir/logs"
  kill $server
  wait $server || [ $? = 143 ] || fail "the store did not end by SIGTERM"
  rm -f /tmp/seaweedfs-*{18433,18488}.sock /tmp/seaweedfs-*{28433,28488}.sock
}

# No time is promised: restic has a low priority, and gets little CPU beside another stage.
back_up_and_restore() { # STORE
  local revision backup restore
  revision=$(vt_dev config get --json | jq -er ".item.resource_version | tonumber")
  jq -n --arg store "$1" '{backup: {stores: [$store]}}' > "$work/config.json"
  expect_exit 0 vt_dev config set --file "$work/config.json" --if-revision "$revision" --yes
  # A new store starts the scheduled backup, and the node runs one backup of a volume at a time.
  expect_within 90 prints '^bak_' vt_dev volumes backups list keeper-prod-data --org dev --format ids
  backup=$(vt_dev volumes backups list keeper-prod-data --org dev --format ids | sed -n 1p)
  expect_exit 0 vt_dev wait backup "$backup" --org dev --for succeeded --wait-timeout 10m
  expect_exit 0 vt_dev backups create --volume keeper-prod-data --org dev --yes
  backup=$(sed -nE 's/^ +backup +(bak_[0-9a-z]+)$/\1/p' "$work/out")
  expect_exit 0 vt_dev wait backup "$backup" --org dev --for succeeded --wait-timeout 10m
  drill "$backup"
  expect_exit 0 vt_dev exec "$(keeper_id)" "${keeper[@]}" --no-tty -- sh -c 'echo written later > /data/file'
  expect_exit 0 vt_dev restores create --backup "$backup" --name keeper-restored --org dev --yes
  restore=$(sed -nE 's/^ +restore +(rst_[0-9a-z]+)$/\1/p' "$work/out")
  expect_exit 0 vt_dev wait restore "$restore" --org dev --for succeeded --wait-timeout 10m
  expect_exit 0 vt_dev scale keeper=0 "${keeper[@]}" --yes --wait --wait-timeout 2m
  expect_exit 0 vt_dev volumes replace keeper-prod-data keeper-restored --org dev --yes
  expect_exit 0 vt_dev scale keeper=1 "${keeper[@]}" --yes --wait --wait-timeout 5m
  expect_within 60 keeper_id
  kept || fail "the restored volume does not hold what was backed up"
}

# ST18: restored, checked, and its volume freed.
drill() { # BACKUP
  local restore made
  expect_exit 0 vt_dev backups verify "$1" --org dev
  restore=$(sed -nE 's/^ +restore +(rst_[0-9a-z]+)$/\1/p' "$work/out")
  made=$(vt_dev restores describe "$restore" --org dev --json | jq -er .item.new_volume_id)
  expect_exit 0 vt_dev wait restore "$restore" --org dev --for succeeded --wait-timeout 10m
  expect_within 30 freed "$made"
}
freed() { local files; files=$(find "$state_dir/agent" -name "*$1*") && [ -z "$files" ]; }

# first_vm BLOCK: runs the code block after <!-- e2e: BLOCK --> in the manual, with the sample image.
first_vm() {
  local commands command
  commands=$(sed -n "/^<!-- e2e: $1 -->/,/^\`\`\`\$/s/^vt /vt_dev /p" docs/getting-started/first-vm.md | grep .) || fail "the manual has no block $1"
  while read -r command; do
    eval "expect_exit 0 ${command/nginx:1.27/127.0.0.1:$http_port/dev/hello:1}"
  done <<< "$commands"
}

# H1 and ADR 75: a VM that a person owns keeps its disk and its address over stop and start.
step_vm() {
  local address
  first_vm vm-create
  address=$(vt_dev vms describe machine --events 0 --json | jq -er '.item.overlay_ipv6')
  expect_within 10 prints 'version 1$' curl -sf -g --max-time 5 "http://[$address]:8080/"
  expect_exit 3 vt_dev vms console machine --no-tty -- sh -c 'exit 3'
  first_vm vm-use
  expect_text "$work/out" '^kept$'
  expect_within 10 prints 'version 1$' curl -sf -g --max-time 5 "http://[$address]:8080/"
  expect_exit 5 vt_dev vms delete machine --yes
  expect_text "$work/err" 'vm_state'
  first_vm vm-delete
}

step_refusals() {
  local before
  before=$(boot_ids)
  cp samples/hello/vt.toml "$work/vt.toml"
  # Unknown key: line, column and the nearest key, before anything is sent.
  sed 's/^memory = /memroy = /' samples/hello/vt.toml > "$work/unknown.toml"
  expect_exit 2 vt_dev deploy "${target[@]}" --manifest "$work/unknown.toml" --image x/y:1 --yes
  expect_text "$work/err" "E_UNKNOWN_KEY.*memroy.*did you mean 'memory'"
  # Not TOML.
  echo 'schema_version = ' > "$work/bad.toml"
  expect_exit 2 vt_dev deploy "${target[@]}" --manifest "$work/bad.toml" --image x/y:1 --yes
  expect_text "$work/err" 'E_SYNTAX'
  # An image that is not there.
  expect_exit 2 vt_dev deploy "${target[@]}" --manifest samples/hello/vt.toml --image "127.0.0.1:$http_port/dev/hello:nosuch" --yes
  expect_text "$work/err" 'image_not_found'
  # A hostname that another environment holds.
  vt_dev envs create other --org dev --project sample --app hello > /dev/null
  vt_dev secrets confirm --none --org dev --project sample --app hello --env other > /dev/null
  expect_exit 5 vt_dev routes create --org dev --project sample --app hello --env other --hostname hello.localhost.localdomain \
    --port 8443 --process web --target-port 8443
  expect_text "$work/err" 'hostname_taken'
  expect_equal "$(boot_ids)" "$before" "the instances after refused changes"
  # A broken image: the deploy fails, what ran before goes on.
  sed 's|command = \["/hello"\]|command = ["/hello", "fail"]|' samples/hello/vt.toml |
    sed 's/^\[processes.web.health\]/[processes.web.deploy]\nstartup_timeout_seconds = 20\nprogress_timeout_seconds = 60\n\n[processes.web.health]/' > "$work/fail.toml"
  expect_exit 9 vt_dev deploy "${target[@]}" --manifest "$work/fail.toml" --image "127.0.0.1:$http_port/dev/hello:1" --yes --wait --wait-timeout 5m
  expect_text "$work/out" 'outcome +failed'
  version_is 1 || fail "the old instance does not serve any more after a failed deploy"
  expect_exit 0 vt_dev rollback "${target[@]}" --wait --wait-timeout 5m --yes
  expect_within 60 ready_is 1
}

# SE11, SE12: what happens to values in their life, and then a search wherever they must not be. The workload prints them all, too.
step_canary() {
  local values=$work/canary said=$state_dir/said id
  local target=(--org dev --project sample --app canary --env prod)
  python3 e2e/lib/canary.py make "$values"
  mkdir -p "$said"
  # says NAME CODE COMMAND...: what people are told, with every call, and what programs are.
  says() {
    expect_exit "$2" vt_dev "${@:3}" "${target[@]}" --debug --verbose
    cat "$work/out" "$work/err" > "$said/$1"
    expect_exit "$2" vt_dev "${@:3}" "${target[@]}" --json
    cat "$work/out" "$work/err" > "$said/$1.json"
  }
  vt_dev apps create canary --org dev --project sample > /dev/null
  vt_dev envs create prod --org dev --project sample --app canary > /dev/null
  says preview 0 secrets preview -f "$values/import.env"
  says import 0 secrets import --from "$values/import.env" --yes
  (cat "$values/import.env"; tail -n 1 "$values/import.env"; echo "bad key=$(cat "$values/ASCII")") > "$values/invalid.env"
  says invalid 2 secrets import --from "$values/invalid.env" --yes
  says conflict 5 secrets set "CANARY_SHORT=@$values/LINES" --if-version 9
  says argument 2 secrets set "CANARY_SHORT=$(cat "$values/SHORT")"
  says render 0 secrets render
  sed -e 's/"hello"/"canary"/' -e 's|^command = .*|command = ["sh", "-c", "cat /run/secrets/platform.env; exec /hello"]|' -e '/^\[\[routes\]\]/,$d' \
    samples/hello/vt.toml > "$work/canary.toml"
  expect_exit 0 vt_dev deploy "${target[@]}" --manifest "$work/canary.toml" --image "127.0.0.1:$http_port/dev/hello:1" --yes --wait --wait-timeout 5m
  expect_within 20 prints 'redacted:CANARY_LARGE' vt_dev logs "${target[@]}"
  id=$(vt_dev instances list "${target[@]}" --format ids)
  # EX9: the command gets its arguments, and the record of it does not say them.
  expect_exit 0 vt_dev exec "$id" --org dev --no-tty -- sh -c 'printf %s "$1"' sh "$(cat "$values/ASCII")"
  cmp -s "$work/out" "$values/ASCII" || fail "the command did not get its argument"
  says logs 0 logs
  says status 0 secrets status
  says events 0 events query
  says sessions 0 exec-sessions list
  expect_exit 0 vt_dev audit query --org dev --json
  cp "$work/out" "$said/audit"
  expect_exit 0 vt_dev cluster backups create --yes
  expect_exit 0 python3 e2e/lib/canary.py search "$values" "$state_dir" "$state_dir/logs" "$said" "$run_dir"
  say "   $(cat "$work/out")"
  expect_exit 0 vt_dev scale web=0 "${target[@]}" --yes
}

# A gigabyte each way, whole, in memory that does not grow with it.
step_exec_gigabyte() {
  local id bytes=$((1 << 30)) name pid before after want
  id=$(instance_ids | head -n 1)
  # Numbered copies of one block, because an emulated guest needs an hour to count that far.
  local blocks='busybox seq 1 50000 > "$0"; for n in $(busybox seq 1 465); do echo $n; cat "$0" "$0" "$0" "$0" "$0" "$0" "$0" "$0"; done'
  count() { sh -c "$blocks" "$work/block"; }
  [ "$(count | wc -c)" -ge $bytes ] || fail "the stream is shorter than a gigabyte"
  want=$(count | sha256sum)
  memory() { awk '/^RssAnon/ {print int($2 / 1024)}' "/proc/$(cat "$state_dir/$1.pid")/status"; }
  for name in server agent; do memory $name > "$work/$name.before"; done
  (while sleep 1; do for name in server agent; do memory $name >> "$work/$name.during"; done; done) &
  pid=$!
  [ "$(vt_dev exec "$id" --org dev --no-tty -- sh -c "$blocks" /srv/block | sha256sum)" = "$want" ] ||
    fail "what a command wrote did not arrive as it was"
  say "   out: whole"
  [ "$(count | vt_dev exec "$id" --org dev --no-tty -- busybox sha256sum)" = "$want" ] ||
    fail "what a command was sent did not arrive as it was"
  say "   in: whole"
  kill $pid
  for name in server agent; do
    before=$(cat "$work/$name.before")
    after=$(sort -n "$work/$name.during" | tail -n 1)
    say "   memory of the $name: $before MiB before, $after at most"
    [ $((after - before)) -lt 300 ] || fail "the memory of the $name grew by $((after - before)) MiB"
  done
}

step_agent_killed() {
  local before pid
  before=$(boot_ids)
  pid=$(cat "$state_dir/agent.pid")
  kill -9 "$pid"
  version_is 1 || fail "the app does not answer while the agent is dead"
  agent_back() { [ "$(cat "$state_dir/agent.pid")" != "$pid" ] && prints '"health": "online"' vt_dev nodes list --json; }
  expect_within 60 agent_back
  expect_within 60 ready_is 1
  [ "$(boot_ids)" = "$before" ] || fail "boot ids changed: $before became $(boot_ids)"
  version_is 1 || fail "the app does not answer after the agent came back"
}

step_server_killed_during_deploy() {
  local pid deploy_id
  push 2
  deploy 2 > "$work/out" 2> "$work/err" || { cat "$work/out" "$work/err" >&2; fail "the deploy was refused"; }
  deploy_id=$(sed -nE 's/^ +deploy +(dep_[0-9a-z]+)$/\1/p' "$work/out")
  pid=$(cat "$state_dir/server.pid")
  kill -9 "$pid"
  for _ in $(seq 10); do body > /dev/null || fail "the edge or the VM stopped with the server"; done
  server_back() { [ "$(cat "$state_dir/server.pid")" != "$pid" ] && curl -sf "http://127.0.0.1:$http_port/readyz" > /dev/null; }
  expect_within 60 server_back
  expect_exit 0 vt_dev wait deploy "$deploy_id" "${target[@]}" --wait-timeout 5m
  expect_within 30 version_is 2
  # No acknowledged command lost: what the receipts named is there.
  expect_exit 0 vt_dev deploys describe "$deploy_id" "${target[@]}"
}

# A one-off command passes on its output and exit code, and a release command that fails keeps the old release serving.
step_tasks() {
  expect_exit 7 vt_dev run "${target[@]}" -- sh -c 'echo out; echo err >&2; exit 7'
  expect_text "$work/out" '^out$'
  expect_text "$work/err" '^err$'
  { cat samples/hello/vt.toml; printf '[deploy]\nrelease_command = ["sh", "-c", "echo no migration; exit 3"]\n'; } > "$work/gated.toml"
  expect_exit 9 vt_dev deploy "${target[@]}" --manifest "$work/gated.toml" --image "127.0.0.1:$http_port/dev/hello:1" --yes
  expect_text "$work/err" '^no migration$'
  version_is 2 || fail "the release was rolled out although its command failed"
}

# On every server: each has a log and views of its own. What is rebuilt must be what it was.
step_verify() {
  local server token
  token=$(jq -er '[.. | objects | .token // .access_token | strings][0]' "$state_dir/client/vt/credentials.json")
  for server in ${server_urls//,/ }; do expect_within 120 curl -sf -o /dev/null "$server/readyz"; done
  for view in route_backends routes audit; do expect_exit 0 vt_dev cluster rebuild "$view"; done
  for server in ${server_urls//,/ }; do
    VT_TOKEN=$token server_urls=$server expect_exit 0 vt_dev cluster verify
    cat "$work/out" >&2
  done
}

step_down_up() {
  local began
  expect_exit 0 body
  scripts/down.sh
  expect_exit 7 body # connection refused
  if [ -f "$work/share-1" ]; then
    rm "$state_dir/server/master.key"
    expect_exit 5 ./vt server run --data-dir "$state_dir/server"
    expect_exit 0 ./vt admin keys combine --data-dir "$state_dir/server" --from "$work/share-2" --from "$work/share-3"
  fi
  began=$(date +%s)
  scripts/up.sh > "$work/up"
  say "   up again in $(($(date +%s) - began)) s"
  expect_within 60 version_is 2
  if [ -f "$work/volume" ]; then
    expect_within 120 keeper_id
    kept || fail "the volume lost what was written to it"
  fi
  expect_exit 0 vt_dev cluster verify
}
