#!/usr/bin/env bash
# samples/images/build.sh NAME...: builds images of Debian packages, as people bring them, as tags of the OCI layout guest/build/samples/images:
# nginx, postgres, redis, java, node, chat, php, mariadb, dnsmasq, and stock_db and stock_web of samples/stock. They share their first layer.
# Needs root, mmdebstrap, umoci and a mirror of Debian.
# gitea, postgres17, postgres18 and postgis (17 with PostGIS and pgvector) are from conda-forge, and need micromamba.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."
source scripts/common.sh
here=$PWD/samples/images

# A layer of what COMMAND does to the image BASE's files, as the image NAME.
layer() { # BASE NAME COMMAND...
  umoci unpack --image "$layout:$1" "$work/$2"
  "${@:3}" "$work/$2/rootfs"
  umoci repack --image "$layout:$2" "$work/$2"
  rm -rf --one-file-system "${work:?}/$2"
}

debian() { # ROOT
  debian_root bookworm "$1"
  packages '?priority(required)' "$1"
  find "$1/dev" -xdev -mindepth 1 -delete
  rm -f "$1/etc/hostname" "$1/etc/resolv.conf"
}

packages() { debian_install bookworm "${*: -1}" "${@:1:$#-1}"; } # PACKAGE... ROOT

nginx() {
  packages nginx-light "$1"
  ln -sf /dev/stdout "$1/var/log/nginx/access.log"
  ln -sf /dev/stderr "$1/var/log/nginx/error.log"
}

postgres() {
  mkdir -p "$1/etc/postgresql-common"
  echo 'create_main_cluster = false' > "$1/etc/postgresql-common/createcluster.conf"
  packages postgresql "$1"
  ln -sr "$1"/usr/lib/postgresql/*/bin "$1/usr/lib/postgresql/bin"
  install -m 755 "$here/postgres-start" "$1/usr/local/bin/postgres-start"
}

conda_postgres() { # VERSION ROOT
  need_micromamba "PostgreSQL $1 comes from conda-forge"
  conda_create "$2/opt/postgresql" --relocate-prefix /opt/postgresql "postgresql=$1"
  rm -rf "$2"/opt/postgresql/{include,conda-meta,share/doc,share/man} "$2"/opt/postgresql/lib/*.a
  chroot "$2" useradd --system --uid 999 --user-group postgres
}
postgres17() { conda_postgres 17 "$1"; }
postgres18() { conda_postgres 18 "$1"; }

# Without raster support, and without the libraries that only it needs.
postgis() {
  local prefix=$1/opt/postgresql needed file
  need_micromamba "PostGIS comes from conda-forge"
  conda_create "$prefix" --relocate-prefix /opt/postgresql postgresql=17 postgis pgvector
  rm -rf "$prefix"/{include,conda-meta,sbin,share/{doc,man,gdal,contrib,terminfo}} "$prefix"/lib/{*.a,postgis_raster*,mod_spatialite*} \
    "$prefix"/share/extension/postgis{_raster*,*--*--*}
  find "$prefix/bin" ! -type d ! -name 'pg_*' ! -name pgbench ! -name postgres ! -name psql ! -name '*db' -delete
  needed=$(find "$prefix"/{bin,lib} -maxdepth 1 -type f \( -path '*/bin/*' -o -name '*.so' ! -name 'lib*' \) -exec ldd {} + |
    awk '$3 ~ /^\// { print $3 }' | sort -u | xargs realpath)
  for file in "$prefix"/lib/lib*.so.*; do
    grep -qxF "$(realpath -m "$file")" <<<"$needed" || rm "$file"
  done
  chroot "$1" useradd --system --uid 999 --user-group postgres
}

stock_db() {
  postgres "$1"
  rm "$1/usr/local/bin/postgres-start"
  install -m 755 samples/stock/db/entrypoint.sh "$1/usr/local/bin/entrypoint.sh"
}

stock_web() {
  packages gunicorn python3-psycopg2 "$1"
  install -D -m 644 samples/stock/web/app.py "$1/srv/app.py"
}

chat() {
  packages nodejs "$1"
  mkdir -p "$1/srv/chat"
  cp samples/chat/{.npmrc,package.json,package-lock.json,server.js} "$1/srv/chat"
  npm ci --silent --omit=dev --prefix "$1/srv/chat"
}

node() { packages nodejs node-pg node-redis "$1"; }

redis() { packages redis-server "$1"; }

php() {
  packages php8.2-fpm php8.2-mysql cron "$1"
  printf '%s\n' '[global]' 'error_log = /proc/self/fd/2' 'daemonize = no' '[www]' 'user = www-data' 'listen = 9000' 'clear_env = no' \
    'pm = static' 'pm.max_children = 2' > "$1/etc/php/8.2/fpm/php-fpm.conf"
  find "$1"/etc/php/8.2/*/conf.d -type l ! -name '*mysqlnd.ini' ! -name '*mysqli.ini' -delete
  rm -f "$1"/etc/cron.{d,daily}/*
  install -D -m 644 samples/compose/index.php "$1/var/www/html/index.php"
  chroot "$1" chown -R www-data: /var/www/html
  echo '* * * * * www-data cd /var/www/html && id -un > cron.new && mv cron.new cron.txt' > "$1/etc/cron.d/notes"
}

mariadb() {
  packages mariadb-server-core mariadb-client-core "$1"
  chroot "$1" useradd --system --uid 999 --user-group mysql
  printf '%s\n' '[mariadbd]' user=mysql skip-name-resolve innodb_log_file_size=8M innodb_buffer_pool_size=16M key_buffer_size=1M \
    aria_pagecache_buffer_size=4M innodb_use_native_aio=0 > "$1/etc/mysql/conf.d/small.cnf"
  mknod -m 666 "$1/dev/null" c 1 3
  chroot "$1" mariadb-install-db --force --skip-test-db --user=mysql --datadir=/var/lib/mysql
  rm "$1/dev/null"
  install -m 755 "$here/mariadb-start" "$1/usr/local/bin/"
}

gitea() {
  need_micromamba "Gitea comes from conda-forge"
  packages git openssh-client "$1"
  conda_create "$1/opt/gitea" --no-deps gitea
  mv "$1/opt/gitea/bin/gitea" "$1/usr/local/bin/"
  rm -r "$1/opt/gitea"
  chroot "$1" useradd --uid 1000 --user-group --home-dir /data git
  install -d -o 1000 -g 1000 "$1/data"
  install -m 755 "$here/gitea-start" "$1/usr/local/bin/"
}

dnsmasq() { packages dnsmasq-base "$1"; }

java() {
  mkdir -p "$1/usr/share/man/man1" "$1/srv"
  packages openjdk-17-jre-headless "$1"
  "$(scripts/find-jdk)/bin/javac" --release 17 -d "$1/srv" "$here/Greeter.java"
}

config() { umoci config --image "$layout:$1" --clear=config.entrypoint --clear=config.cmd "${@:2}"; }

build_base() {
  local work=$1 layout=$1/layout
  umoci init --layout "$layout"
  umoci new --image "$layout:empty"
  layer empty debian debian
  config debian --config.env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin --config.cmd /bin/bash
}

build_image() {
  local work=$1 layout=$1/layout
  mkdir "$layout"
  cp -al "$base/layout/blobs" "$layout/"
  cp "$base"/layout/{index.json,oci-layout} "$layout/"
  layer debian "$name" "$name"
  case "$name" in
    nginx) config nginx --config.exposedports 80/tcp --config.cmd nginx --config.cmd -g --config.cmd 'daemon off;' ;;
    postgres)
      config postgres --config.exposedports 5432/tcp --config.user postgres --config.env PGDATA=/var/lib/postgresql/data \
        --config.env PATH=/usr/lib/postgresql/bin:/usr/local/bin:/usr/bin:/bin --config.cmd postgres-start
      ;;
    postgres1[78]) config "$name" --config.env PATH=/opt/postgresql/bin:/usr/local/bin:/usr/bin:/bin --config.env "PG_MAJOR=${name#postgres}" --config.cmd postgres ;;
    stock_db)
      config stock_db --config.exposedports 5432/tcp --config.env PGDATA=/var/lib/postgresql/data --config.volume /var/lib/postgresql/data \
        --config.env PATH=/usr/lib/postgresql/bin:/usr/local/bin:/usr/bin:/bin --config.stopsignal SIGINT \
        --config.entrypoint entrypoint.sh --config.cmd postgres
      ;;
    stock_web)
      # shellcheck disable=SC2016 # the image's shell expands PORT
      config stock_web --config.user www-data --config.workingdir /srv --config.cmd sh --config.cmd -c \
        --config.cmd 'exec gunicorn --bind "0.0.0.0:$PORT" --threads 4 --timeout 120 --error-logfile /dev/stderr app:application'
      ;;
    node) config node --config.cmd node ;;
    redis)
      config redis --config.exposedports 6379/tcp --config.user redis --config.workingdir /var/lib/redis --config.entrypoint redis-server \
        --config.cmd --bind --config.cmd '* -::*' --config.cmd --protected-mode --config.cmd no
      ;;
    chat) config chat --config.user nobody --config.workingdir /srv/chat --config.cmd node --config.cmd server.js ;;
    java) config java --config.exposedports 8080/tcp --config.user nobody --config.workingdir /srv --config.cmd java --config.cmd Greeter ;;
  esac
}

build_postgis() {
  local layout=$1/layout
  build_image "$1"
  config postgis --config.env PATH=/opt/postgresql/bin:/usr/local/bin:/usr/bin:/bin --config.env PG_MAJOR=17 --config.cmd postgres
}

build_service() {
  local layout=$1/layout
  build_image "$1"
  case "$name" in
    php) config php --config.exposedports 9000/tcp --config.workingdir /var/www/html --config.stopsignal SIGQUIT --config.cmd php-fpm8.2 ;;
    mariadb) config mariadb --config.exposedports 3306/tcp --config.volume /var/lib/mysql --config.entrypoint mariadb-start ;;
    gitea) config gitea --config.exposedports 3000/tcp --config.exposedports 2222/tcp --config.user git --config.env USER=git --config.volume /data --config.cmd gitea-start ;;
    dnsmasq) config dnsmasq --config.exposedports 53/udp --config.entrypoint dnsmasq --config.entrypoint --keep-in-foreground ;;
  esac
}

# add_tags SOURCE TARGET: merges one layout into another. The index is replaced last and no blob is deleted, so readers are safe.
add_tags() {
  local file
  mkdir -p "$2/blobs/sha256"
  for file in "$1"/blobs/sha256/* "$1/oci-layout"; do
    [ -f "$2${file#"$1"}" ] || publish "$file" "$2${file#"$1"}"
  done
  [ -f "$2/index.json" ] || publish "$1/index.json" "$2/index.json"
  jq '.manifests = (.manifests + input.manifests | unique_by(.annotations["org.opencontainers.image.ref.name"]))' \
    "$1/index.json" "$2/index.json" > "$2.index"
  mv "$2.index" "$2/index.json"
}

for name in "$@"; do
  builder=build_image
  case "$name" in
    nginx | redis | node) inputs=() ;;
    postgres) inputs=("$here/postgres-start") ;;
    postgres1[78]) inputs=("$(declare -f conda_postgres conda_create)") ;;
    postgis) builder=build_postgis inputs=("$(declare -f build_image conda_create)") ;;
    stock_db) inputs=("$(declare -f postgres)" samples/stock/db/entrypoint.sh) ;;
    stock_web) inputs=(samples/stock/web/app.py) ;;
    php) builder=build_service inputs=("$(declare -f build_image)" samples/compose/index.php) ;;
    mariadb | gitea) builder=build_service inputs=("$(declare -f build_image conda_create)" "$here/$name-start") ;;
    dnsmasq) builder=build_service inputs=("$(declare -f build_image)") ;;
    chat) inputs=(samples/chat/{.npmrc,package.json,package-lock.json,server.js}) ;;
    java) inputs=("$here/Greeter.java") ;;
    *) die "there is no sample image '$name'" ;;
  esac
  base=$(fixture image-base build_base "$(declare -f layer debian packages config)" "$(debian_generation)")
  image=$(fixture "image-$name" "$builder" "$base" "$(declare -f "$name")" "${inputs[@]}")
  with_lock images add_tags "$image/layout" guest/build/samples/images
done
