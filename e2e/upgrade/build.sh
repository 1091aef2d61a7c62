# Builds released versions from the git history, with only what their roles and their client need to run.
# shellcheck shell=bash disable=SC2154 # common.sh sets $dist

# Every release runs on Debian 12's kernel, but the oldest does not run on Debian 13's.
download_release_kernel() {
  local package apt=(-o "Dir::Etc::SourceList=$1/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$1/lists"
    -o Dir::State::Status=/dev/null -o "Dir::Cache=$1/cache" -o "APT::Sandbox::User=$(id -un)")
  cd "$1" || exit
  mkdir -p lists/partial cache
  debian_source bookworm >sources.list
  apt-get -qq "${apt[@]}" update
  package=$(apt-cache "${apt[@]}" depends linux-image-cloud-amd64 | awk '$1 == "Depends:" && $2 ~ /^linux-image-/ { print $2 }')
  apt-get -qq "${apt[@]}" download "$package"
  rm -r lists cache sources.list
}

# Leaves out the console, Error Prone and the server's start-up cache.
build_release() {
  local kernel
  kernel=$(fixture release-kernel download_release_kernel)
  git archive "$commit" | tar -x -C "$1"
  cd "$1" || exit
  mkdir -p guest/build/cache
  cp "$kernel"/*.deb guest/build/cache
  # A later compiler may have more warnings.
  sed -i 's/ -Werror//' guest/Makefile
  sed -i '/<arg>-Werror/d; /<arg>-Xplugin:ErrorProne/d; /<annotationProcessorPaths>/,/<\/annotationProcessorPaths>/d' pom.xml
  sed -i '/server\.aot\.new/d' scripts/aot.sh
  # Without the padding of today's guest/bundle.sh, it depends on the size of the initramfs whether a guest boots.
  # shellcheck disable=SC2016 # that script expands it
  sed -i '/^  zstd .*initramfs\.cpio\.zst"$/a truncate -s %4096 "$result/initramfs.cpio.zst"' guest/bundle.sh
  guest/bundle.sh
  mvn -B -ntp -q package -Dmaven.test.skip -pl distribution -am
  echo "$JAVA_HOME" >"$dist/java-home"
  scripts/aot.sh "$dist"
  rm -r guest/build/cache
  find . -mindepth 2 -maxdepth 2 -name target ! -path ./distribution/target -exec rm -r {} +
}

# release_dir COMMIT: prints the directory of its built checkout.
release_dir() {
  local commit=$1
  git cat-file -e "$commit^{commit}" || die "the git history lacks release $commit; run git fetch --unshallow"
  fixture "release-$commit" build_release "jdk=$JAVA_HOME" "$JAVA_HOME/release"
}
