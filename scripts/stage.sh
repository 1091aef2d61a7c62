#!/usr/bin/env bash
# scripts/stage.sh STAGE [ARGUMENT...]: installs what the stage needs, then runs its command from scripts/stages.txt. The runner calls it.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
source scripts/runner.sh
source e2e/lib/steps.sh

# maven_tests ARGUMENT...
maven_tests() {
  local began=$EPOCHSECONDS
  run_step java maven --fail-at-end test -Dsurefire.failIfNoSpecifiedTests=false "$@"
  say "slowest classes:"
  stages_py slowest "$began"
}

# tagged_tests TAG EXCLUDED_TAG [MAVEN_ARGUMENT...]: builds only what the modules that use the tag depend on.
tagged_tests() {
  local files modules
  files=$(grep -rlF "@Tag(\"$1\")" -- */src/test/java)
  modules=$(cut -d/ -f1 <<<"$files" | sort -u | paste -sd,)
  maven_tests -T 2 -pl "$modules" -am "-Dvt.groups=$1" "-Dvt.excludedGroups=$2" "${@:3}"
}

# Two modules at a time. Each module's pom.xml sets its number of JVMs.
fast_tests() {
  build_guest
  run_step console scripts/console.sh test
  run_step site_host /usr/bin/python3 -B -m pytest -q -c sites/pytest.ini sites/tests
  run_step scripts /usr/bin/python3 -B -m pytest -q -c scripts/pytest.ini scripts/tests
  maven_tests -T 2
}

# team_test [SEED [OPERATIONS]]
team_test() {
  [[ $* =~ ^([0-9]+( [1-9][0-9]*)?)?$ ]] || die "usage: ./dev test team [SEED [OPERATIONS]]"
  tagged_tests team none -q -Dtest=TeamTest ${1:+"-Dvt.team.seed=$1"} ${2:+"-Dvt.team.operations=$2"}
}

name=$1
shift
read -ra needs <<<"$(column "$name" 6)"
command=$(column "$name" 7)
if [ ${#needs[@]} -gt 0 ] && [ "${VT_TEST_FROM:-}" != end ]; then
  [ -n "${VT_TEST_FROM:-}" ] || begin_step needs
  need "${needs[@]}"
  end_step
fi
# Where the kernel schedules each session as a group, -6 gives the stage the weight of a node's VMs, so that those of another lab cannot starve it.
[ "$EUID" != 0 ] || [ ! -w /proc/self/autogroup ] || [ -z "${VT_TEST_STEPS:-}" ] || echo -6 >/proc/self/autogroup
if [[ $command = *e2e/* ]]; then
  export VT_TEST_STEPS VT_TEST_FROM VT_TEST_KEEP
  command="exec env $command"
fi
eval "$command"' "$@"'
