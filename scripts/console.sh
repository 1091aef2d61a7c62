#!/usr/bin/env bash
# Builds and checks the web console.
#   build   writes console/dist, if a source changed since the last build
#   check   runs the type check, ESLint, Prettier and the size budget
#   test    runs the unit tests
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=scripts/common.sh
. scripts/common.sh

install_dependencies() {
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then need_packages console; fi
  local installed=console/node_modules/.installed-lock.json
  cmp -s console/package-lock.json $installed && return 0
  say "installing the console's dependencies"
  (cd console && npm ci --ignore-scripts --loglevel=error >&2) || die "npm could not install the console's dependencies; see above"
  cp console/package-lock.json $installed
}

# Prints a digest of the names and contents of all build inputs, so that a deleted file counts as a change too.
source_digest() {
  find api/openapi docs/reference/configuration.md console/{src,tools,index.html,package.json,package-lock.json,tsconfig.json,vite.config.ts} \
    -type f ! -name schema.d.ts ! -name '*.test.ts' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum
}

build() {
  local built=console/target/built digest
  digest=$(source_digest)
  if [ -f console/dist/index.html ] && [ "$(cat $built 2>/dev/null)" = "$digest" ]; then return 0; fi
  install_dependencies
  say "building the console"
  rm -f $built
  (cd console && npm run -s build -- --logLevel warn >&2) || die "the console did not build; see above"
  mkdir -p console/target
  printf '%s\n' "$digest" > $built
}

check() {
  install_dependencies
  build
  local step
  for step in types lint size; do
    say "console: $step"
    (cd console && npm run -s $step) || die "console: $step failed; see above"
  done
}

case "${1:-}" in
  build | check) "$1" ;;
  test) build && (cd console && npm run -s test) ;;
  *) die "usage: scripts/console.sh build|check|test" ;;
esac
