#!/usr/bin/env bash
# samples/images/build.sh NAME...: builds images of Debian packages, as people bring them, as tags of the OCI layout guest/build/samples/images:
# nginx, postgres, redis, java, node, chat, and stock_db and stock_web of samples/stock. They share their first layer.
# Needs root, mmdebstrap, umoci and a mirror of Debian.
# postgres17 and postgres18 are from conda-forge, and need micromamba.
set -euo pipefail
# Building mounts parts of this machine below a directory that is removed afterwards, whatever happens: nobody else's /dev/shm is in reach
# of that, because all of it is in a mount namespace of its own.
if [ "${IN_NAMESPACE:-no}" = no ]; then
  IN_NAMESPACE=yes exec unshare --mount --propagation private "$(readlink -f "$0")" "$@"
fi
mount -t tmpfs tmpfs /dev/shm
cd "$(dirname "$(readlink -f "$0")")/../.."
out=$PWD/guest/build/samples
layout=$out/images
here=$PWD/samples/images
mkdir -p "$out"
work=$(mktemp -d)
chmod 755 "$work"
export TMPDIR=$work
trap 'rm -rf --one-file-system "$work"' EXIT

has() { [ -f "$layout/index.json" ] && umoci ls --layout "$layout" | grep -qx "$1"; }

# A layer of what COMMAND does to the image BASE's files, as the image NAME.
layer() { # BASE NAME COMMAND...
  umoci unpack --image "$layout:$1" "$work/$2"
  "${@:3}" "$work/$2/rootfs"
  umoci repack --image "$layout:$2" "$work/$2"
  rm -rf --one-file-system "${work:?}/$2"
}

debian() { # ROOT
  mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' bookworm - | tar -C "$1" -x --exclude='./dev/*'
  rm -f "$1/etc/hostname" "$1/etc/resolv.conf"
}

# With /proc, which some packages' scripts want; the mounts go with the namespace.
packages() { # PACKAGE... ROOT
  local root=${*: -1}
  cp /etc/resolv.conf "$root/etc/"
  printf '#!/bin/sh\nexit 101\n' > "$root/usr/sbin/policy-rc.d" # starts no service
  chmod 755 "$root/usr/sbin/policy-rc.d"
  unshare --mount --pid --fork --kill-child sh -ec '
    root=$1; shift
    mount -t proc proc "$root/proc"
    mount --rbind /dev "$root/dev"
    unset TMPDIR
    export DEBIAN_FRONTEND=noninteractive LC_ALL=C PATH=/usr/sbin:/usr/bin:/sbin:/bin
    chroot "$root" apt-get update -qq
    chroot "$root" apt-get install -y -qq -o Dpkg::Options::=--force-unsafe-io --no-install-recommends "$@" > /dev/null
    chroot "$root" apt-get clean' packages "$root" "${@:1:$#-1}"
  rm -rf "$root"/var/lib/apt/lists/* "$root"/etc/resolv.conf "$root/usr/sbin/policy-rc.d"
}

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
  micromamba create -y -q -p "$2/opt/postgresql" --relocate-prefix /opt/postgresql --always-copy --override-channels -c conda-forge "postgresql=$1" >&2
  rm -rf "$2"/opt/postgresql/{include,conda-meta,share/doc,share/man} "$2"/opt/postgresql/lib/*.a
  chroot "$2" useradd --system --uid 999 --user-group postgres
}
postgres17() { conda_postgres 17 "$1"; }
postgres18() { conda_postgres 18 "$1"; }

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

java() {
  mkdir -p "$1/usr/share/man/man1" "$1/srv"
  packages openjdk-17-jre-headless "$1"
  "$(scripts/find-jdk)/bin/javac" --release 17 -d "$1/srv" "$here/Greeter.java"
}

config() { umoci config --image "$layout:$1" --clear=config.entrypoint --clear=config.cmd "${@:2}"; }

if ! has debian; then
  [ -f "$layout/index.json" ] || umoci init --layout "$layout"
  umoci new --image "$layout:empty"
  layer empty debian debian
  config debian --config.env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin --config.cmd /bin/bash
fi
for name in "$@"; do
  has "$name" && continue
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
done
