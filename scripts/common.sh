# Shared by ./dev and scripts/*.sh; sourced from the root of the repository.

say() { printf '%s\n' "$*" >&2; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

# shellcheck source=scripts/fixtures.sh
source "${BASH_SOURCE[0]%/*}/fixtures.sh"
# shellcheck source=scripts/debian.sh
source "${BASH_SOURCE[0]%/*}/debian.sh"
# shellcheck source=scripts/needs.sh
source "${BASH_SOURCE[0]%/*}/needs.sh"

# Runs a command as root: directly, or by sudo.
as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"; else
    command -v sudo >/dev/null || die "this needs root: run it as root, or install sudo"
    sudo "$@"
  fi
}

# need_packages GROUP...: installs the Debian packages of each group that are missing.
need_packages() {
  local wanted=() group
  [ "$(uname -m)" = x86_64 ] || die "$(uname -m) is not supported: vt builds and runs VMs on x86-64 (amd64) only"
  for group in "$@"; do
    case "$group" in
      build) wanted+=(maven gcc libc6-dev linux-libc-dev musl-tools make libssl-dev zlib1g-dev libzstd-dev busybox-static git cpio zstd lz4 gzip jq xz-utils squashfs-tools-ng postgresql) ;;
      run) wanted+=(qemu-system-x86 qemu-utils seabios ovmf crun squashfs-tools-ng e2fsprogs iproute2 curl openssl util-linux nftables wireguard-go tayga restic bubblewrap postgresql) ;;
      jdk) wanted+=(openjdk-25-jdk-headless) ;;
      install) wanted+=(mmdebstrap systemd-container nix-bin procps) ;;
      rented) wanted+=(debian-archive-keyring openssh-client) ;;
      console) wanted+=(nodejs npm) ;;
      browser) wanted+=(chromium libnss3-tools) ;;
      grpc) wanted+=(python3-grpcio python3-protobuf protobuf-compiler libprotobuf-dev) ;;
      images) wanted+=(mmdebstrap umoci skopeo postgresql fdisk openssh-client) ;;
      iso) wanted+=(mtools binutils isolinux syslinux-common xorriso openssh-client) ;;
      lan) wanted+=(dnsmasq-base openssh-client genisoimage mtools) ;;
      lint) wanted+=(shellcheck mypy pyflakes3 python3-typeshed python3-jinja2 python3-dnspython ansible-lint php-cli php-xml debian-archive-keyring) ;;
      python) wanted+=(bzip2 python3 python3-pytest python3-jinja2 python3-pymysql php-cli) ;;
      sitehost) wanted+=(mmdebstrap systemd-container apt-utils debian-archive-keyring zip unzip procps ansible-core openssh-client python3-dnspython) ;;
      compose) wanted+=(podman podman-compose netavark aardvark-dns iptables runc) ;;
      stock) wanted+=(mmdebstrap libnss3-tools) ;;
      dig) wanted+=(bind9-dnsutils) ;;
      previews) wanted+=(unbound python3-yaml) ;;
      routes) wanted+=(mmdebstrap unbound python3-grpcio) ;;
      portable) wanted+=(mmdebstrap debian-archive-keyring qemu-user python3-yaml) ;;
      monitoring) wanted+=(prometheus python3) ;;
      postgres-clients) wanted+=(python3-django python3-psycopg2) ;;
      faketime) wanted+=(libfaketime) ;;
      regions) wanted+=(vde-switch vde-wirefilter python3) ;;
      rival) wanted+=(etcd-server wrk) ;;
      http-rival) wanted+=(nginx caddy nghttp2-client python3) ;;
      test) wanted+=(clang libclang-rt-dev syslinux mtools skopeo umoci buildah docker-registry apache2-utils haproxy nginx libnginx-mod-stream gnutls-bin nodejs chromium squashfs-tools socat python3 wireguard-tools iputils-ping iptables xfsprogs runc genisoimage pebble) ;;
      *) die "'$group' is not a group of packages; see need_packages in scripts/common.sh" ;;
    esac
  done
  [ -z "$(missing_packages "${wanted[@]}")" ] || with_lock apt install_packages "${wanted[@]}" || exit
}

missing_packages() {
  local installed package
  installed=$(dpkg-query -W -f=' ${Package}=${db:Status-Status} ' "$@" 2>/dev/null) || true
  for package in "$@"; do
    [[ $installed = *" $package=installed "* ]] || echo "$package"
  done | sort -u
}

install_packages() {
  local missing
  mapfile -t missing < <(missing_packages "$@")
  [ ${#missing[@]} = 0 ] && return 0
  command -v apt-get >/dev/null || die "missing: ${missing[*]}; this script installs them on Debian only, install them by hand"
  say "installing ${missing[*]}"
  [[ " ${missing[*]} " != *" postgresql "* ]] || without_main_cluster
  as_root apt-get -o DPkg::Lock::Timeout=300 update -qq || die "apt-get update failed; see above"
  as_root env DEBIAN_FRONTEND=noninteractive RUNLEVEL=1 apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends "${missing[@]}" \
    >/dev/null || die "apt-get could not install ${missing[*]}; see above"
}

# debian_source SUITE: prints an apt source for the suite, on the Debian mirror that this machine uses.
debian_source() {
  # shellcheck disable=SC2016 # apt expands the field
  local query=(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian') mirrors
  prints . "${query[@]}" || with_lock apt as_root apt-get -o DPkg::Lock::Timeout=300 update -qq >&2 || die "apt-get update failed; see above"
  mirrors=$("${query[@]}")
  [ -n "$mirrors" ] || die "apt has no Debian mirror; add one to /etc/apt/sources.list"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirrors%%$'\n'*} $1 main"
}

# A server runs PostgreSQL on a directory of its own: the package's start-up files need not make and run a database, too.
without_main_cluster() {
  local directory=/etc/postgresql-common/createcluster.d
  [ ! -e /usr/bin/pg_createcluster ] || return 0
  as_root mkdir -p $directory && as_root sh -c "echo 'create_main_cluster = false' > $directory/vt.conf"
}

# Installs a JDK 25 from the distribution (Debian 13 has one), or else from conda-forge.
install_jdk() {
  local conda
  if command -v apt-get >/dev/null; then
    prints . apt-cache show openjdk-25-jdk-headless || as_root apt-get -o DPkg::Lock::Timeout=300 update -qq || say "apt-get update failed"
    if prints . apt-cache show openjdk-25-jdk-headless; then
      need_packages jdk
      return
    fi
  fi
  conda=$(command -v micromamba mamba conda | head -1) || true
  [ -n "$conda" ] || die "this system has no package for JDK 25: install one (for example Temurin 25) and set JAVA_HOME, or install micromamba"
  say "installing JDK 25 from conda-forge into guest/build/jdk"
  "$conda" create -y -q -p "$PWD/guest/build/jdk" --override-channels -c conda-forge openjdk=25 >&2 || die "$conda could not install JDK 25; see above"
}

use_jdk() {
  JAVA_HOME=$(scripts/find-jdk 2>/dev/null) || { install_jdk && JAVA_HOME=$(scripts/find-jdk); } || exit 1
  export JAVA_HOME
}

maven() {
  use_jdk
  mvn -B -ntp "$@"
}

dist=distribution/target/dist
bundle_link=guest/build/bundle
# Inputs of the fixtures that `vt image layout` writes.
image_layout_sources=(images/src/main distribution/src/main/java/dev/vt/distribution/ImageRole.java)

# True if something that goes into the program is newer than the last build.
stale() {
  [ -f "$dist/built" ] || return 0
  [ -n "$(find . \( -name target -o -name .git -o -name .dev -o -name node_modules -o -name __pycache__ -o -path ./guest/build -o -name docs -o -path ./e2e -o -path ./simulation -o -path '*/src/test' \) -prune -o \
    -type f \( -name '*.java' -o -name 'pom.xml' -o -name '*.proto' -o -name '*.yaml' -o -name '*.json' -o -name '*.xml' -o -name '*.sql' -o -path './guest/*' -o -path './sites/ansible/*' -o -path './sites/host/*' -o -path './console/dist/*' \) \
    -newer "$dist/built" -print -quit)" ]
}

# Prints the paths of the jars that the client needs.
client_jars() {
  local jar
  for jar in $(tr ':' '\n' < cli/target/runtime-classpath) "$dist"/lib/{cli,distribution,identity,logback}-*.jar; do
    echo "$dist/lib/${jar##*/}"
  done | LC_ALL=C sort -u
}

# Jars and the AOT cache below distribution/target/dist.
build_program() {
  use_jdk
  say "building the program"
  # Maven does not delete the copies of console assets from earlier builds.
  rm -rf distribution/target/classes/dev/vt/console
  # Jars on their own: a compiler that finds a new one on its path compiles the whole module again.
  maven -q -T 1C compile -pl distribution -am
  maven -q package -Dmaven.main.skip -Dmaven.test.skip -pl distribution -am
  printf '%s\n' "$JAVA_HOME" > "$dist/java-home"
  say "making the start-up caches"
  rm -f "$dist"/*.aot
  scripts/aot.sh "$dist"
}

# The guest init and the kernel bundle; both cached by their own scripts.
build_guest() {
  guest/build.sh >&2
  guest/bundle.sh >&2
}

build_all() {
  build_guest
  scripts/console.sh build
  if stale; then
    build_program
    touch "$dist/built"
  fi
}

# Where ./dev up keeps its state, and how to reach it.
state_dir=${VT_DEV_DIR:-$PWD/.dev}
http_port=${VT_DEV_HTTP_PORT:-8440}
grpc_port=${VT_DEV_GRPC_PORT:-8441}
run_dir=${VT_DEV_RUN_DIR:-/run/vt-dev}
driver=${VT_DEV_DRIVER:-qemu}
servers=${VT_DEV_SERVERS:-1}
server_urls=http://127.0.0.1:$http_port
for ((n = 1; n < servers; n++)); do server_urls+=,http://127.0.0.1:$((http_port + 10 * n)); done

# vt with the operator's credentials of this installation.
vt_dev() {
  VT_SERVER=$server_urls XDG_DATA_HOME=$state_dir/client XDG_CONFIG_HOME=$state_dir/client XDG_STATE_HOME=$state_dir/client ./vt "$@"
}

dev_pid() {
  local pid line
  [ -f "$state_dir/dev.pid" ] && pid=$(cat "$state_dir/dev.pid") && [ -n "$pid" ] && [ -r "/proc/$pid/cmdline" ] || return 1
  line=$(tr '\0' ' ' < "/proc/$pid/cmdline")
  [[ $line =~ (distribution\.Main|/vt)\ dev\  ]] && printf '%s\n' "$pid"
}

# stop_dev WHAT: says what it does and ends server, agent and edge, if they run; VMs go on.
stop_dev() {
  local pid
  pid=$(dev_pid) || return 0
  say "$1"
  kill "$pid"
  dev_gone() { ! dev_pid >/dev/null; }
  await 60 dev_gone || { say "still there after 60 s: killing"; kill -9 "$pid"; }
}

# prints PATTERN COMMAND...: whether the command succeeds and prints a match. Not a pipe: with pipefail a reader that stops early fails it.
prints() {
  local pattern=$1 text
  shift
  text=$("$@" 2>/dev/null) && grep -Eq -- "$pattern" <<< "$text"
}

# await SECONDS COMMAND...: until the command succeeds.
# The pause grows from 0.2 s to 3 s, because a client that is started in a loop takes a core from the work that it waits for.
# To catch a state that passes quickly, set max_pause_tenths=2 for the call.
await() {
  local limit=$((SECONDS + $1)) await_began=$SECONDS tenths
  shift
  until "$@"; do
    [ $SECONDS -lt $limit ] || return 1
    tenths=$((2 + 2 * (SECONDS - await_began)))
    [ $tenths -le "${max_pause_tenths:-30}" ] || tenths=${max_pause_tenths:-30}
    [ $((SECONDS + tenths / 10)) -lt $limit ] || tenths=2
    sleep $((tenths / 10)).$((tenths % 10))
  done
}
