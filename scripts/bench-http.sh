#!/usr/bin/env bash
# scripts/bench-http.sh [--rounds N] [--seconds N] [--warmup N] [--only vt,nginx,caddy]: the HTTP proxy beside nginx and Caddy, in a
# network namespace of its own. Default: 3 rounds of 3 s.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
# shellcheck source=scripts/common.sh
source scripts/common.sh
[ "$(id -u)" = 0 ] || exec sudo -E "$0" "$@"
[ "$(nproc)" -ge 2 ] || die "this bench needs two cores"
need_packages build run http-rival
use_jdk
if stale; then
  build_program
  touch "$dist/built"
fi
exec unshare --net python3 bench/http_proxy.py --java "$JAVA_HOME/bin/java" "$@"
