#!/usr/bin/env bash
# ./dev bench sites [MEGABYTES...]: on the hosts of e2e/sites.sh, the time to create a site, the rate of cached pages beside a static file
# of the same nginx, and the time and memory to clone a site of each size (default: 1000 and 10000; four fifths uploads, one fifth database)
# beside the same copy with cp, mariadb-dump and mariadb.
# shellcheck disable=SC2154 # e2e/sites.sh sets the variables
set -euo pipefail
sizes=("$@")
[ $# -gt 0 ] || sizes=(1000 10000)

report() { echo "$* (load $(cut -d' ' -f1 /proc/loadavg))"; }
site_root() { echo "/srv/vt/$(site_field bench .id)"; }

step_bench_create() {
  local started=$SECONDS
  operator sites create bench --wait >/dev/null 2>&1
  report "create a site: $((SECONDS - started)) s"
}

# requests_per_second PATH
requests_per_second() {
  on 1 wrk --threads 1 --connections 32 --duration 5s --header "Host: $(site_field bench '.url | sub("^https?://"; "")')" "http://192.0.2.$site_host$1" >"$work/wrk"
  expect_no_text "$work/wrk" Non-2xx
  awk '/^Requests.sec/ { print int($2) }' "$work/wrk"
}

step_bench_cache() {
  local url round
  url=$(site_field bench .url)
  operator sites cache enable bench --page --wait >/dev/null 2>&1
  visit --fail "$url/" | put_file bench home-page.html
  visit --fail --include "$url/" >"$work/out"
  expect_text "$work/out" '^X-Cache: HIT'
  for round in 1 2 3; do
    report "round $round: cached page $(requests_per_second /) requests/s, the same bytes as a static file $(requests_per_second /home-page.html) requests/s"
  done
}

# grow FROM TO: adds uploads of 200 kB, and rows of 2 kB of which one in ten has the site's URL in a serialized value.
grow() {
  local root user url added=$(($2 - $1))
  root=$(site_root) url=$(site_field bench .url)/page
  user=$(on_site_host stat -Lc %U "$root/current")
  # shellcheck disable=SC2016 # expanded on the host
  on_site_host runuser -u "$user" -- sh -ec 'mkdir "$1" && cd "$1" && head -c "$2"MB /dev/urandom | split -a 6 -b 200kB' \
    sh "$root/shared/uploads/bench-$2" $((added * 4 / 5))
  on_site_host mariadb "$user" -e "
    CREATE TABLE IF NOT EXISTS wp_bench (id bigint AUTO_INCREMENT PRIMARY KEY, value longtext);
    INSERT INTO wp_bench (value)
      SELECT CONCAT('a:2:{i:0;s:1984:\"', REPEAT(MD5(seq), 62), '\";i:1;', IF(seq % 10, 'N;', 's:${#url}:\"$url\";'), '}') FROM seq_1_to_$((added * 100))"
}

# The resident memory of the running steps with their child processes, in MB.
step_memory() { on_site_host ps -eo rss=,cgroup:200= | awk '/vt-step-/ { kb += $1 } END { print int(kb / 1000) }'; }

# timed LABEL SCRIPT: runs a script on the site host, and prints how long it took.
timed() {
  local started=${EPOCHREALTIME/./} tenths
  on_site_host bash -o pipefail -ec "$2" >&2 || fail "$1 failed"
  tenths=$(((${EPOCHREALTIME/./} - started) / 100000))
  printf '%s %d.%d s' "$1" $((tenths / 10)) $((tenths % 10))
}

# copy_by_hand SIZE: Debian has no WP-CLI, so one UPDATE stands in for `wp search-replace`. It is a lower bound: it visits only the large
# table, and leaves the lengths in serialized values wrong.
copy_by_hand() {
  local root database old started=$SECONDS files rows urls flush
  root=$(site_root) old=$(site_field bench .url)
  database=$(on_site_host stat -Lc %U "$root/current")
  files=$(timed 'cp -a' "mkdir -m 700 /srv/peer; cp -a $root/current/. /srv/peer/code; cp -a $root/shared/uploads /srv/peer; chown -R nobody: /srv/peer")
  rows=$(timed 'mariadb-dump | mariadb' "mariadb -e 'CREATE DATABASE peer'; mariadb-dump --single-transaction $database | mariadb peer")
  urls=$(timed UPDATE "mariadb peer -e \"UPDATE wp_bench SET value = REPLACE(value, '$old', 'http://peer.example.test') WHERE value LIKE '%$old%'\"")
  flush=$(timed sync 'sync --file-system /srv/peer')
  report "copy $1 MB by hand: $((SECONDS - started)) s ($files, $rows, $urls, $flush)"
  on_site_host sh -ec 'rm -r /srv/peer; mariadb -e "DROP DATABASE peer"'
}

step_bench_clone() {
  local size previous=0 started client peak memory
  for size in "${sizes[@]}"; do
    grow "$previous" "$size"
    sync
    copy_by_hand "$size"
    sync
    previous=$size started=$SECONDS peak=0
    operator sites envs create "bench/copy-$size" --wait >"$work/clone" 2>&1 &
    client=$!
    while kill -0 $client 2>/dev/null; do
      memory=$(step_memory)
      [ "$memory" -le "$peak" ] || peak=$memory
      sleep 1
    done
    wait $client || fail "the clone failed: $(tail -5 "$work/clone")"
    report "clone $size MB: $((SECONDS - started)) s, at most $peak MB of memory"
  done
}

set -- bench_create bench_cache bench_clone
# shellcheck source=e2e/sites.sh
source "$(dirname "$0")/../e2e/sites.sh"
