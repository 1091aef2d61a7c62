# A database from Heroku with PostGIS and pgvector, and real clients for it. Sourced after common.sh.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

# Makes the image with both extensions the default.
hosted_image() {
  build_images postgis
  skopeo copy --quiet oci:guest/build/samples/images:postgis "oci:$home/postgis:1"
  operator image push "$home/postgis" "$registry/dev/postgis:1" >>"$home/images.log" 2>&1
  operator config set "postgres.image=$registry/dev/postgis:1" --yes >/dev/null
}

# Dumps the sample as Heroku's backups do.
build_hosted_dump() {
  umoci unpack --image guest/build/samples/images:postgis "$1/image"
  shared_directory=$PWD/e2e/postgres in_debian_root "$1/image/rootfs" sh -ec '
    export PATH=/opt/postgresql/bin:/usr/bin PGHOST=/tmp PGUSER=postgres
    setpriv --reuid postgres --regid postgres --clear-groups sh -ec "initdb -N -E UTF8 /tmp/data; pg_ctl -D /tmp/data -l /tmp/log -o --listen_addresses= start"
    psql -v ON_ERROR_STOP=1 -f /mnt/heroku.sql
    pg_dump -F custom -f /latest.dump
    setpriv --reuid postgres pg_ctl -D /tmp/data stop'
  mv "$1/image/rootfs/latest.dump" "$1"
  rm -rf --one-file-system "$1/image"
}

# hosted_import DATABASE
hosted_import() {
  local dump
  dump=$(fixture hosted-dump build_hosted_dump e2e/postgres/heroku.sql)
  api_has "$1" '.last_import.status == "succeeded"' || show 0 postgres import "$1" --file "$dump/latest.dump" --wait --wait-timeout 15m
  expect_within 10 api_has "$1" '.last_import.detail // "" | test("schemas: _heroku; .*event triggers: validate_extension")'
  expect_equal "$(sql "$1" "SELECT name, round(ST_X(ST_Transform(location, 3857))) FROM places ORDER BY embedding <-> '[0,0,2]' LIMIT 1")" \
    'Oslo|1196685' "the nearest place"
}

build_hosted_clients() {
  cp e2e/postgres/clients/{.npmrc,package.json,package-lock.json} "$1"
  npm ci --silent --prefix "$1"
  "$(scripts/find-jdk)/bin/javac" -d "$1" e2e/postgres/clients/Checkin.java
}

# run_clients [WRAPPER...]: each finds a place by its vector and by its location, and commits a row, through $DATABASE_URL.
run_clients() {
  local built driver=("$dist"/lib/postgresql-*.jar)
  need postgres-clients npm
  built=$(fixture hosted-clients build_hosted_clients e2e/postgres/clients)
  expect_equal "$("$@" /usr/bin/python3 e2e/postgres/clients/checkin.py)" 'Oslo Lisboa app' "the answer to Django"
  expect_equal "$("$@" env NODE_PATH="$built/node_modules" node e2e/postgres/clients/checkin.js)" 'Oslo Lisboa app' "the answer to node-postgres"
  expect_equal "$("$@" "$(scripts/find-jdk)/bin/java" -cp "$built:${driver[0]}" Checkin)" 'Oslo Lisboa app' "the answer to JDBC"
}

# hosted_clients DATABASE [APP]: the clients use the credentials of a running app that has it attached.
hosted_clients() {
  local url before forward port=$((20000 + RANDOM % 10000))
  url=$(operator exec --app "${2:-ledger}" -- printenv DATABASE_URL </dev/null)
  before=$(sql "$1" 'SELECT coalesce(max(id), 0) FROM checkins')
  rm -f "$home/forward.log"
  ip netns exec "$(host "$client_host")" env VT_SERVER="$api_urls" VT_CA_FILE="$home/server/ca.pem" XDG_CONFIG_HOME="$home/client" \
    XDG_DATA_HOME="$home/client" XDG_STATE_HOME="$home/client" timeout 900 "$vt_program" postgres port-forward "$1" --port $port \
    >/dev/null 2>"$home/forward.log" </dev/null &
  forward=$!
  expect_within 60 grep -qs 'forwarding to' "$home/forward.log"
  DATABASE_URL=${url%@*}@127.0.0.1:$port/${url##*/} run_clients on "$client_host"
  kill $forward
  wait $forward || true
  expect_equal "$(sql "$1" "SELECT string_agg(client, ' ' ORDER BY id) FROM checkins WHERE id > $before")" 'django node jdbc' "the new rows"
}
