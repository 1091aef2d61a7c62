#!/usr/bin/env bash
# scripts/aot.sh TREE: the start-up caches (JEP 483, 514, 515): vt.aot of the client, trained on commands that load what daily ones load;
# server.aot, trained on a server under requests. Class files that a cache would leave out for their age are written again first.
set -euo pipefail
tree=$1
java=$tree/runtime/bin/java
[ -x "$java" ] || java=$(cat "$tree/java-home")/bin/java
here=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
source "$here/scripts/common.sh"
# The class paths of the launcher. The client's jars come first in both, so that its cache is valid for the roles too.
(cd "$here" && client_jars) | xargs -n 1 basename > "$tree/client.jars"
{ cat "$tree/client.jars" && (cd "$tree/lib" && LC_ALL=C && printf '%s\n' *.jar) | awk 'NR == FNR { client[$0]; next } !($0 in client)' "$tree/client.jars" -; } > "$tree/all.jars"
class_path() { mapfile -t names < "$tree/$1.jars" && (IFS=: && echo "${names[*]/#/"$tree"/lib/}"); }
jars=$(class_path all)
# Cached machine code would use the instructions of this CPU, which the machine that installs a package may lack.
common=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching)
common+=(-XX:+UseSerialGC -XX:+UseCompactObjectHeaders --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)
limit=${VT_TRAINING_SECONDS:-1200}
[[ $limit =~ ^[1-9][0-9]*$ ]] || { echo "error: VT_TRAINING_SECONDS must be a number of seconds" >&2; exit 1; }
build() { # STEP [OPTION...] [-- ARGUMENT...]
  local step=$1 options=()
  shift
  while [ $# -gt 0 ] && [ "$1" != -- ]; do options+=("$1"); shift; done
  [ $# = 0 ] || shift
  timeout --kill-after 90 "$limit" "$java" "${common[@]}" "${options[@]}" -cp "$jars" "-Dvt.build=$step" dev.vt.distribution.Main "$@" > "$tree/aot.log" 2>&1 &
  local pid=$! began=$SECONDS reported=$SECONDS status=0
  trap 'kill $! 2>/dev/null' EXIT
  while kill -0 $pid 2>/dev/null; do
    sleep 0.2
    [ $((SECONDS - reported)) -ge 20 ] || continue
    reported=$SECONDS
    echo "start-up caches: $step has run for $((SECONDS - began)) s; last output: $(tail -n 1 "$tree/aot.log" | cut -c1-200)" >&2
  done
  trap - EXIT
  wait $pid || status=$?
  [ $status != 0 ] || return 0
  tail -n 30 "$tree/aot.log" >&2
  if [ $((SECONDS - began)) -ge "$limit" ]; then
    echo "error: start-up caches: $step did not finish in $limit s; VT_TRAINING_SECONDS=$((limit * 2)) allows more time" >&2
  else
    echo "error: start-up caches: $step failed with status $status: $(sed -n 's/^error: //p' "$tree/aot.log" | head -n 1)" >&2
  fi
  echo "the full output is in $tree/aot.log" >&2
  exit 1
}
build renew -- "$tree"/lib/picocli-*.jar
! compgen -G "$tree/lib/bcprov-*.jar" >/dev/null || build unlist-providers -- "$tree"/lib/bcprov-*.jar
jars=$(class_path client) build train "-XX:AOTCacheOutput=$tree/vt.aot.new"
mv "$tree/vt.aot.new" "$tree/vt.aot"
# The client archive has no other role.
compgen -G "$tree/lib/control-*.jar" >/dev/null || exit 0
build train-server "-XX:AOTCacheOutput=$tree/server.aot.new"
mv "$tree/server.aot.new" "$tree/server.aot"
