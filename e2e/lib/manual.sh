# shellcheck shell=bash disable=SC2154 # the journey sets $image, and assert.sh sets $work
# Runs commands on the machines of machines.sh as a reader of the manual does, and prints a transcript.

# manual BLOCK: the commands of the code block after <!-- e2e: BLOCK -->, with the test's domain and image.
manual() {
  sed -n "/^<!-- e2e: $1 -->/,/^\`\`\`\$/p" docs/getting-started/{install,first-app}.md docs/operations/{upgrades,production,high-availability,disaster-recovery}.md |
    sed "1,2d; \$d; s/example\.com/example.test/g; s|nginx:[0-9.]*|$image|" | grep . || fail "the manual has no block $1"
}

# transcript EXIT_CODE MACHINE_NAME RUNNER... SHELL_COMMAND: shows what a user would see, and leaves it in $work/all.
transcript() {
  say "   $2\$ ${*: -1}"
  expect_exit "$1" "${@:3}"
  cat "$work/err" "$work/out" | tee "$work/all" | sed '/^(Reading database/d; s/^/     /' >&2
}

# run EXIT_CODE MACHINE SHELL_COMMAND
run() { transcript "$1" "$(cat "$(machine_root "$2")/etc/hostname")" as_user_on "$2" "$3"; }

give() { install -m644 "${@:2}" "$(machine_root "$1")/home/ops/"; }
