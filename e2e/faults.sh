#!/usr/bin/env bash
# Three servers (or VT_FAULTS_SERVERS=5) as processes in network namespaces, faults from a seed, concurrent clients, and a checker of what they saw.
# VT_FAULTS_GAP_SECONDS=3: for how long nobody may write after a leader was killed.
# e2e/faults.sh [SEED [SECONDS [KIND,...]]], kinds as in FaultKind. Needs root and a built program.
# All devices and mounts live in the namespaces that are made here, so that removing these removes everything.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source e2e/lib/steps.sh
use_jdk
seed=${1:-$(od -An -N6 -tu8 /dev/urandom | tr -d ' ')}
seconds=${2:-60}
kinds=${3:-all}
home=${VT_FAULTS_HOME:-$(mktemp -d /var/tmp/vt-faults-XXXXXX)}
chmod 711 "$home"
gcc -std=c11 -O2 -Wall -Wextra -Werror -fPIC -shared -o "$home/vt-faults.so" simulation/src/main/c/faults.c
hub=vt-faults-$$
hosts=()
for ((n = 1; n <= ${VT_FAULTS_SERVERS:-3}; n++)); do hosts+=("$hub-$n"); done
harness=

# Ends what runs in the namespaces, by pid.
signal_all() {
  local namespace
  for namespace in "$hub" "${hosts[@]}"; do
    ip netns pids "$namespace" 2>/dev/null | while read -r pid; do kill "-$1" "$pid" 2>/dev/null || true; done
  done
}
empty() { [ -z "$(for namespace in "$hub" "${hosts[@]}"; do ip netns pids "$namespace" 2>/dev/null; done)" ]; }
finish() {
  status=$?
  trap '' INT TERM
  if [ -n "$harness" ]; then kill "$harness" 2>/dev/null || true; wait "$harness" 2>/dev/null || true; fi
  for _ in $(seq 50); do
    empty && break
    signal_all KILL
    sleep 0.1
  done
  for namespace in "${hosts[@]}" "$hub"; do ip netns del "$namespace" 2>/dev/null || true; done
  rm -rf "$home"/etc-*
  if [ $status -eq 0 ] && [ "${VT_E2E_KEEP:-no}" = no ]; then rm -rf "$home"; else say "kept: $home"; fi
  exit $status
}
trap finish EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
for namespace in "$hub" "${hosts[@]}"; do
  ip netns add "$namespace"
  # A JVM that finds no IPv6 address at its start does without IPv6.
  ip -n "$namespace" link set lo up
done

begin_step faults
jars=$(printf "%s:" "$PWD"/distribution/target/dist/lib/*.jar)
"$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -proc:none -parameters -cp "${jars%:}" -sourcepath simulation/src/main/java -d "$home/classes" \
  simulation/src/main/java/dev/vt/simulation/run/FaultsMain.java
ip netns exec "$hub" "$JAVA_HOME/bin/java" -XX:+UseSerialGC -Xmx256m -cp "$home/classes:${jars%:}" \
  dev.vt.simulation.run.FaultsMain "$PWD/vt" "$home" "$seed" "$seconds" "$kinds" "${hosts[@]}" &
harness=$!
wait "$harness"
end_step
