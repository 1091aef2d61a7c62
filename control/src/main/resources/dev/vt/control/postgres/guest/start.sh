#!/bin/sh
# The command of a managed PostgreSQL instance. A release contains this file, member.sh and settings.sh; the leader runs tasks.sh next to them.
# PGDATA is a directory on the volume, and PGHOST one on the scratch disk. MEMORY_MB and DISK_MB are the instance's sizes.
set -eu
volume=${PGDATA%/*}

# The archive_command. The leader fetches the segment, and creates the marker once the backup store has it.
if [ "${1-}" = archive ]; then
  [ -e "$volume/archiving" ] || exit 0
  until [ -e "$PGHOST/stored/$2" ]; do
    ! grep -q '^stopping' "$PGDATA/postmaster.pid" || exit 1
    sleep 1
  done
  exit 0
fi

# The health check. A member that has no primary running is ready for the leader's tasks.
if [ "${1-}" = health ]; then
  [ ! -e "$PGHOST/serves" ] || exec pg_isready -q -U postgres
  exec test -e "$PGHOST/applied"
fi

umask 077
mkdir -p "$PGHOST/stored"

# The image has another user id than the data. The instance stays up, so that the leader can read the cause and revert the upgrade.
if [ ! -x "$volume" ] || { [ -d "$PGDATA" ] && [ "$(stat -c %u "$PGDATA")" != "$(id -u)" ]; }; then
  echo "its user postgres has the id $(id -u), but the data belongs to $(stat -c %u "$PGDATA" 2>/dev/null || stat -c %u "$volume")" |
    tee "$PGHOST/unusable"
  : >"$PGHOST/applied"
  trap 'exit 0' INT TERM
  while :; do sleep 1; done
fi

# Lets the owner of a database create these extensions. Only a control file can allow that, and those of the image belong to root.
# PostgreSQL finds them relative to its program, so a copy of that runs in a tree of links.
trust_extensions() {
  rm -rf "$tree"
  mkdir -p "$tree$bin" "$tree$share/extension" "$tree${lib%/*}" && cp "$bin/postgres" "$bin/pg_config" "$tree$bin" && ln -s "$lib" "$tree$lib" || return
  find "$share/" -mindepth 1 -maxdepth 1 ! -name extension -exec sh -c 'ln -s "$@" "$0"' "$tree$share" {} + || return
  ln -s "$share"/extension/* "$tree$share/extension" || return
  for name in vector postgis postgis_raster postgis_sfcgal postgis_topology address_standardizer pgrouting bloom earthdistance pg_stat_statements; do
    control=$share/extension/$name.control
    [ ! -e "$control" ] || { rm "$tree$control" && printf '\ntrusted = true\n' | cat "$control" - >"$tree$control"; } || return
  done
  # A build from conda has a fixed path instead, which its installer writes into the program. The copy gets one of the same length.
  if [ "$("$tree$bin/pg_config" --sharedir)" = "$share" ]; then
    exec 9<"$tree$share"
    padded=$(printf "%-${#share}s" /proc/self/fd/9 | tr ' ' /)
    [ ${#padded} = ${#share} ] && LC_ALL=C sed "s|$share\\x00|$padded\\x00|g" "$bin/postgres" >"$tree$bin/postgres" || return
  fi
  "$tree$bin/postgres" -C port -D "$tree" -c config_file=/dev/null >/dev/null
}
tree=$PGHOST/installation preload=''
if bin=$(pg_config --bindir) && share=$(pg_config --sharedir) && lib=$(pg_config --pkglibdir) && trust_extensions; then
  PATH=$tree$bin:$PATH
else
  echo "vt: with this image, only the superuser can create extensions such as vector and postgis"
fi
[ ! -e "${lib-}/pg_stat_statements.so" ] || preload=pg_stat_statements

# After a kill, these lock files may be empty, or name a process id that is in use again.
rm -f "$PGHOST"/.s.PGSQL.*.lock "$volume/staging/postmaster.pid"
wal_mb=$((DISK_MB / 8 > 4096 ? 4096 : DISK_MB / 8))
cat >"$PGHOST/postgresql.conf" <<CONF
hba_file = '$PGHOST/pg_hba.conf'
unix_socket_directories = '$PGHOST'
timezone = 'UTC'
log_timezone = 'UTC'
default_text_search_config = 'pg_catalog.english'
shared_buffers = $((MEMORY_MB / 4))MB
effective_cache_size = $((MEMORY_MB * 3 / 4))MB
maintenance_work_mem = $((MEMORY_MB / 16))MB
shared_preload_libraries = '$preload'
pg_stat_statements.track_utility = off
min_wal_size = 32MB
max_wal_size = ${wal_mb}MB
max_slot_wal_keep_size = ${wal_mb}MB
include_if_exists = '$PGHOST/disk-full.conf'
include_if_exists = '$PGHOST/replication.conf'
CONF
cat >"$PGHOST/pg_hba.conf" <<HBA
local all all trust
local replication postgres trust
host replication vt_replicator all scram-sha-256
host postgres vt_replicator all scram-sha-256
host all admin samehost scram-sha-256
host all admin all reject
host all postgres all reject
host all all all scram-sha-256
HBA
: >"$PGHOST/replication.conf"
: >"$PGHOST/disk-full.conf"

# shellcheck source-path=SCRIPTDIR source=settings.sh
. "${0%/*}/settings.sh"
[ ! -d "$PGDATA" ] || check_settings "$PGDATA" || true

# Only the leader creates a data directory, so a volume that has lost its content never becomes an empty database.
[ -d "$PGDATA" ] || echo "waiting for vt to create or restore the data directory"
exec sh "${0%/*}/member.sh"
