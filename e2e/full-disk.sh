#!/usr/bin/env bash
# Fills the disk of a server in direct mode, of the only server in Raft mode, and of a leader with a second voter. Checks the
# warning, the error and the recovery. Needs root and a built program (./dev build).
# e2e/full-disk.sh [direct|raft]...
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
use_jdk
source e2e/lib/servers.sh

mounts=()
unmount() {
  local status=$?
  set +e
  umount --lazy "${mounts[@]}"
  return $status
}
trap 'unmount; finish' EXIT

# Server 3 runs in direct mode, the others in Raft mode.
launch() {
  local flags=(--dev --listen "127.0.0.1:9${1}40" --grpc-listen "127.0.0.1:9${1}41")
  [ "$1" = 3 ] || flags+=(--mode raft --raft-listen "127.0.0.1:9${1}42")
  ip netns exec "$namespace" ./vt server run --data-dir "$home/$1" "${flags[@]}" >>"$home/$1.log" 2>&1 &
  pids[$1]=$!
}

small_disk() {
  mkdir -p "$home/$1"
  mount -t tmpfs -o size=600m,mode=711 tmpfs "$home/$1"
  mounts+=("$home/$1")
}
# leave N MIB: fills the disk of server N up to this free space.
leave() {
  local free
  rm -f "$home/$1/filler"
  free=$(df --output=avail -B1 "$home/$1" | tail -n 1)
  fallocate -l $((free - ($2 << 20))) "$home/$1/filler"
}
free_space() { rm "$home/$1/filler"; }
disk_verdict() { [ "$(api "$1" GET /v1/cluster/doctor | jq -r '.items[] | select(.name == "disks") | .verdict' | sort | head -n 1)" = "$2" ]; }
leads() { api "$1" GET /v1/cluster | jq -e '.leader_id == .server_id'; }
# log_fails N LINES: whether server N has reported a failed write of its Raft log after that many lines of its output.
log_fails() { prints 'cannot write the Raft log' tail -n "+$(($2 + 1))" "$home/$1.log"; }
# Does what systemd does: starts the server again if it has exited.
writes_again() {
  kill -0 "${pids[$1]}" 2>/dev/null || launch "$1"
  org "$1" "recovered-$RANDOM"
}

# Deletions are allowed on a full disk, so they drive the database into real write errors.
exhaust() {
  local n=$1 id answer
  shift
  for id in "$@"; do
    head -c 600M /dev/zero >>"$home/$n/filler" 2>/dev/null || true
    if ! answer=$(api "$n" DELETE "/v1/orgs/$id" '' -H 'if-match: "1"'); then
      say "   $answer"
      [[ $answer == *"the disk of $home/$n is full"* ]] || die "a failed write does not name the disk"
      return
    fi
  done
  die "no write failed on a full disk"
}

check_single_server() {
  local n=$1 i spare=()
  for i in $(seq 40); do spare+=("$(org "$n" "spare-$i" | jq -r .resource.id)"); done
  disk_verdict "$n" warn || die "the doctor does not warn about a disk with less than 1 GiB free"
  api "$n" GET /v1/cluster | jq -e '[.conditions[].code] | index("disk_low")' >/dev/null || die "the cluster has no condition disk_low"

  leave "$n" 200
  expect_refusal 22 "accepts no images" api "$n" POST "/v2/acme/web/blobs/uploads/?digest=sha256:$(printf x | sha256sum | cut -c1-64)" x
  org "$n" still-writable >/dev/null

  leave "$n" 30
  disk_verdict "$n" fail || die "the doctor does not fail on a full disk"
  api "$n" GET /metrics | grep -E '^vt_machine_disks\{role="server",state="full"\} 1' >/dev/null || die "the metrics do not count the full disk"
  expect_refusal 5 "the disk of $home/$n is full" as_operator "$n" orgs create refused

  exhaust "$n" "${spare[@]}"
  kill -9 "$(head -n 1 "$home/$n/postgres/data/postmaster.pid")" || true
  expect_refusal 22 "the disk of $home/$n is full" org "$n" refused

  free_space "$n"
  until_true "server $n accepts writes again" writes_again "$n"
  api "$n" GET /v1/orgs?name=still-writable | jq -e '.items | length == 1' >/dev/null || die "an earlier write is lost"
}

check_direct() {
  small_disk 3
  found 3
  check_single_server 3
  end 3 TERM
}

check_raft() {
  local logged
  small_disk 1
  found 1
  check_single_server 1
  begin_step leader_hands_over
  join 2 1
  until_true "two servers vote" voters 1 2
  leads 1 >/dev/null || die "server 1 is not the leader"
  leave 1 30
  until_true "server 2 leads" leads 2
  until_true "server 1 forwards writes" org 1 forwarded
  until_true "server 2 reports the disk of server 1" disk_verdict 2 fail

  begin_step vote_not_stored
  logged=$(wc -l <"$home/1.log")
  # Otherwise replacing the file would free the space for the next attempt.
  ln "$home"/1/raft/*/current/raft-meta "$home/1/previous-vote"
  head -c 600M /dev/zero >>"$home/1/filler" 2>/dev/null || true
  end 2 KILL
  launch 2
  until_true "server 1 fails in the election" log_fails 1 "$logged"
  free_space 1
  until_true "server 1 accepts writes again" writes_again 1
}

modes=("$@")
[ $# -gt 0 ] || modes=(raft direct)
for mode in "${modes[@]}"; do
  begin_step "${mode}_mode"
  "check_$mode"
done
end_step
echo "full-disk: passed"
