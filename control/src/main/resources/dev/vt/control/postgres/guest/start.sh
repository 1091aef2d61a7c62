#!/bin/sh
# The command of a managed PostgreSQL instance. A release contains this file; the leader runs tasks.sh next to it.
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

umask 077
mkdir -p "$PGHOST/stored"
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
CONF
cat >"$PGHOST/pg_hba.conf" <<HBA
local all all trust
local replication postgres trust
host all admin samehost scram-sha-256
host all admin all reject
host all +app all scram-sha-256
HBA
: >"$PGHOST/disk-full.conf"

# Only the leader creates a data directory, so a volume that has lost its content never becomes an empty database.
[ -d "$PGDATA" ] || echo "waiting for vt to create or restore the data directory"
until [ -d "$PGDATA" ]; do sleep 1; done

# PostgreSQL exits when it cannot write WAL. The reserve lets it start again, read-only until tasks.sh finds free space.
if [ "$(df -Pk "$volume" | awk 'NR == 2 { print $4 }')" -lt 32768 ]; then rm -f "$volume/reserve"; fi
[ -e "$volume/reserve" ] || echo 'default_transaction_read_only = on' >"$PGHOST/disk-full.conf"

# Process ids repeat after a restart, and the volume is never shared.
rm -f "$PGDATA/postmaster.pid"
# ALTER SYSTEM cannot override these settings.
exec postgres -c config_file="$PGHOST/postgresql.conf" -c listen_addresses='*' -c port="$PGPORT" -c restart_after_crash=off \
  -c track_commit_timestamp=on -c archive_mode=on -c archive_command="sh $0 archive %f"
