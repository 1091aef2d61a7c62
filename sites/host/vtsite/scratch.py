"""A scratch database: loads a dump beside the live database, and exchanges the two.

A second table prefix in the live database would not work, because the names of foreign keys are unique per database. The exchange is one
RENAME TABLE, which MariaDB applies completely or not at all, even in a crash.
"""

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pymysql

from vtsite import database, disk_space, sqldump
from vtsite.compression import decompressed
from vtsite.database import execute, quote
from vtsite.errors import StepError, disk_full, mentions_full_disk
from vtsite.layout import Layout
from vtsite.model import Env

# This table moves with the others, so its place shows whether the exchange has happened.
_MARKER = "_vt_exchanged"
_COMMIT_BYTES = 1 << 19
_READ_AHEAD_BYTES = 1 << 16
_PROGRESS_BYTES = 100 << 20
_LOCK_WAIT_SECONDS = 60
_TABLE_FULL = 1114
_INCORRECT_VALUE = 1366


@dataclass(frozen=True)
class Definition:
    """A view, trigger or routine. RENAME TABLE cannot move these between databases."""

    kind: str
    name: str
    sql_mode: str
    sql: str


def _incoming(env: Env) -> str:
    return database.scratch_name(env, "incoming")


def _outgoing(env: Env) -> str:
    return database.scratch_name(env, "outgoing")


@contextmanager
def connect(env: Env, name: str | None = None) -> Iterator["pymysql.Connection[Any]"]:
    """Connects to the scratch database by default, and reports MariaDB's errors as failures of the step."""
    try:
        with database.as_env(env, name or _incoming(env)) as connection:
            execute(connection, f"SET SESSION lock_wait_timeout = {_LOCK_WAIT_SECONDS}, foreign_key_checks = 0")
            yield connection
    except pymysql.MySQLError as error:
        raise disk_full() if _is_disk_full(error) else StepError("database_error", f"MariaDB reported: {error.args[-1]}") from error


def load(env: Env, dump: Path, name: str, log: Callable[[str], None], warn: Callable[[str], None]) -> tuple[Definition, ...]:
    """Loads a dump into an empty scratch database as the environment's user. Returns the definitions for `exchange` to create."""
    discard(env)
    database.create(_incoming(env))
    with connect(env) as connection, decompressed(dump, name) as source, _read_ahead(sqldump.read(source, name)) as statements:
        execute(connection, "SET SESSION sql_mode = 'NO_AUTO_VALUE_ON_ZERO', autocommit = 0")
        loaded = committed = 0
        garbled = False
        for statement in statements:
            try:
                connection.query(statement.sql)
            except pymysql.MySQLError as error:
                if _is_disk_full(error):
                    raise
                raise sqldump.invalid(name, f"does not load: line {statement.line}: {sqldump.without_data(str(error.args[-1]))}") from error
            if not garbled and not statement.sql.isascii() and (garbled := _replaced_characters(connection)):
                problem = f"line {statement.line} of the SQL dump {name} is the first with characters that were stored as question marks"
                warn(f"{problem}; the dump may lack a first line that names its character set, such as SET NAMES latin1;")
            loaded += len(statement.sql)
            if loaded - committed > _COMMIT_BYTES:
                connection.commit()
                disk_space.require(disk_space.DATABASES, 0, "load the database")
                if loaded // _PROGRESS_BYTES > committed // _PROGRESS_BYTES:
                    log(f"loaded {loaded >> 20} MiB of SQL")
                committed = loaded
        connection.commit()
    # A new session, because the dump may have changed the character set or left tables locked.
    with connect(env) as connection:
        definitions = _definitions(connection)
        _set_definitions(connection, ())
        if events := execute(connection, "SHOW EVENTS"):
            warn(f"left out the scheduled events {', '.join(event[1] for event in events)}, because MariaDB's event scheduler is off")
        return definitions


def tables(connection: "pymysql.Connection[Any]", name: str | None = None) -> list[str]:
    source = f" FROM {quote(name)}" if name else ""
    return [table for table, kind in execute(connection, f"SHOW FULL TABLES{source}") if kind != "VIEW" and table != _MARKER]


def live_definitions(env: Env) -> tuple[Definition, ...]:
    with connect(env, Layout(env).database) as connection:
        return _definitions(connection)


def exchange(env: Env, definitions: Sequence[Definition]) -> None:
    """Makes the scratch database the live one. Call it under the write pause."""
    database.create(_outgoing(env))
    with connect(env, Layout(env).database) as connection:
        execute(connection, f"CREATE TABLE IF NOT EXISTS {quote(_incoming(env))}.{_MARKER} (id INT)")
        _rotate(connection, _incoming(env), Layout(env).database, _outgoing(env))
        if errors := _set_definitions(connection, definitions):
            raise errors[0]


def exchange_back(env: Env, definitions: Sequence[Definition]) -> None:
    """Undoes `exchange`, however far it got. `definitions` are those that the live database had before."""
    with connect(env, Layout(env).database) as connection:
        if execute(connection, "SELECT 1 FROM information_schema.tables WHERE table_schema = %s AND table_name = %s", (_outgoing(env), _MARKER)):
            _rotate(connection, _outgoing(env), Layout(env).database, _incoming(env))
        # A view of a table that no longer exists cannot be created again. That must not keep the site paused.
        _set_definitions(connection, definitions)


def discard(env: Env) -> None:
    database.drop(_incoming(env))
    database.drop(_outgoing(env))


@contextmanager
def _read_ahead(statements: Iterator[sqldump.Statement]) -> Iterator[Iterator[sqldump.Statement]]:
    """A second thread decompresses and parses the next statement while MariaDB executes the current one."""

    def read() -> sqldump.Statement | None:
        return next(statements, None)

    def ahead() -> Iterator[sqldump.Statement]:
        statement = read()
        while statement:
            # For a short statement, the handover to the thread takes longer than parsing.
            following = reader.submit(read) if len(statement.sql) > _READ_AHEAD_BYTES else None
            yield statement
            statement = following.result() if following else read()

    with ThreadPoolExecutor(1) as reader:
        yield ahead()


def _replaced_characters(connection: "pymysql.Connection[Any]") -> bool:
    # The dump may have selected a character set in which the messages cannot be decoded.
    execute(connection, "SET character_set_results = utf8mb4")
    warnings = execute(connection, "SHOW WARNINGS")
    return any(code == _INCORRECT_VALUE and "string value" in str(message) for _, code, message in warnings)


def _is_disk_full(error: pymysql.MySQLError) -> bool:
    return error.args[0] == _TABLE_FULL or mentions_full_disk(str(error))


def _rotate(connection: "pymysql.Connection[Any]", source: str, live: str, target: str) -> None:
    _set_definitions(connection, ())
    moves = [(live, target, table) for table in tables(connection, live)] + [(source, live, table) for table in tables(connection, source)]
    moves.append((source, target, _MARKER))
    execute(connection, "RENAME TABLE " + ", ".join(f"{quote(old)}.{quote(table)} TO {quote(new)}.{quote(table)}" for old, new, table in moves))


def _names(connection: "pymysql.Connection[Any]") -> list[tuple[Any, ...]]:
    routines = "SELECT routine_type, routine_name FROM information_schema.routines WHERE routine_schema = DATABASE()"
    views = "SELECT 'VIEW', table_name FROM information_schema.views WHERE table_schema = DATABASE()"
    triggers = "SELECT 'TRIGGER', trigger_name FROM information_schema.triggers WHERE trigger_schema = DATABASE() ORDER BY action_order"
    return [row for query in (routines, views, triggers) for row in execute(connection, query)]


def _definitions(connection: "pymysql.Connection[Any]") -> tuple[Definition, ...]:
    definitions = []
    for kind, name in _names(connection):
        row = execute(connection, f"SHOW CREATE {kind} {quote(name)}")[0]
        definitions.append(Definition(kind, name, "", row[1]) if kind == "VIEW" else Definition(kind, name, row[1], row[2]))
    return tuple(definitions)


def _set_definitions(connection: "pymysql.Connection[Any]", definitions: Sequence[Definition]) -> list[pymysql.MySQLError]:
    """Replaces all views, triggers and routines. Returns the errors of those that cannot be created."""
    for kind, name in _names(connection):
        execute(connection, f"DROP {kind} {quote(name)}")
    pending = list(definitions)
    # A view can select from another view, so those that fail are tried again while any succeeds.
    while pending:
        failures = []
        for definition in pending:
            try:
                execute(connection, "SET SESSION sql_mode = %s", (definition.sql_mode,))
                execute(connection, definition.sql)
            except pymysql.MySQLError as error:
                failures.append((definition, error))
        if len(failures) == len(pending):
            return [error for _, error in failures]
        pending = [definition for definition, _ in failures]
    return []
