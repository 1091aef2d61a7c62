# shellcheck shell=bash disable=SC2154 # rented.sh and lab.sh set the variables
# The cluster: its set-up, its nodes and the console's CLI. The operator works on the first machine.

password='correct horse battery'

# operator SHELL_COMMAND: must succeed, and is shown.
operator() { run 0 "$first" "$1"; }
# query VT_ARGUMENTS JQ_FILTER: fails if the result is false or null.
query() { as_user_on "$first" "vt $1 --json" < /dev/null | jq -er "$2"; }
holds() { query "$@" > /dev/null; }
node_id() { query 'nodes list' ".items[] | select(.name == \"$1\") | .id"; }
# printed LABEL: a value that the last command printed.
printed() { sed -n "s/^ *$1  *//p" "$work/out" | grep -m1 . || fail "the output has no line '$1'"; }

# The visitor and the browser are outside the cluster.
fetch() { on "$services_host" curl -sS --max-time 120 --cacert "$roots" "$@"; }

step_first() {
  local commands command
  commands=$(manual first)
  while read -r command; do
    [[ $command != *"vt setup"* ]] || command+=" --acme-directory https://acme.example.test:14000/dir --acme-ca-file ca.pem --containers"
    operator "$command"
  done <<< "$commands"
  # The operator opens the printed link, and chooses a password.
  expect_exit 0 fetch -f -H "Origin: https://$domain:8440" "https://$domain:8440/v1/auth/invitations/accept" \
    --json "{\"token\": \"$(sed -n 's|.*/invite#||p' "$work/out")\", \"password\": \"$password\"}"
}

step_store() {
  operator 'vt projects create default && vt apps create stores && vt envs create prod --app stores'
  local scope='--app stores' env
  env=$(query "envs list $scope" '.items[0].id')
  printf vt > "$work/id"
  printf %s "$store_key" > "$work/key"
  give "$first" "$work"/{id,key}
  operator "vt secrets set COLD_ACCESS_KEY_ID=@id COLD_SECRET_ACCESS_KEY=@key COLD_CA_PEM=@ca.pem $scope --env prod --yes"
  operator "vt config set 'backup.stores=[\"cold=s3:$store_url/prod $env\"]' --yes"
}

# join N COMMAND: with its own $work, so that the hosts can join concurrently.
join() {
  local work
  work=$(mktemp -d -p "$home")
  expect_slowly 600 kvm_host_is_up "$1"
  # shellcheck disable=SC2016 # the host's shell expands it
  transcript 0 "kvm-$1" on_kvm_host "$1" '. /etc/os-release; echo $PRETTY_NAME; stat -fc %T /sys/fs/cgroup; ip -br address show scope global'
  expect_text "$work/out" 'Debian GNU/Linux 13'
  expect_text "$work/out" '^cgroup2fs$'
  expect_text "$work/out" "^eth0 +UP +192\.0\.2\.$1/24 *\$"
  transcript 0 "kvm-$1" on_kvm_host "$1" "$2"
  expect_text "$work/out" 'qemu with KVM'
}

step_join() {
  local n command pid joins=()
  # An emulated host that boots a guest can miss heartbeats for a minute.
  operator 'vt config set detection.suspect_after_seconds=180 detection.offline_after_seconds=600 --yes'
  # Periodic work takes much of an emulated CPU.
  operator 'vt config set detection.heartbeat_every_seconds=20 detection.failover_after_seconds=600 network.echo_every_seconds=30 --yes'
  for n in "${kvm_hosts[@]}"; do
    operator 'vt tokens create'
    command=$(printed next)
    join "$n" "$command" 2> "$home/join-$n.log" &
    joins+=($!)
  done
  local failed=no
  for pid in "${joins[@]}"; do wait "$pid" || failed=yes; done
  cat "$home"/join-*.log >&2
  [ $failed = no ] || fail "a host did not join"
  expect_slowly 300 holds 'nodes list' '[.items[] | select(.health == "online")] | length == 3'
  # An emulated host answers gossip too late, and then spends a third of its CPU on refuting the suspicions. Heartbeats suffice here.
  for n in "${kvm_hosts[@]}"; do
    on_kvm_host "$n" "sudo nft 'add table inet lab; add chain inet lab in { type filter hook input priority -10; }; add rule inet lab in udp dport 7403-7404 drop'"
  done
  # The first machine continues to run the server and the edge.
  operator 'vt nodes drain first --yes --wait'
  operator 'vt nodes list'
}

step_leave_kvm() {
  local n
  operator 'cd notes && vt scale web=0 redis=0 --yes --wait'
  for n in "${kvm_hosts[@]}"; do
    operator "vt nodes drain kvm-$n --yes --wait"
    kvm_host_poweroff "$n"
  done
  operator 'vt nodes activate first --yes'
}

# expect_console_cli NOTE: the console's CLI reads the note from the app's volume.
expect_console_cli() {
  on "$services_host" python3 e2e/lib/console_cli.py "https://$domain:8440" "$roots" you@example.test \
    "vt exec $app_scope --process web --no-tty -- cat /data/notes" <<< "$password" > "$work/cli" || fail "the console's CLI did not run"
  sed 's/^/     /' "$work/cli" >&2
  expect_text "$work/cli" "$1"
}

step_console_with_kvm() { expect_console_cli 'written in a VM'; }
step_console_without_kvm() { expect_console_cli 'written in a container'; }
