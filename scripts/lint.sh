#!/usr/bin/env bash
# ./dev lint: every static check. It writes to target/lint of each module, so it can run beside a build or the tests.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
need_packages build

scripts/lint-scripts.sh
scripts/console.sh check
# Not -q, which would also hide the warnings that fail the build.
maven -T 2 -P lint spotless:check process-test-classes | sed '/^\[INFO\]/d'
