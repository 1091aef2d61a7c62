# shellcheck shell=bash
# A cache of test fixtures that all checkouts of a user share. Sourced by common.sh.

# Prints the cache directory. Root's is outside its home, because users such as postgres and _apt read fixtures too.
fixture_cache() {
  local default=/var/cache/vt-test
  [ "$EUID" = 0 ] || default=${XDG_CACHE_HOME:-$HOME/.cache}/vt-test
  realpath -m "${VT_TEST_CACHE:-$default}"
}

# content_digest INPUT...: hashes files, directories and plain words, regardless of modification times and the checkout's location.
content_digest() (
  set -o pipefail
  local input cache
  cache=$(fixture_cache)
  for input in "$@"; do
    printf '%s\0' "${input#"$PWD"/}"
    if [[ $input = "$cache"/* ]]; then
      continue # The path of another fixture already identifies its content.
    elif [ -d "$input" ]; then
      (cd "$input" && describe_tree) || exit
    elif [ -f "$input" ]; then
      [ ! -x "$input" ] || echo executable
      sha256sum <"$input" || exit
    fi
  done | sha256sum | cut -c1-16
)

describe_tree() {
  local entries=(find . \( -name __pycache__ -o -name node_modules \) -prune -o)
  "${entries[@]}" -type f -perm -u+x -printf '%p executable\0' -o -printf '%p %y %l\0' | LC_ALL=C sort -z &&
    "${entries[@]}" -type f -print0 | LC_ALL=C sort -z | xargs -0r sha256sum
}

# fixture NAME BUILD_FUNCTION [INPUT...]: runs BUILD_FUNCTION DIR once per content of the function and the inputs, and prints DIR.
# DIR is empty and in its final place. The function's output goes to stderr. Other functions and variables that it uses count only
# if they are inputs.
fixture() (
  local fixture_code fixture_digest fixture_dir fixture_lock
  [[ ${1:-} =~ ^[A-Za-z0-9][A-Za-z0-9_.+-]*$ ]] || die "usage: fixture NAME BUILD_FUNCTION [INPUT...]"
  fixture_code=$(declare -f "${2:-}") || die "fixture $1: '${2:-}' is not a function"
  fixture_digest=$(content_digest "$fixture_code" "${@:3}") || die "fixture $1: an input is not readable"
  fixture_dir=$(fixture_cache)/$1-$fixture_digest
  umask 022
  mkdir -p "${fixture_dir%/*}" || die "cannot create the fixture cache; set VT_TEST_CACHE to a writable directory"
  # Opening the lock also updates its modification time, which records the last use.
  exec {fixture_lock}>"$fixture_dir.lock" || exit
  flock "$fixture_lock" || exit
  if [ ! -f "$fixture_dir.built" ] || [ ! -d "$fixture_dir" ]; then
    remove_unused_fixtures '*' 30
    remove_fixture "$fixture_dir" && mkdir "$fixture_dir" || exit
    say "building the fixture $1"
    run_strictly "$2" "$fixture_dir" >&2 && touch "$fixture_dir.built"
  fi
  # A process that the builder left running has inherited the lock.
  flock -u "$fixture_lock"
  [ -f "$fixture_dir.built" ] || die "the fixture $1 could not be built; see above"
  echo "$fixture_dir"
)

# run_strictly FUNCTION ARGUMENT...: runs the function in a new shell that has this one's functions and variables.
# A subshell would ignore `set -e` whenever any caller tests the result.
run_strictly() {
  "$BASH" -O extglob -O inherit_errexit <(
    # Upper-case names include bash's own variables. Exported ones are inherited.
    for fixture_variable in $(compgen -v); do
      [[ $fixture_variable != *[[:lower:]]* ]] || declare -p "$fixture_variable"
    done
    declare -f
    echo 'set -euo pipefail; "$@"'
  ) "$@"
}

remove_fixture() { rm -f "$1.built" && rm -rf --one-file-system "$1"; }

# remove_unused_fixtures PREFIX DAYS: removes the matching fixtures that were unused for that long. Locks stay: a caller may have one open.
remove_unused_fixtures() {
  local lock unused=(-mmin "+$(($2 * 24 * 60))")
  while IFS= read -r lock; do
    [[ $lock =~ -[0-9a-f]{16}\.lock$ && -d ${lock%.lock} ]] || continue
    # shellcheck disable=SC2094 # the lock is only read
    if flock -n 9 && prints . find "$lock" "${unused[@]}"; then remove_fixture "${lock%.lock}"; fi 9<"$lock"
  done < <(find "$(fixture_cache)" -maxdepth 1 -name "$1-*.lock" "${unused[@]}")
}

# with_lock NAME COMMAND...: runs the command in a subshell, under a lock that all users of the cache share.
with_lock() (
  local lock_file lock_descriptor
  lock_file=$(fixture_cache)/$1.lock
  (umask 022 && mkdir -p "${lock_file%/*}") && exec {lock_descriptor}>"$lock_file" && flock "$lock_descriptor" || exit
  ("${@:2}") {lock_descriptor}>&-
)

# renewed_every DAYS: prints a word that changes DAYS after its first use. It is an input for fixtures that download unpinned versions.
renewed_every() { with_lock generation current_generation "$1"; }

current_generation() {
  local file
  file=$(fixture_cache)/generation-$1
  prints . find "$file" -size +0 -mtime "-$1" || date +%s%N >"$file"
  cat "$file"
}

# publish SOURCE TARGET: copies a file or directory into place by renaming. A target that is up to date is not touched, so readers are safe.
publish() { with_lock publish replace_if_different "$@"; }

replace_if_different() {
  local copy
  if diff -rq "$1" "$2" >/dev/null 2>&1; then return; fi
  copy=$(dirname "$2")/.publishing
  mkdir -p "${copy%/*}" && rm -rf "$copy" && cp -r "$1" "$copy" || return
  [ ! -d "$2" ] || rm -r "$2" || return
  mv -fT "$copy" "$2"
}
