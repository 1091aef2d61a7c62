# Runs test stages. The stages of one lab run in order, and $lanes labs run concurrently. Sourced after common.sh.
# $results holds each stage's NAME.log, NAME.steps and NAME.result, a NAME.lab for each lab that is up, and the locks.
# Several runs can share it: they wait for each other's labs and lanes.
# shellcheck shell=bash

table=${VT_TEST_TABLE:-scripts/stages.txt}
results=${VT_TEST_RESULTS:-$PWD/target/test-results}
stage_script=scripts/stage.sh
stage_arguments=()
lanes=2 resume=no keep=no

stages_py() { /usr/bin/python3 -B scripts/stages.py "$@"; }

# column STAGE NUMBER
column() { awk -F ' *[|] *' -v name="$1" -v number="$2" '$1 == name { print $number }' "$table"; }
cpu_of() { column "$1" 4; }
minutes_of() { column "$1" 5; }

has_passed() { grep -qs '^passed ' "$results/$1.result"; }
last_step() { awk 'END { print $1 }' "$results/$1.steps"; }

# run_stages STAGE...: prints the table of results, and fails unless all passed.
run_stages() {
  local stage pending=() plan labs=() line lab stream=no
  mkdir -p "$results"
  for stage in "$@"; do
    [ $resume = yes ] || rm -f "$results/$stage".{result,steps}
    has_passed "$stage" || pending+=("$stage")
  done
  plan=$(stages_py labs "${pending[@]}")
  [ -z "$plan" ] || mapfile -t labs <<<"$plan"
  [ "$lanes" != 1 ] && [ ${#labs[@]} -gt 1 ] || stream=yes
  # shellcheck disable=SC2064 # the trap runs inside other functions, which have other arguments
  trap "interrupt_labs $*" INT TERM HUP
  for line in "${labs[@]}"; do
    read -ra lab <<<"$line"
    take_lane
    run_lab "${lab[@]}" &
    exec 6>&-
  done
  wait
  stages_py report "$results" "$@"
}

interrupt_labs() {
  trap '' INT TERM HUP
  say "stopping; to continue, repeat the command with --resume"
  jobs -pr | xargs -r kill 2>/dev/null || true
  wait
  stages_py report "$results" "$@" || true
  exit 130
}

# Locks a lane on descriptor 6.
take_lane() {
  local lane
  while :; do
    for lane in $(seq "$lanes"); do
      exec 6>"$results/lane-$lane.lock"
      if flock -n 6; then return; fi
    done
    sleep 0.5
  done
}

# lock FLOCK_ARGUMENT...: waits in the background, because a foreground command would delay the trap of run_lab.
lock() {
  flock "$@" &
  child=$!
  wait "$child"
  child=
}

# take_cpu STAGE: locks descriptor 8. The queue on 9 keeps other stages from overtaking one that needs the machine alone.
take_cpu() {
  exec 8>"$results/cpu.lock"
  case $(cpu_of "$1") in
    alone) lock 9 && lock 8 ;;
    shared) lock 9 && lock --shared 8 ;;
  esac 9>"$results/queue.lock"
}

# run_lab LAB STAGE...: runs in a subshell.
run_lab() {
  local state=$results/$1.lab user='' home='' run='' stage from kept_after child=''
  exec 7>"$results/$1.lab.lock"
  shift
  trap 'trap "" TERM; [ -z "$child" ] || kill "$child" 2>/dev/null; wait; stop_lab; exit 143' TERM
  lock 7
  [ ! -f "$state" ] || read -r user home run <"$state"
  # A lab of an earlier run is of use only to the stage that failed in it.
  if [ "$user" = "$1" ] && grep -qs '^failed ' "$results/$1.result"; then from=$(last_step "$1"); fi
  [ "${from:-lab}" != lab ] || { from= && stop_lab; }
  while [ $# -gt 0 ]; do
    stage=$1 kept_after=
    shift
    [ $# = 0 ] || kept_after=passed
    [ $keep = no ] || kept_after+=,failed
    take_cpu "$stage"
    lab_is_up || home=$(mktemp -d /var/tmp/vt-XXXXXX) run=$(mktemp -d "$(run_parent)/vt-XXXXXX")
    user=$stage
    echo "$user $home $run" >"$state"
    run_stage "$stage"
    exec 8>&-
    from=
    if lab_is_up && has_passed "$stage"; then continue; fi
    if lab_is_up && [ $keep = yes ]; then
      say "kept the lab of $stage in $home; --resume continues at the step that failed"
      return
    fi
    stop_lab
  done
  stop_lab
}

run_parent() { if [ -w /run ]; then echo /run; else echo /tmp; fi; }

# A journey that can be continued creates this file, and removes its directory when it removes its hosts.
lab_is_up() { [ -n "$home" ] && [ -e "$home/.hosts" ]; }

stop_lab() {
  [ -n "$home" ] || return 0
  if lab_is_up; then
    VT_E2E_HOME=$home VT_E2E_RUN=$run VT_TEST_FROM=end timeout 10m "$stage_script" "$user" >"$state.log" 2>&1 </dev/null 6>&- 7>&- 8>&- ||
      say "the lab of $user did not stop cleanly; see $state.log"
  fi
  rmdir "$home" "$run" 2>/dev/null || true
  rm -f "$state"
  home='' run=''
}

# run_stage STAGE: in the lab of run_lab, starting at the step $from.
run_stage() {
  local file=$results/$1 began=$EPOCHSECONDS earlier=0 status=0 outcome=passed limit commit
  limit=$((3 * $(minutes_of "$1") + 15))
  # Arguments such as a number of operations can make a stage much longer.
  [ ${#stage_arguments[@]} = 0 ] || limit=1440
  commit=$(git describe --always --dirty=+ 2>/dev/null) || commit=-
  if [ -n "$from" ]; then read -r _ earlier _ <"$file.result"; else tee "$file.log" </dev/null >"$file.steps"; fi
  rm -f "$file.result"
  say "== $1${from:+, from step $from}"
  VT_E2E_HOME=$home VT_E2E_RUN=$run VT_TEST_STEPS=$file.steps VT_TEST_FROM=$from VT_TEST_KEEP=$kept_after \
    setsid timeout --kill-after 5m "${limit}m" "$stage_script" "$1" "${stage_arguments[@]}" >>"$file.log" 2>&1 </dev/null 6>&- 7>&- 8>&- &
  child=$!
  [ "$stream" = no ] || tail -n +1 -f -s 0.2 --pid "$child" "$file.log" >&2 &
  wait "$child" || status=$?
  child=
  wait
  if [ $status = 124 ]; then
    echo "FAILED: $1 did not finish in $limit minutes" >>"$file.log"
    # The signal has also ended the roles that the stage started, so it could not continue.
    stop_lab
  fi
  # A journey that skipped every step, because $from is no longer one of them, has not passed.
  [ $status = 0 ] && ! prints ' started ' tail -n 1 "$file.steps" || outcome=failed
  echo "$outcome $((earlier + EPOCHSECONDS - began)) $commit" >"$file.result"
  [ $outcome = passed ] || [ "$stream" = yes ] || tail -n 250 "$file.log" >&2
  say "== $1 $outcome, $((EPOCHSECONDS - began)) s"
}
