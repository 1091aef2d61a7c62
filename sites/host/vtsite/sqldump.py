"""Splits an SQL dump into statements and adapts them to an unprivileged MariaDB user.

Only keywords and identifiers are changed. String literals, and all statements that carry rows, pass through byte for byte.
Memory use is bounded by the longest statement.
"""

import codecs
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, partial
from typing import IO

from vtsite.errors import StepError

MAX_STATEMENT_BYTES = 256 << 20
_CHUNK = 1 << 20

_STRING = rb"'[^'\\]*(?:\\.[^'\\]*)*'" + rb'|"[^"\\]*(?:\\.[^"\\]*)*"'
_QUOTED = _STRING + rb"|`[^`]*`"
_REST_OF_LINE = rb"[^\r\n]*[\r\n]"
_LINE_COMMENT = rb"(?:--(?=\s)|\#)" + _REST_OF_LINE
# /*!...*/ and /*M!...*/ hold SQL. Version 999999 marks MariaDB's sandbox line, which is a command for its client.
_BLOCK_COMMENT = rb"/\*(?:(?!M?!)|M?!999999).*?\*/"
_BETWEEN_STATEMENTS = re.compile(rb"(?:\s+|\xef\xbb\xbf|(?:--|\#)" + _REST_OF_LINE + rb"|" + _BLOCK_COMMENT + rb"){0,1000}", re.S)
_DELIMITER = re.compile(rb"delimiter[ \t]+(\S{1,16})" + _REST_OF_LINE, re.I)
_COMMENT_START = re.compile(rb"--|\#|/\*(?:(?!M?!)|M?!999999)")

_VERSION_COMMENT = re.compile(rb"/\*M?!\d*|\*/")
_ROWS = re.compile(rb"(?:INSERT|REPLACE)\b", re.I)
_SERVER_STATEMENT = re.compile(
    rb"(?:CREATE(?: OR REPLACE)?|DROP|ALTER) (?:DATABASE|SCHEMA)\b|CHANGE (?:MASTER|REPLICATION)\b|(?:START|STOP) (?:SLAVE|REPLICA)\b"
    rb"|SET (?:GLOBAL |@@GLOBAL\.)|SET (?:@\w+ ?= ?)?(?:@@)?(?:SESSION[. ])?(?:SQL_LOG_BIN|GTID_\w+)\b|GRANT |FLUSH |(?:CREATE|ALTER|DROP) USER\b",
    re.I,
)
_USE = re.compile(rb"USE\b ?`?([^`]*)", re.I)
_CREATE_TABLE = re.compile(rb"CREATE (?:OR REPLACE )?TABLE\b", re.I)
_ACCOUNT_PART = rb"(?:" + _QUOTED + rb"|[\w.%$-]+)"
_DEFINITION_TOKEN = re.compile(
    rb"(?P<definer>\bDEFINER\s*=\s*" + _ACCOUNT_PART + rb"(?:\(\))?(?:\s*@\s*" + _ACCOUNT_PART + rb")?)"
    rb"|(?P<before>\b(?:COLLATE|collation_\w+)\s*=?\s*['\"`]?)(?P<collation>utf8mb4_(?:[a-z]+_){0,2}0900_\w+)(?P<after>['\"`]?)"
    rb"|" + _QUOTED + rb"|" + _LINE_COMMENT + rb"|" + _BLOCK_COMMENT,
    re.I | re.S,
)
_HAS_DEFINER = re.compile(rb"(?:CREATE|ALTER) (?:OR REPLACE )?(?:ALGORITHM ?= ?\w+ )?DEFINER\b", re.I)
# mysqldump, mariadb-dump, phpMyAdmin and UpdraftPlus save some of these settings first and restore them last.
_SAVED_SETTING = rb"(SQL_NOTES|NOTE_VERBOSITY|CHARACTER_SET_CLIENT)"
_OPENING = re.compile(rb"SET @OLD_" + _SAVED_SETTING + rb" ?=", re.I)
_CLOSING = re.compile(rb"SET " + _SAVED_SETTING + rb" ?= ?(?:IFNULL ?\( ?)?@OLD_\1", re.I)
_DUPLICATOR_START, _DUPLICATOR_END = re.compile(rb"/\* DUPLICATOR.{0,40} MYSQL SCRIPT"), b"DUPLICATOR_MYSQLDUMP_EOF"


@dataclass(frozen=True)
class Statement:
    line: int
    sql: bytes


def invalid(name: str, problem: str, fix: str = "export the database again: mysqldump --single-transaction DATABASE > site.sql") -> StepError:
    return StepError("dump_invalid", f"the SQL dump {name} {problem}", fix=fix)


def without_data(message: str) -> str:
    """Removes the values that an error of MariaDB quotes. They may be password hashes, and the error is stored in the job."""
    if syntax := re.search(r"SQL syntax;.*? near '([A-Z]+ )?", message, re.S):
        return f"syntax error near {syntax[1].strip()}" if syntax[1] else "syntax error"
    return re.sub(r"(entry|value:?) '.*'(?= for (?:key|column) )", r"\1 '...'", message, flags=re.S)


def read(source: IO[bytes], name: str) -> Iterator[Statement]:
    """Returns the statements to execute, in order. `name` is used in errors."""
    return normalize(split(_require_end_comment(_chunks(source, name), name), name), name)


def looks_like_dump(head: bytes) -> bool:
    text = head.replace(b"\0", b"") if head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else head
    return re.search(rb"(?i)\b(?:CREATE\s+TABLE|DROP\s+TABLE|INSERT\s+INTO|(?:MySQL|MariaDB) dump)\b", text) is not None


def split(chunks: Iterable[bytes], name: str) -> Iterator[Statement]:
    """Splits at delimiters outside quotes and comments, and follows DELIMITER lines."""
    source = iter(chunks)
    buffer, start, line, delimiter, exhausted = b"", 0, 1, b";", False
    while True:
        first = _skip(_BETWEEN_STATEMENTS, buffer, start)
        line += buffer.count(b"\n", start, first)
        start = first
        if command := _DELIMITER.match(buffer, start):
            delimiter, start, line = command[1], command.end(), line + 1
            continue
        incomplete = _COMMENT_START.match(buffer, start) or buffer[start : start + 10].lower() in (b"delimiter ", b"delimiter\t")
        end = start if incomplete else _skip(_statement_body(delimiter), buffer, start)
        if buffer.startswith(delimiter, end):
            if end > start:
                yield Statement(line, buffer[start:end])
            line += buffer.count(b"\n", start, end)
            start = end + len(delimiter)
        elif exhausted:
            if start == len(buffer):
                return
            # A dump that was cut after a row would look complete without this rule.
            if end < len(buffer) or _ROWS.match(buffer, start):
                raise invalid(name, f"is incomplete: it ends inside the statement that starts at line {line}")
            yield Statement(line, buffer[start:].rstrip())
            return
        else:
            buffer, exhausted = _extend(buffer[start:], source)
            start = 0
            if len(buffer) > 2 * MAX_STATEMENT_BYTES:
                raise invalid(name, f"has a statement of more than {MAX_STATEMENT_BYTES >> 20} MiB at line {line}")


def normalize(statements: Iterable[Statement], name: str) -> Iterator[Statement]:
    """Drops statements about the old server, removes DEFINER clauses, and replaces the collations of MySQL 8."""
    database, database_with_tables, unclosed = b"", None, set[bytes]()
    for statement in statements:
        if _ROWS.match(statement.sql):
            yield statement
            continue
        keywords = _keywords(statement.sql)
        if use := _USE.match(keywords):
            database = use[1]
            continue
        if _CREATE_TABLE.match(keywords):
            if database_with_tables not in (None, database):
                names = b" and ".join([database_with_tables or b"", database]).decode(errors="replace")
                raise invalid(name, f"holds more than one database ({names})", "export only the site's database: mysqldump DATABASE > site.sql")
            database_with_tables = database
        if opening := _OPENING.match(keywords):
            unclosed.add(opening[1].upper())
        elif closing := _CLOSING.match(keywords):
            unclosed.discard(closing[1].upper())
        if keywords and not _SERVER_STATEMENT.match(keywords):
            adapt = partial(_adapt, bool(_HAS_DEFINER.match(keywords)))
            yield Statement(statement.line, _DEFINITION_TOKEN.sub(adapt, statement.sql))
    if unclosed:
        raise invalid(name, "is incomplete: the lines that the export writes at the end are missing")


def _adapt(has_definer: bool, token: re.Match[bytes]) -> bytes:
    if token["definer"] and has_definer:
        return b""
    if token["collation"]:
        # WordPress itself uses utf8mb4_unicode_520_ci, so tables that plugins create later can be joined with these.
        replacement = b"utf8mb4_unicode_520_ci" if token["collation"].lower().endswith(b"_ci") else b"utf8mb4_bin"
        return token["before"] + replacement + token["after"]
    return token[0]


def _keywords(sql: bytes) -> bytes:
    """Returns the start of a statement with single spaces and without the markers of version comments."""
    return b" ".join(_VERSION_COMMENT.sub(b" ", sql[:600]).split())


@cache
def _statement_body(delimiter: bytes) -> re.Pattern[bytes]:
    first, whole = re.escape(delimiter[:1]), re.escape(delimiter)
    plain = rb"[^'\"`/#\-" + first + rb"]"
    # A sign is accepted only when the bytes after it show that it does not start a comment or the delimiter.
    sign = rb"(?!" + whole + rb")(?:/(?=[^*]|\*M?!)|-(?=[^-]|-\S)|(?![/#\-'\"`])" + first + rb")"
    token = _QUOTED + rb"|(?!" + whole + rb")(?:" + _LINE_COMMENT + rb"|" + _BLOCK_COMMENT + rb")|" + sign
    # The repetition is bounded because the regular expression engine keeps a record for each round.
    return re.compile(plain + rb"*(?:(?:" + token + rb")" + plain + rb"*){0,1000}", re.S)


def _skip(pattern: re.Pattern[bytes], buffer: bytes, position: int) -> int:
    while (match := pattern.match(buffer, position)) and match.end() > position:
        position = match.end()
    return position


def _extend(pending: bytes, source: Iterator[bytes]) -> tuple[bytes, bool]:
    """At least doubles the pending bytes, so that scanning a long statement again takes linear time in total."""
    parts, added = [pending], 0
    for chunk in source:
        parts.append(chunk)
        added += len(chunk)
        if added > len(pending):
            return b"".join(parts), False
    return b"".join([*parts, b"\n"]), True


def _require_end_comment(chunks: Iterable[bytes], name: str) -> Iterator[bytes]:
    """Duplicator marks the start and the end of its dumps only with comments."""
    head, tail, ended = b"", b"", False
    for chunk in chunks:
        head += chunk[: 100 - len(head)]
        if _DUPLICATOR_START.search(head):
            tail = tail[-len(_DUPLICATOR_END) :] + chunk
            ended = ended or _DUPLICATOR_END in tail
        yield chunk
    if _DUPLICATOR_START.search(head) and not ended:
        raise invalid(name, "is incomplete: the line that Duplicator writes at the end is missing")


def _chunks(source: IO[bytes], name: str) -> Iterator[bytes]:
    head = source.read(4)
    if not head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        yield head
        yield from iter(partial(source.read, _CHUNK), b"")
        return
    # Windows PowerShell writes UTF-16 when the output of mysqldump is redirected to a file.
    decoder = codecs.getincrementaldecoder("utf-16")()
    try:
        yield decoder.decode(head).encode()
        for chunk in iter(partial(source.read, _CHUNK), b""):
            yield decoder.decode(chunk).encode()
        decoder.decode(b"", final=True)
    except UnicodeDecodeError as error:
        raise invalid(name, f"starts as UTF-16 but is not valid UTF-16: {error.reason}") from error
