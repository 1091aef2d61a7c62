# Reads the SQL of pg_dump, and decides about each statement. It is embedded in a shell script, so it contains no single quote.
#   mode=schemas  prints the schemas that it creates
#   mode=scan     prints facts, with tabs between the fields: extension NAME SCHEMA, role NAME, skip TOC_ID, omit KIND NAME
#   mode=filter   prints the statements to run, as one transaction
# The variables EXCLUDED and EXISTING of the environment name schemas, one per line.
BEGIN { OFS = "\t"; NAME = "(\"[^\"]*\")+|[^ \",;.()]+"; if (mode == "filter") print "BEGIN;" }

function fail(message) { print message > "/dev/stderr"; stopped = 1; exit 1 }
function listed(list, name) { return name != "" && index("\n" ENVIRON[list] "\n", "\n" name "\n") }
function fact(text) { if (mode == "scan") print text }

# Returns the identifier after a pattern, and leaves the remaining text in rest.
function after(text, pattern,    name) {
  if (!match(text, pattern)) return ""
  text = substr(text, RSTART + RLENGTH)
  match(text, NAME)
  name = substr(text, RSTART, RLENGTH)
  rest = substr(text, RSTART + RLENGTH)
  if (name ~ /^"/) { name = substr(name, 2, length(name) - 2); gsub(/""/, "\"", name) }
  return name
}

function omit(kind, name) { fact("omit" OFS kind OFS name); return 0 }

# Decides by the first line of a statement.
function wanted(line,    name) {
  if (line ~ /^(BEGIN|COMMIT);|^(CREATE|ALTER|COMMENT ON) DATABASE /) return 0
  if (line ~ /^(SET|RESET) /) return line !~ /SET (SESSION AUTHORIZATION|default_tablespace|default_with_oids|transaction_timeout)/
  # The start of a dump with --clean.
  if (!created && line ~ /^(DROP|ALTER) |^SELECT pg_catalog.lo_unlink/) return 0
  if (line ~ /^CREATE /) created = 1
  if (line ~ /^(GRANT|REVOKE|ALTER DEFAULT PRIVILEGES|SECURITY LABEL) |^ALTER .* OWNER TO .*; *$/) return 0
  if (line ~ /^CREATE EXTENSION /) {
    name = after(line, " SCHEMA ")
    fact("extension" OFS after(line, "EXTENSION (IF NOT EXISTS )?") OFS (name == "" ? "public" : name))
    return 0
  }
  if (line ~ /^CREATE SCHEMA /) {
    name = after(line, "SCHEMA (IF NOT EXISTS )?")
    if (mode == "schemas") print name
    return !listed("EXCLUDED", name) && !listed("EXISTING", name)
  }
  if (line ~ /^COMMENT ON SCHEMA /) return !listed("EXCLUDED", name = after(line, "SCHEMA ")) && !listed("EXISTING", name)
  if (schema == "" && line ~ /^CREATE TABLE / && (ENVIRON["ONLY_SCHEMAS"] ENVIRON["EXCLUDE_SCHEMAS"]) != "")
    fail("schemas can be selected only in a dump that has the comments of pg_dump")
  if (listed("EXCLUDED", schema)) return 0
  if (line ~ /^CREATE EVENT TRIGGER /) return omit("event triggers", after(line, "TRIGGER "))
  if (line ~ /^CREATE PUBLICATION /) return omit("publications", after(line, "PUBLICATION "))
  if (line ~ /^CREATE SUBSCRIPTION /) return omit("subscriptions", after(line, "SUBSCRIPTION "))
  if (line ~ /^(ALTER|COMMENT ON) (EVENT TRIGGER|PUBLICATION|SUBSCRIPTION|EXTENSION) /) return 0
  if (line ~ /^CREATE (OR REPLACE )?TRIGGER / && listed("EXCLUDED", after(line, " EXECUTE FUNCTION "))) return omit("triggers", after(line, "TRIGGER "))
  if (line ~ /^CREATE POLICY /) {
    after(line, "POLICY ")
    sub(/ (USING|WITH CHECK) \(.*/, "", rest)
    for (name = after(rest, " TO "); name != ""; name = after(rest, "^, ")) if (tolower(name) != "public") fact("role" OFS name)
  }
  return 1
}

# Follows quotes and comments, and returns whether the line ends a statement.
function ends(line,    at, token) {
  for (;;) {
    if (closer == "escaped") {
      if (!match(line, /^([^\\\047]|\\.|\047\047)*\047/)) return 0
      line = substr(line, RLENGTH + 1)
    } else if (closer != "") {
      if (!(at = index(line, closer))) return 0
      line = substr(line, at + length(closer))
    }
    closer = ""
    at = match(line, /[ (,=]E\047|["\047]|--|\/\*|\$([A-Za-z_][A-Za-z_0-9]*)?\$/)
    if (!keep && (at ? substr(line, 1, at - 1) : line) ~ /;[ \t]*[^ \t]/) fail("line " NR " of the dump has text after the end of a statement")
    if (!at) return line ~ /;[ \t]*$/
    token = substr(line, RSTART, RLENGTH)
    if (token == "--") return substr(line, 1, RSTART - 1) ~ /;[ \t]*$/
    closer = token == "/*" ? "*/" : token ~ /E\047/ ? "escaped" : token
    line = substr(line, RSTART + RLENGTH)
  }
}

NR == 1 { sub(/^\357\273\277/, ""); windows = /\r$/ }
# Outside a literal, a carriage return is never data.
windows || closer == "" { sub(/\r$/, "") }

copying { if (keep && mode == "filter") print; copying = $0 != "\\."; next }

!inside {
  if (/^-- PostgreSQL database cluster dump/) fail("the file is from pg_dumpall; dump one database with pg_dump")
  if (/^-- PostgreSQL database dump/) unfinished = !/complete/
  if (/^-- TOC entry /) entry = $4
  if (/^-- (Data for )?Name: .*; Schema: /) { schema = $0; sub(/.*; Schema: /, "", schema); sub(/; Owner:.*/, "", schema) }
  if (/^[ \t]*(--|$)|^\\(restrict|unrestrict|encoding) / || (/^\\connect / && !created)) next
  if (/^\\/) fail("line " NR " of the dump is a psql command, which cannot be imported")
  keep = wanted($0)
  if (!keep && entry != "") fact("skip" OFS entry)
  entry = ""
  statements++
  if (/^COPY .* FROM stdin; *$/) copying = 1
  if (copying && mode == "schemas") { stopped = 1; exit }
}

{ if (keep && mode == "filter") print; inside = !ends($0) }

END {
  if (stopped) exit
  if (!statements) fail("the file contains no SQL statement")
  if (unfinished || inside || copying) fail("the file is incomplete, or is not a dump of pg_dump")
  if (mode == "filter") print "COMMIT;\n\\echo committed"
}
