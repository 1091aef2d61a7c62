# Keycloak on the loopback interface of host 1, with TLS from a private CA and the realm of realm.json. Sourced after nodes.sh.
# shellcheck shell=bash disable=SC2154 # nodes.sh sets the variables

keycloak_version=26.7.3
keycloak=https://localhost:9443
keycloak_password='keycloak password'

build_keycloak() {
  mvn -B -q -N dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$keycloak_version:tar.gz" -DoutputDirectory="$1"
  tar -xzf "$1"/keycloak-quarkus-dist-*.tar.gz -C "$1" --strip-components 1
  rm "$1"/keycloak-quarkus-dist-*.tar.gz
  # Keycloak would otherwise do this at the first start of each copy.
  JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 DBUS_SYSTEM_BUS_ADDRESS=unix:path=$1/no-bus "$1/bin/kc.sh" build --db=dev-file
}

install_keycloak() {
  local built
  built=$(fixture keycloak build_keycloak $keycloak_version)
  # Keycloak writes its database into its own directory.
  cp -aT "$built" "$home/keycloak"
  local new=(req -x509 -newkey rsa:2048 -nodes -days 2)
  openssl "${new[@]}" -subj /CN=corp -keyout "$home/corp-ca.key" -out "$home/corp-ca.pem" 2>/dev/null
  openssl "${new[@]}" -subj /CN=localhost -CA "$home/corp-ca.pem" -CAkey "$home/corp-ca.key" -keyout "$home/corp.key" -out "$home/corp.pem" \
    -addext subjectAltName=DNS:localhost -addext basicConstraints=CA:FALSE 2>/dev/null
}

start_keycloak() {
  KC_BOOTSTRAP_ADMIN_USERNAME=admin KC_BOOTSTRAP_ADMIN_PASSWORD=$keycloak_password JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 \
    DBUS_SYSTEM_BUS_ADDRESS=unix:path=$home/no-bus vt_program=$home/keycloak/bin/kc.sh \
    role keycloak 1 start --db=dev-file --cache=local --http-host=127.0.0.1 --https-port=9443 --hostname=$keycloak \
    --https-certificate-file="$home/corp.pem" --https-certificate-key-file="$home/corp.key"
}

keycloak_curl() { on 1 curl -sS --fail-with-body --max-time 120 --cacert "$home/corp-ca.pem" "$@"; }
keycloak_serves() { keycloak_curl -o /dev/null $keycloak/realms/master 2>/dev/null; }

# keycloak_admin METHOD PATH [CURL_ARGUMENT...]
keycloak_admin() {
  local token
  token=$(keycloak_curl -d 'grant_type=password&client_id=admin-cli&username=admin' --data-urlencode "password=$keycloak_password" \
    $keycloak/realms/master/protocol/openid-connect/token | jq -er .access_token)
  keycloak_curl -X "$1" -H "Authorization: Bearer $token" -H 'Content-Type: application/json' "${@:3}" "$keycloak/admin/realms$2"
}

# keycloak_add_user NAME GROUP
keycloak_add_user() {
  keycloak_admin POST /corp/users -d "$(jq -n --arg name "$1" --arg group "$2" --arg password "$keycloak_password" '{
    username: $name, firstName: $name, lastName: "Example", email: "\($name)@example.com", emailVerified: true, enabled: true,
    groups: [$group], credentials: [{type: "password", value: $password}]}')"
}

# keycloak_enable_user NAME true|false
keycloak_enable_user() {
  local user
  user=$(keycloak_admin GET "/corp/users?exact=true&username=$1" | jq -e ".[0] | .enabled = $2")
  keycloak_admin PUT "/corp/users/$(jq -r .id <<<"$user")" -d "$user"
}
