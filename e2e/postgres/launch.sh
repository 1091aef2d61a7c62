# A step of e2e/postgres.sh: vt launch replaces the postgres service of a Compose file with a managed database.
# shellcheck shell=bash disable=SC2154 # the journey sets the variables

image=$registry/dev/postgres:17
launch=(launch --project stock --dir "$home/shop")

# in_terminal COMMAND INPUT...: runs a shell command that calls vt, and types the output of the command INPUT into its terminal.
in_terminal() { "${@:2}" | vt_program=script PATH=$PWD:$PATH operator -qec "$1" /dev/null; }

# One client has a URL and one has separate variables.
launch_project() {
  operator image push "$home/postgres17" "$image" >>"$home/images.log" 2>&1
  mkdir -p "$home/shop"
  cat >"$home/shop/compose.yaml" <<END
x-client: &client {image: "$image", mem_limit: 128m}
services:
  app:
    <<: *client
    entrypoint: [sh, -c, "psql -c \"INSERT INTO orders VALUES (current_user)\" && exec sleep 86400"]
    environment: {PGHOST: db, PGUSER: shop, PGPASSWORD: correct-horse, PGDATABASE: shop}
    depends_on: {migrate: {condition: service_completed_successfully}}
  migrate:
    <<: *client
    entrypoint: [sh, -c, "psql \$\$STORE_URL -c 'CREATE TABLE orders (buyer text)'"]
    environment: {STORE_URL: "postgres://shop:correct-horse@db:5432/shop"}
    depends_on: [db]
  db:
    image: "$image"
    mem_limit: 256m
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: correct-horse}
END
}

launch_hint() {
  show 0 "${launch[@]}" --convert
  expect_text "$work/out" 'hint .* --postgres managed'
  expect_text "$home/shop/vt.toml" '^\[processes\.db\.'
  rm "$home/shop/vt.toml"
}

launch_prompt() {
  expect_exit 0 in_terminal "vt ${launch[*]}" echo y
  expect_text "$work/out" 'Replace the service db with managed PostgreSQL'
  expect_text "$work/out" 'database +shop-prod'
  rm "$home/shop/vt.toml"
}

launch_repeat() {
  show 0 "${launch[@]}" --postgres managed
  local create_role
  create_role=$(grep -o 'vt postgres connect .*' "$work/out")
  expect_no_text "$home/shop/vt.toml" 'processes\.db|correct-horse'
  expect_exit 0 operator manifest convert --manifest "$home/shop/vt.toml"
  expect_text "$work/out" '^\[processes\.app[].]'
  expect_no_text "$work/out" 'processes\.db|correct-horse'
  expect_exit 0 in_terminal "$create_role" type_password
}
type_password() {
  local prompt
  for prompt in 'Enter new password' 'Enter it again'; do
    expect_within 60 grep -q "$prompt" "$work/out"
    echo correct-horse
  done
}

launch_deploy() {
  show 0 deploy --manifest "$home/shop/vt.toml" --yes --wait
  expect_within 60 prints '^app$' operator postgres connect shop-prod -- -qAt -c 'SELECT buyer FROM orders' </dev/null
  mv "$home/shop/vt.toml" "$home/shop/deployed.toml"
  show 5 "${launch[@]}" --name shop --postgres managed
  expect_text "$work/err" 'the app has releases'
  operator scale app=0 --app shop --yes >/dev/null
}

step_launch() {
  local part
  for part in project hint prompt repeat deploy; do "launch_$part"; done
}
