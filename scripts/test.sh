#!/usr/bin/env bash
# ./dev test: selects stages of scripts/stages.txt and runs them.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source scripts/runner.sh

usage() {
  cat << 'EOF'
Usage: ./dev test                  the default stages: unit tests, and a deploy to a real VM
       ./dev test NAME...          stages, all stages of a lab, or those named NAME_*, such as upgrade
       ./dev test STAGE ARGUMENT...
                                   a stage with its arguments, such as the steps of a journey
       ./dev test release          every stage except the manual ones
       ./dev test ci MINUTES       what CI runs after the default stages: the linters, this landing's turn of the rotation,
                                   and the stages affected by its changes that fit
       ./dev test report [NAME...] the last results; for named stages, the time of every step
       ./dev test rewrite FILE     the URL rewriter of sites on a file of cases (see sites/tests/rewrite_cases.py)
  --resume     skip the stages that have passed
  --keep       leave the lab of a failed stage running, so that --resume continues at the failed step
  --lanes N    how many labs run concurrently (default: 2)

EOF
  awk -F ' *[|] *' '!/^#/ { gsub("`", ""); printf "  %-19s %-8s %2d min  %s\n", $1, $3, $5, $9 }' "$table"
}

original=("$@") words=()
while [ $# -gt 0 ]; do
  case $1 in
    --help | -h) usage; exit ;;
    --resume) resume=yes ;;
    --keep) keep=yes ;;
    --lanes) [[ ${2:-} =~ ^[1-9]$ ]] || die "--lanes needs a number from 1 to 9"; lanes=$2; shift ;;
    -*) die "'$1' is not an option; to list them: ./dev test --help" ;;
    *) words+=("$1") ;;
  esac
  shift
done
set -- "${words[@]}"
need_packages python

case ${1:-} in
  rewrite)
    [ $# = 2 ] || die "usage: ./dev test rewrite FILE"
    root=$PWD
    cd "${VT_CALLER_DIRECTORY:-$OLDPWD}"
    PYTHONPATH=$root/sites/host exec python3 -B "$root/sites/tests/rewrite_cases.py" "$2"
    ;;
  report)
    selected=$(stages_py select "${2:-release}" "${@:3}")
    [ $# = 1 ] || stages_py steps "$results" $selected
    stages_py report "$results" $selected
    exit
    ;;
  ci)
    [[ $# = 2 && $2 =~ ^[0-9]+$ ]] || die "usage: ./dev test ci MINUTES"
    selected=$(stages_py ci "$2")
    ;;
  '') selected=$(stages_py select default) lanes=1 ;;
  *)
    # The words after a stage are its arguments, unless the first of them names stages too.
    if [ $# -gt 1 ] && [ -n "$(minutes_of "$1")" ] && ! stages_py select "$2" > /dev/null 2>&1; then
      selected=$1 stage_arguments=("${@:2}")
    else
      selected=$(stages_py select "$@")
    fi
    ;;
esac
if [ "$selected" != fast ] && [ "$selected" != lint ]; then
  if [ "$(id -u)" != 0 ]; then
    say "some tests create VMs and network devices: continuing with sudo"
    exec sudo -E "$0" "${original[@]}"
  fi
  need_packages build run test
  build_all
else
  need_packages build run test
fi
# The roles of a journey run for minutes, in which the optimizing compiler costs more than it saves. It gets only the hottest code,
# and the other code does not collect profiles for it.
export VT_JAVA_OPTIONS=${VT_JAVA_OPTIONS--XX:Tier4InvocationThreshold=200000 -XX:Tier4MinInvocationThreshold=20000 -XX:Tier4CompileThreshold=400000 \
  -XX:Tier4BackEdgeThreshold=400000 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining -XX:TypeProfileLevel=0 \
  -XX:-C1ProfileBranches -XX:-C1ProfileCalls -XX:-C1ProfileVirtualCalls -XX:-C1ProfileInlinedCalls -XX:-C1ProfileCheckcasts}
run_stages $selected
