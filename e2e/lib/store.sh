# shellcheck shell=bash disable=SC2154 # the runner sets $weed, and the journey $home and $services_host
# An S3 store: SeaweedFS.

store_url=https://s3.example.test:8333/vt-backups
store_key=secret-of-the-store
# By default it has eight data files, takes seven for its first writer, and refuses writes when 1% of the disk is free.
store_flags=(-volume.max=200 -volume.minFreeSpace=100MiB -master.volumeSizeLimitMB=256)

store_identities() { jq -n --arg key $store_key '{identities: [{name: "vt", credentials: [{accessKey: "vt", secretKey: $key}], actions: ["Admin"]}]}'; }

# create_bucket URL CURL...: returns when the bucket takes writes. In its first 15 seconds, the store accepts one and then stalls.
create_bucket() {
  local put=("${@:2}" -sf -o /dev/null --max-time 30 -X PUT --aws-sigv4 aws:amz:us-east-1:s3 -u "vt:$store_key") n
  expect_within 120 "${put[@]}" "$1"
  for n in 1 2 3; do
    expect_within 180 "${put[@]}" -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --data-binary @/bin/ls "$1/probe-$n"
  done
}

# Serves $store_url on the services host.
start_store() {
  local dir=$home/services
  mkdir "$dir/s3"
  store_identities >"$dir/s3.json"
  dns_record a s3.example.test "192.0.2.$services_host"
  # It creates sockets in /tmp.
  start_service s3 env HOME="$dir" sh -c 'mount -t tmpfs tmpfs /tmp && exec "$@"' sh "$weed" -logtostderr server -ip=127.0.0.1 -ip.bind=0.0.0.0 \
    -dir="$dir/s3" "${store_flags[@]}" -s3 -s3.config="$dir/s3.json" -s3.cert.file="$dir/cert.pem" -s3.key.file="$dir/key.pem"
  create_bucket $store_url on "$services_host" curl --cacert "$dir/ca.pem" --resolve s3.example.test:8333:127.0.0.1
}
