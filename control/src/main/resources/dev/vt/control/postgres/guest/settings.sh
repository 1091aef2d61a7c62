#!/bin/sh
# Keeps postgresql.auto.conf in a state with which PostgreSQL starts (ADR 242). start.sh and the leader's tasks use these functions.
# shellcheck disable=SC2154

# Prints the last assignment of each parameter in the input.
last_assignments() {
  awk -F '[ =]' '/^[ \t]*(#|$)/ { next } { name = tolower($1); if (!(name in line)) order[++count] = name; line[name] = $0 }
    END { for (i = 1; i <= count; i++) print line[order[i]] }'
}

# replace_file PATH TEXT
replace_file() { printf '%s\n' "$2" >"$1.new" && sync "$1.new" && mv "$1.new" "$1"; }

trial_server() (
  { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null || true
  exec timeout 60 postgres "$@" -D "$trial" -c config_file="$PGHOST/postgresql.conf" -c listen_addresses= -c port=$(($$ % 1000 + 1)) \
    -c archive_mode=on -c external_pid_file="$trial/pid" -c log_destination=stderr -c log_min_messages=warning -c lc_messages=C \
    </dev/null 2>"$trial/output"
)

# starts_with TEXT: starts a server that has these settings and no data. If it gets as far as the missing WAL, it has loaded
# its libraries and allocated its memory.
starts_with() {
  printf '%s\n' "$1" >"$trial/postgresql.auto.conf"
  # -C does not log why a value is invalid, so the second server runs after a failure too.
  if needed=$(trial_server -C shared_memory_size) && [ "$needed" -ge $((MEMORY_MB * 9 / 10)) ]; then
    echo "FATAL:  it needs $needed MiB of shared memory, and the database has $MEMORY_MB MiB" >"$trial/output"
    return 1
  fi
  # The server would start without one of these, and then refuse every session.
  for kind in session local; do
    libraries=$(sed -n "s/^${kind}_preload_libraries = '\(.*\)'$/\1/p" "$trial/postgresql.auto.conf")
    [ -z "$libraries" ] || trial_server -C shared_memory_size -c shared_preload_libraries="$libraries" >/dev/null || return
  done
  trial_server || true
  grep -qE 'required WAL directory|redirecting log output' "$trial/output"
}

# Replaces each line of $wanted that prevents a start with its last accepted value, or else with the default.
revert_rejected() {
  accepted=$(printf '%s\n' "$wanted" | awk 'NR == FNR { names[$1]; next } $1 in names' - "$volume/settings.accepted")
  starts_with "$accepted" || accepted=''
  while IFS= read -r line; do
    next=$(printf '%s\n' "$accepted" "$line" | last_assignments)
    if [ "$next" = "$accepted" ] || starts_with "$next"; then
      accepted=$next
    else
      cause=$(sed -nE 's/.*(FATAL:  |LOG:  (invalid|unrecognized|syntax|.* is outside|parameter))/\2/p' "$trial/output" | sed 's/ in file ".*//;q')
      echo "${line%% *} was reverted: ${cause:-PostgreSQL does not start with it}" | tee -a "$volume/settings.error" >&2
    fi
  done <<LINES
$wanted
LINES
  wanted=$accepted
}

# check_settings DIRECTORY [REQUEST]: reverts the settings with which PostgreSQL would not start. The first line of the file REQUEST
# matches the names to remove, and the others are assignments.
check_settings() (
  file=$1/postgresql.auto.conf
  [ -e "$file" ] || : >"$file"
  found=$(last_assignments <"$file")
  wanted=$found
  if [ -e "${2-}" ]; then
    wanted=$({ grep -viE "^($(head -n 1 "$2")) *=" "$file" || true; sed 1d "$2"; } | last_assignments)
  fi
  : >>"$volume/settings.accepted"
  previous=$(cat "$volume/settings.accepted")
  [ "$wanted" = "$previous" ] || rm -f "$volume/settings.error"
  if [ -n "$wanted" ]; then
    trial=$(mktemp -d "$PGHOST/trial.XXXXXX") || exit
    trap 'rm -rf "$trial"' EXIT
    mkdir "$trial/global" "$trial/pg_notify" "$trial/pg_dynshmem"
    cp "$1/global/pg_control" "$trial/global"
    for each in "$1/PG_VERSION" "$1"/*.crt "$1"/*.crl "$1"/*.key "$1"/*.pem; do [ ! -e "$each" ] || ln -s "$each" "$trial"; done
    if ! starts_with "$wanted"; then
      starts_with '' || { echo "cannot test the settings: $(head -n 1 "$trial/output")" >&2 && exit 1; }
      revert_rejected
    fi
  fi
  if [ "$wanted" != "$found" ]; then
    [ "$found" = "$(last_assignments <"$file")" ] || { echo 'ALTER SYSTEM ran during the test of the settings' >&2 && exit 1; }
    replace_file "$file" "$wanted" || exit
  fi
  [ "$wanted" = "$previous" ] || replace_file "$volume/settings.accepted" "$wanted"
)
