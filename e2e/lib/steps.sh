# Runs the steps of a journey and records their times for the runner, which sets:
#   VT_TEST_STEPS  the file that gets a line when a step starts and when it passes
#   VT_TEST_FROM   the step to continue with; "end" skips all steps, so that the journey only removes its hosts
#   VT_TEST_KEEP   the outcomes after which the hosts stay: "passed", "failed" or both
# shellcheck shell=bash

# A browser journey calls its own script again for single steps, which must not see these.
export -n VT_TEST_STEPS VT_TEST_FROM VT_TEST_KEEP
# Without these, an EXIT trap would see the status of the last command.
trap 'exit 130' INT
# timeout sends the signal twice, and the second one must not end the clean-up.
trap 'trap : TERM; exit 143' TERM

# record_step EVENT: VMs and roles are not children of the journey, so the CPU time is that of the whole machine.
record_step() {
  local user nice system
  [ -n "${VT_TEST_STEPS:-}" ] || return 0
  read -r _ user nice system _ </proc/stat
  echo "$current_step $1 $EPOCHSECONDS $(((user + nice + system) / 100))" >>"$VT_TEST_STEPS"
}

# begin_step NAME: also ends the step before it.
begin_step() {
  end_step
  current_step=$1 current_step_began=$EPOCHSECONDS
  say "== $1"
  record_step started
}

end_step() {
  [ -n "${current_step:-}" ] || return 0
  record_step passed
  say "   ok, $((EPOCHSECONDS - current_step_began)) s"
  current_step=
}

# run_step NAME [COMMAND...]: the default command is step_NAME.
run_step() {
  [ "${VT_TEST_FROM:-$1}" = "$1" ] || return 0
  VT_TEST_FROM=
  begin_step "$1"
  if [ $# = 1 ]; then "step_$1"; else "${@:2}"; fi
  end_step
}

run_named_steps() {
  local step_name
  for step_name in "$@"; do run_step "$step_name"; done
}

# keeps_hosts STATUS: whether a journey that exits with this status leaves its hosts running.
keeps_hosts() {
  local outcome=failed
  [ "$1" != 0 ] || outcome=passed
  [ "${VT_E2E_KEEP:-no}" != no ] || [[ ${VT_TEST_KEEP:-} = *$outcome* ]]
}
