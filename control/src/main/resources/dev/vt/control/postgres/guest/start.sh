#!/bin/sh
# The command of a managed PostgreSQL instance. A release contains this file and member.sh; the leader runs tasks.sh next to them.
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
host all +app all scram-sha-256
HBA
: >"$PGHOST/replication.conf"
: >"$PGHOST/disk-full.conf"

# Only the leader creates a data directory, so a volume that has lost its content never becomes an empty database.
[ -d "$PGDATA" ] || echo "waiting for vt to create or restore the data directory"
exec sh "${0%/*}/member.sh"
