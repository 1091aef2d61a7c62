#!/bin/sh
# The task that imports a database. It precedes tasks.sh, and $import_awk holds import.awk.
# The source is the file of UPLOAD, or else the server that the SOURCE_* variables name. ONLY_SCHEMAS and EXCLUDE_SCHEMAS have one name
# per line. The superuser runs nothing from the dump, and extensions are created with the permissions of the owner.
# shellcheck disable=SC2154 # tasks.sh sets the variables

read_dump() { LC_ALL=C awk -v mode="$1" "$import_awk"; }
is_listed() { printf '%s\n' "$1" | grep -qxF -- "$2"; }
note() { printf '%s\t%s\t%s\n' "$@" >>"$work/notes"; }
at_source() {
  PGHOST=$SOURCE_HOST PGPORT=$SOURCE_PORT PGUSER=$SOURCE_USER PGPASSWORD=$SOURCE_PASSWORD PGDATABASE=$SOURCE_DATABASE \
    PGSSLMODE=$SOURCE_SSLMODE PGCHANNELBINDING=${SOURCE_CHANNEL_BINDING:-prefer} PGOPTIONS=$SOURCE_OPTIONS PGCONNECT_TIMEOUT=20 "$@"
}

# exclude_schemas SCHEMAS: sets EXCLUDED to those that the user does not want, or that only serve a provider.
exclude_schemas() {
  internal=_heroku
  if is_listed "$1" graphql_public || is_listed "$1" supabase_functions; then
    internal=$(printf '%s\n' _analytics _realtime graphql graphql_public net pgbouncer pgsodium pgsodium_masks realtime supabase_functions vault)
  fi
  printf '%s\n' "$ONLY_SCHEMAS" "$EXCLUDE_SCHEMAS" | while IFS= read -r name; do
    [ "${name:-public}" = public ] || is_listed "$1" "$name" || fail "the source has no schema $name"
  done
  EXCLUDED=$(printf '%s\n' "$1" public | sort -u | grep . | while IFS= read -r name; do
    if is_listed "$ONLY_SCHEMAS" "$name" && ! is_listed "$EXCLUDE_SCHEMAS" "$name"; then continue; fi
    if [ -n "$ONLY_SCHEMAS" ] || is_listed "$EXCLUDE_SCHEMAS" "$name" || is_listed "$internal" "$name"; then
      note omit schemas "$name"
      printf '%s\n' "$name"
    fi
  done
  # The jobs of pg_cron are in a schema that only the extension creates.
  is_listed "$1" cron || as_owner -c "SELECT 'cron' WHERE to_regnamespace('cron') IS NULL")
  export EXCLUDED
}

# without_excluded QUOTE COMMAND...: adds an option for each excluded schema.
without_excluded() {
  quote=$1
  shift
  while IFS= read -r name; do [ -z "$name" ] || set -- "$@" "--exclude-schema=$quote$name$quote"; done <<NAMES
$EXCLUDED
NAMES
  "$@"
}

# import_extension NAME SCHEMA. The file undo receives the statements that revert it.
import_extension() {
  set -- -v name="$1" -v schema="$2"
  state=$(sql -d app "$@" <<'SQL'
SELECT CASE WHEN installed_version IS NULL THEN 'available' ELSE 'installed' END FROM pg_available_extensions WHERE name = :'name';
SQL
  )
  if [ -z "$state" ]; then
    note omit 'extensions that the image lacks' "${2#name=}"
    return
  fi
  sql -d app -1 -f - "$@" -v state="$state" -v VERBOSITY=terse >"$work/undo.new" 2>"$work/extension" <<'SQL' ||
SELECT format('DROP SCHEMA %I;', :'schema') WHERE to_regnamespace(quote_ident(:'schema')) IS NULL;
SELECT format('CREATE SCHEMA %I AUTHORIZATION app', :'schema') WHERE to_regnamespace(quote_ident(:'schema')) IS NULL \gexec
SELECT format('ALTER EXTENSION %I SET SCHEMA %s;', extname, extnamespace::regnamespace) FROM pg_extension
  WHERE extname = :'name' AND extnamespace <> quote_ident(:'schema')::regnamespace;
SELECT format('ALTER EXTENSION %I SET SCHEMA %I', extname, :'schema') FROM pg_extension
  WHERE extname = :'name' AND extnamespace <> quote_ident(:'schema')::regnamespace \gexec
SELECT format('DROP EXTENSION %I;', :'name') WHERE :'state' <> 'installed';
SET ROLE app;
CREATE EXTENSION IF NOT EXISTS :"name" SCHEMA :"schema";
RESET ROLE;
-- A dump has rows for tables such as spatial_ref_sys.
SELECT format('GRANT %s ON %s TO app', CASE relkind WHEN 'S' THEN 'ALL' ELSE 'SELECT, INSERT, UPDATE, DELETE' END, c.oid::regclass)
  FROM pg_extension JOIN pg_class c ON c.oid = ANY (extconfig) WHERE extname = :'name' \gexec
SQL
    fail "$(sed 's/.*ERROR: *//' "$work/extension"); as the superuser, create it first in the schema ${4#schema=}"
  cat "$work/undo.new" >>"$work/undo"
}

# A policy cannot name a missing role.
import_role() {
  created=$(sql -v name="$1" <<'SQL'
SELECT format('DROP ROLE %I;', :'name') WHERE to_regrole(quote_ident(:'name')) IS NULL;
SELECT format('CREATE ROLE %I', :'name') WHERE to_regrole(quote_ident(:'name')) IS NULL \gexec
SQL
  )
  printf '%s\n' "$created" >>"$work/undo"
  [ -z "$created" ] || note add 'created roles without login, for policies' "$1"
}

# prepare_import COMMAND: creates what the SQL that the command prints needs first.
prepare_import() {
  if [ -n "$UPLOAD" ]; then
    schemas=$("$1" | read_dump schemas)
    exclude_schemas "$schemas"
  fi
  "$1" | read_dump scan >"$work/facts"
  awk '!seen[$0]++' "$work/facts" | while IFS='	' read -r kind first second; do
    case $kind in
      extension) import_extension "$first" "$second" ;;
      role) import_role "$first" ;;
      omit) note omit "$first" "$second" ;;
    esac
  done
  EXISTING=$(as_owner -c 'SELECT nspname FROM pg_catalog.pg_namespace')
  export EXISTING
}

# import_archive FORMAT: stores only the start of its input, which has the table of contents.
import_archive() {
  for _ in $(seq 64); do
    dd of="$work/part" bs=1048576 count=8 iflag=fullblock 2>/dev/null
    cat "$work/part" >>"$work/start"
    [ -s "$work/start" ] || exit 1
    if pg_restore -F "$1" -l "$work/start" >/dev/null 2>&1 || [ ! -s "$work/part" ]; then break; fi
  done
  pg_restore -F "$1" -l "$work/start" >"$work/contents"
  pg_restore -F "$1" -v --schema-only --no-owner --no-acl -f "$work/outline" "$work/start" 2>"$work/log" || fail "$(tail -n 1 "$work/log")"
  prepare_import outline
  outline | read_dump scan >"$work/facts"
  awk '$1 == "skip" { skipped[$2 ";"] } /^[0-9]/ && !($1 in skipped)' "$work/facts" "$work/contents" >"$work/list"
  # If the input is incomplete, pg_restore rolls back.
  cat "$work/start" - 2>/dev/null | without_excluded '' pg_restore -F "$1" -L "$work/list" -U admin -d app --single-transaction \
    --no-owner --no-acl --no-tablespaces --no-publications --no-subscriptions --no-security-labels
}
outline() { cat "$work/outline"; }

first_bytes() { head -c "$1" | od -An -tx1 | tr -d ' \n'; }
uploaded() { if [ "$(first_bytes 2 <"$upload")" = 1f8b ]; then gzip -dc; else cat; fi <"$upload" 2>/dev/null; }

import_upload() {
  [ -e "$upload" ] || fail "the primary does not have the uploaded file; repeat the import"
  [ "$(first_bytes 2 <"$upload")" != 1f8b ] || gzip -t <"$upload"
  case $(uploaded | first_bytes 7) in
    5047444d50*) uploaded | import_archive custom ;; # PGDMP
    746f632e646174) uploaded | import_archive tar ;; # toc.dat
    fffe* | feff* | 2d00* | 002d*) fail "the file is in UTF-16, as after > in PowerShell; write it with pg_dump --file" ;;
    504b0304* | 28b52ffd* | fd377a* | 425a68*) fail "the file is compressed, but not by gzip; unpack it first" ;;
    *)
      prepare_import uploaded
      [ "$(uploaded | read_dump filter 2>/dev/null | as_owner -v VERBOSITY=terse | tail -n 1)" = committed ]
      ;;
  esac
}

import_server() {
  schemas=$(at_source psql -XwAt -c "SELECT nspname FROM pg_catalog.pg_namespace WHERE nspname !~ '^(pg_|information_schema$)'
    AND oid NOT IN (SELECT objid FROM pg_catalog.pg_depend WHERE deptype = 'e' AND classid = 'pg_namespace'::regclass)")
  exclude_schemas "$schemas"
  without_excluded '"' at_source pg_dump -w -F custom -Z 0 --no-subscriptions | import_archive custom
}

# Providers put the schemas of extensions on the search path, and apps rely on that.
set_search_path() {
  path=$(sql -d app -c "SELECT string_agg(DISTINCT extnamespace::regnamespace::text, ', ') FROM pg_extension
    WHERE extnamespace::regnamespace::text NOT IN ('public', 'pg_catalog')")
  [ -n "$path" ] || return 0
  sql -c "ALTER DATABASE app SET search_path = \"\$user\", public, $path"
  note add 'added to the search path' "$path"
}

summarize_notes() {
  awk -F '\t' '{ key = ($1 == "omit" ? "left out " : "") $2 }
    key in names { names[key] = names[key] ", " $3; next }
    { names[key] = $3; keys[++n] = key }
    END { for (i = 1; i <= n; i++) printf "%s: %s; ", keys[i], names[keys[i]] }'
}

# import ID: copies a database, completely or not at all, and prints what it left out.
task_import() {
  work=$volume/importing upload=$volume/upload-$UPLOAD
  if [ ! -e "$volume/$1" ]; then
    # The notes and the undo file of an interrupted attempt still apply.
    mkdir -p "$work"
    rm -f "$work/start"
    touch "$work/notes" "$work/undo"
    set +e
    (
      set -e
      tables=$(as_owner -c "SELECT count(*) FROM pg_stat_user_tables WHERE relid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')")
      if [ "$tables" != 0 ]; then
        : >"$work/undo"
        fail "the database is not empty; import into a new one"
      fi
      if [ -n "$UPLOAD" ]; then import_upload; else import_server; fi
    ) 2>"$work/errors"
    status=$?
    set -e
    if [ $status != 0 ]; then
      grep 'image lacks' "$work/notes" | summarize_notes >&2
      cat "$work/errors" >&2
      tac "$work/undo" | sql -d app -v ON_ERROR_STOP=0 || true
      rm -rf "$work" "$upload"
      exit 1
    fi
    set_search_path
    awk '!seen[$0]++' "$work/notes" | summarize_notes >"$volume/$1"
  fi
  rm -rf "$work" "$upload"
  as_owner -c ANALYZE
  echo "$(head -c 3000 "$volume/$1")owners and grants are not copied"
}
