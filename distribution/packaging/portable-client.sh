#!/bin/sh
# Runs the vt client with the Java of this machine. It uses only the shell and the options that macOS also has.
set -eu
self=$0
while [ -L "$self" ]; do
  link=$(readlink "$self")
  case $link in
    /*) self=$link ;;
    *) self=$(dirname "$self")/$link ;;
  esac
done
here=$(CDPATH='' cd -P "$(dirname "$self")" && pwd)

# Reads the version from the release file if there is one, which is faster than starting Java.
is_recent() {
  [ -x "$1" ] || return 1
  major=$({ cat "${1%/bin/java}/release" 2>/dev/null || "$1" -version </dev/null 2>&1; } |
    sed -n -e 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' -e 's/^[a-z]* version "\([0-9]*\).*/\1/p')
  [ "${major:-0}" -ge 25 ]
}

find_java() {
  for java in "${JAVA_HOME:+$JAVA_HOME/bin/java}" /usr/lib/jvm/*/bin/java /Library/Java/JavaVirtualMachines/*/Contents/Home/bin/java \
    /opt/homebrew/opt/openjdk*/bin/java /usr/local/opt/openjdk*/bin/java "$(command -v java)"; do
    if is_recent "$java"; then return 0; fi
  done
  echo "error: vt needs Java 25 or newer, and found none" >&2
  echo "install it, for example Temurin 25, and put java on the PATH or set JAVA_HOME" >&2
  exit 1
}

find_java
# Only the optimizing compiler uses the CPU's AES instructions, and a disk is gigabytes of TLS.
case " $* " in " vm"*" export "* | " vm"*" --import"* | " vm"*" --iso"* | " backup"*" extract "*) tier=4 ;; *) tier=1 ;; esac
set -f
# shellcheck disable=SC2086 # VT_JAVA_OPTIONS is a list of words
exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel="$tier" -Xms16m -Xmx256m --enable-native-access=ALL-UNNAMED -Xlog:disable -Xlog:all=warning,cds*=off:stderr \
  ${VT_JAVA_OPTIONS:-} -cp "$here/lib/*" dev.vt.distribution.Main "$@"
