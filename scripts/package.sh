#!/usr/bin/env bash
# ./dev package [--no-build] [--portable]: builds the Debian package, the archive and the client archives in distribution/target.
# --portable builds only the client archive that has no Java runtime.
# --no-build packages the jars of the last build. VT_VERSION overrides the version, and VT_TRAINING_SECONDS limits each training run (1200).
# Results are cached by content. --for-tests packages the last build without the portable client, and accepts a cached package
# whose version is that of another commit.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/.."
source scripts/common.sh
umask 022

packaging=distribution/packaging
target=distribution/target
client_modules=java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver,jdk.net,jdk.unsupported,jdk.zipfs
server_modules=$client_modules,java.se,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.security.auth

# A snapshot sorts before its release, and after the snapshots of earlier commits.
default_version() {
  local version time
  version=$(sed -n 's|.*<version>\(.*\)</version>.*|\1|p' $packaging/../pom.xml | head -1)
  time=$(git log -1 --format=%ct 2>/dev/null) || time=$(date +%s)
  echo "${version/-SNAPSHOT/"~$(date -u -d "@$time" +%Y%m%d%H%M%S)"}"
}

# link_runtime TREE MODULES
link_runtime() {
  local runtime=$1/runtime security providers
  "$JAVA_HOME/bin/jlink" --add-modules "$2" --no-header-files --no-man-pages --output "$runtime" \
    --exclude-files '/java.desktop/lib/*.so' ||
    die "jlink cannot build a runtime from $JAVA_HOME; set JAVA_HOME to Temurin 25 or to Debian's openjdk-25-jdk-headless"
  # The launcher selects the CAs of the host. Those of the build machine must not be shipped.
  rm -f "$runtime/lib/security/cacerts"
  chmod -R u+w "$runtime"
  security=$runtime/conf/security/java.security
  providers=$(grep -c '^security\.provider\.' "$security")
  echo "security.provider.$((providers + 1))=dev.vt.distribution.PemTrustStore" >> "$security"
}

# program TREE MODULES JAR...: the launcher, the jars, a Java runtime and the start-up caches.
program() {
  local modules=$2 program_jars=("${@:3}") digest built
  digest=$(jars_digest "${program_jars[@]}")
  built=$(fixture package-program train_program "$(declare -f link_runtime)" "$modules" "$digest" "${program_inputs[@]}")
  mkdir -p "$1"
  cp -aT "$built" "$1"
}

# jars_digest JAR...: every build rewrites two libraries (see aot.sh), so only their versions count.
jars_digest() {
  local jar inputs=()
  for jar in "$@"; do
    case "${jar##*/}" in
      picocli-* | bcprov-*) inputs+=("${jar##*/}") ;;
      *) inputs+=("$jar") ;;
    esac
  done
  content_digest "${inputs[@]}"
}

train_program() {
  local tree=$1
  mkdir -p "$tree/lib" "$tree/share/completion"
  install -m755 vt "$tree/"
  install -m644 "${program_jars[@]}" "$tree/lib/"
  link_runtime "$tree" "$modules"
  # The caches stay valid when the tree moves, as long as the jars keep their sizes and modification times.
  say "training the start-up caches"
  scripts/aot.sh "$tree"
  rm -f "$tree/aot.log"
  chmod 644 "$tree"/*.aot "$tree"/lib/*
  local shell
  for shell in bash zsh fish; do "$tree/vt" completion $shell > "$tree/share/completion/vt.$shell"; done
}

stage_client() {
  local jars
  mapfile -t jars < <(client_jars)
  # The layout of /usr/local. Each version has its own directory, so that unpacking over an earlier one mixes no jars.
  local directory=lib/vt-client-$version
  program "$1/$directory" "$client_modules" "${jars[@]}"
  mkdir "$1/bin"
  ln -s "../$directory/vt" "$1/bin/vt"
}

stage_portable_client() {
  local jars directory=lib/vt-portable-client-$version
  mapfile -t jars < <(client_jars)
  install -Dm644 -t "$1/$directory/lib" "${jars[@]}"
  install -m755 $packaging/portable-client.sh "$1/$directory/vt"
  mkdir "$1/bin"
  ln -s "../$directory/vt" "$1/bin/vt"
}

stage_full() {
  local tree=$1 script
  program "$tree" "$server_modules" "$dist"/lib/*.jar
  mkdir -p "$tree/kernels" "$tree/libexec"
  cp -r "$(readlink -f "$bundle_link")" "$tree/kernels/"
  for script in "$packaging"/libexec/*.sh; do install -m755 "$script" "$tree/libexec/$(basename "$script" .sh)"; done
  install -m755 $packaging/install.sh "$tree/install"
  cp -r $packaging/systemd $packaging/needrestart $packaging/nixos monitoring "$tree/share/"
  cp -r docs "$tree/share/doc"
  # Two builds of one commit can differ, so the name of a release includes its content.
  echo "$version-$(cat "$tree"/vt "$tree"/*.aot "$tree"/libexec/* "$tree"/kernels/*/bundle.json | sha256sum | cut -c1-8)" > "$tree/release"
}

build_deb() {
  local tree=$1 root=$stage/deb script
  local package=$root/usr/lib/vt/package doc=$root/usr/share/doc/vt
  mkdir -p "$root"/{DEBIAN,usr/bin,usr/lib/vt,usr/share/doc,usr/share/zsh/vendor-completions}
  cp -al "$tree" "$package"
  ln -s ../lib/vt/current/vt "$root/usr/bin/vt"
  install -Dm644 -t "$root/lib/systemd/system" "$package"/share/systemd/*.service
  install -Dm644 "$package/share/systemd/sysusers.conf" "$root/usr/lib/sysusers.d/vt.conf"
  install -Dm644 "$package/share/systemd/tmpfiles.conf" "$root/usr/lib/tmpfiles.d/vt.conf"
  install -Dm644 "$package/share/needrestart/vt.conf" "$root/etc/needrestart/conf.d/vt.conf"
  install -Dm755 "$package/share/needrestart/reload-edge.sh" "$root/etc/needrestart/restart.d/vt-edge.service"
  find "$root/etc" -type f -printf '/etc/%P\n' | sort > "$root/DEBIAN/conffiles"
  install -Dm644 "$package/share/completion/vt.bash" "$root/usr/share/bash-completion/completions/vt"
  install -Dm644 "$package/share/completion/vt.fish" "$root/usr/share/fish/vendor_completions.d/vt.fish"
  { echo '#compdef vt' && cat "$package/share/completion/vt.zsh" && echo '_vt "$@"'; } > "$root/usr/share/zsh/vendor-completions/_vt"
  install -Dm644 $packaging/debian/lintian-overrides "$root/usr/share/lintian/overrides/vt"
  mv "$package/share/doc" "$doc"
  rm -r "$package"/share/{completion,needrestart,nixos,systemd} "$package/install"
  install -m644 $packaging/debian/copyright "$doc/"
  printf 'vt (%s) unstable; urgency=medium\n\n  * See the Git history.\n\n -- %s  %s\n' \
    "$version" "$(sed -n 's/^Maintainer: //p' $packaging/debian/control)" "$(date -R)" | gzip -9n > "$doc/changelog.gz"
  for script in postinst prerm postrm; do install -m755 $packaging/debian/$script.sh "$root/DEBIAN/$script"; done
  # The Java runtime comes from this machine's JDK, which may need a newer glibc than Debian 12 has.
  local glibc
  glibc=$({ echo GLIBC_2.36 && grep -rahoE --include='*.so' 'GLIBC_2\.[0-9]+' "$root"; } | sort -V | tail -n 1)
  sed "s/@GLIBC@/${glibc#*_}/; s/@VERSION@/$version/; s/@INSTALLED_SIZE@/$(du -sk "$root" | cut -f1)/" $packaging/debian/control > "$root/DEBIAN/control"
  (cd "$root" && find lib usr -type f -print0 | sort -z | xargs -0 md5sum > DEBIAN/md5sums)
  # dpkg-deb would limit modification times to SOURCE_DATE_EPOCH, which invalidates the start-up caches.
  env -u SOURCE_DATE_EPOCH dpkg-deb --root-owner-group -Zgzip -z3 --build "$root" "$out/vt_${version}_amd64.deb" >/dev/null
}

archive() { tar -C "$stage" --owner=0 --group=0 -I 'gzip -3' -cf "$out/$1.tar.gz" "$1"; }

build_portable() {
  local out=$1 stage=$1/stage portable=vt-portable-client-$version
  stage_portable_client "$stage/$portable"
  archive "$portable"
  rm -rf "$stage"
}

build_native() {
  local out=$1 stage=$1/stage full=vt-$version-linux-amd64 client=vt-client-$version-linux-amd64
  say "building $client"
  stage_client "$stage/$client"
  archive "$client"
  say "building $full"
  stage_full "$stage/$full"
  archive "$full"
  say "building the Debian package"
  build_deb "$stage/$full"
  rm -rf "$stage"
}

# deliver DIRECTORY PATTERN...: copies the file that matches each pattern to distribution/target, and deletes its other versions there.
deliver() {
  local pattern file
  for pattern in "${@:2}"; do
    file=$(find "$1" -name "$pattern" -printf %f)
    publish "$1/$file" "$target/$file"
    find $target -maxdepth 1 -name "$pattern" ! -name "$file" -delete
  done
  rm -f $target/SHA256SUMS
}

write_checksums() { (cd $target && sha256sum vt_*.deb vt-*.tar.gz > SHA256SUMS); }

case "$*" in
  "" | --portable) need_packages build && build_all ;;
  --no-build | "--no-build --portable") [ -d "$dist/lib" ] || die "there is no build to package; run ./dev package" ;;
  --for-tests) [ -f "$dist/built" ] || die "there is no build to package; run ./dev build" ;;
  *) die "usage: ./dev package [--no-build] [--portable]" ;;
esac
use_jdk
version=${VT_VERSION:-$(default_version)}
[[ $version =~ ^[0-9][0-9A-Za-z.+~]*$ ]] || die "VT_VERSION must start with a digit and contain only letters, digits and . + ~"
program_inputs=(vt scripts/aot.sh "$(client_jars)" "$(cat "$JAVA_HOME/release")")
all_jars=$(LC_ALL=C && jars_digest "$dist"/lib/*.jar)
package_inputs=(scripts/package.sh "$packaging" "$all_jars" "${program_inputs[@]}")

if [ "$*" = --for-tests ]; then
  package_inputs+=("version=${VT_VERSION:-}")
else
  package_inputs+=("version=$version")
  built=$(fixture package-portable build_portable "${package_inputs[@]}")
  with_lock package deliver "$built" 'vt-portable-client-*.tar.gz'
fi
if [[ $* = *--portable ]]; then
  du -h $target/vt-portable-client-*.tar.gz
  exit
fi
built=$(fixture package-native build_native "${package_inputs[@]}" "$bundle_link/bundle.json" docs monitoring)
with_lock package deliver "$built" 'vt_*.deb' 'vt-[0-9]*-linux-amd64.tar.gz' 'vt-client-*-linux-amd64.tar.gz'
[ "$*" = --for-tests ] || with_lock package write_checksums
# Packages are large, and most commits replace them.
remove_unused_fixtures package 3
du -h $target/{vt_*.deb,vt-*.tar.gz}
