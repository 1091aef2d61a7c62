"""Applies the URL rewriter to every text column of a database. Nothing else may write to the database meanwhile."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import groupby
from typing import Any

import pymysql

from vtsite.database import execute, quote
from vtsite.rewrite import UrlRewriter

_BATCH_ROWS = 500
_MAX_UPDATE_BYTES = 2 << 20
_MAX_REPORTED_COLUMNS = 50
_TEMPORARY_KEY = "_vt_row"


@dataclass(frozen=True)
class Mention:
    """Rows that still name an old host, for example in an e-mail address or a file path."""

    table: str
    column: str
    rows: int


@dataclass(frozen=True)
class Rewritten:
    values: int = 0
    remaining: tuple[Mention, ...] = ()


@dataclass(frozen=True)
class _Column:
    table: str
    name: str
    # None for binary data.
    charset: str | None
    max_characters: int
    max_bytes: int
    follows_clock: bool
    is_text: bool
    is_key: bool

    def transfer_charset(self, site_charset: str) -> str:
        """The lengths in a serialized value count the bytes that PHP sees, which MariaDB converts if the character sets differ."""
        if self.charset is None:
            return "binary"
        return "utf8mb4" if site_charset.startswith("utf8") else self.charset

    def accepts(self, value: bytes, charset: str) -> bool:
        if charset == "latin1" != self.charset:
            return self.accepts(value.decode("cp1252", "replace").encode(), "utf8mb4")
        if charset not in ("binary", "utf8mb4"):
            return len(value) <= self.max_bytes
        try:
            return len(value.decode()) <= self.max_characters and (len(value) <= self.max_bytes or self.charset == "latin1")
        except UnicodeDecodeError:
            # A file in a BLOB has offsets of its own, which a longer URL would break.
            return False


def rewrite(connection: "pymysql.Connection[Any]", rewriter: UrlRewriter, table_prefix: str, site_charset: str) -> Rewritten:
    """Leaves posts.guid unchanged, and also any value that would no longer fit its column; those are reported."""
    execute(connection, "SET SESSION sql_mode = '', foreign_key_checks = 0")
    values, remaining = 0, Counter[tuple[str, str]]()
    posts = re.compile(re.escape(table_prefix) + r"(\d+_)?posts")
    # A search for example.com also finds its subdomains, of which a network may have hundreds.
    hosts = [host for host in rewriter.old_hosts if not any(other in host for other in rewriter.old_hosts if other != host)]
    for name, group in groupby(_columns(connection), lambda column: column.table):
        columns = list(group)
        texts = [column for column in columns if column.is_text and not (column.name == "guid" and posts.fullmatch(name))]
        if texts and hosts:
            values += _Table(connection, rewriter, hosts, site_charset, columns, texts).rewrite(remaining)
    return Rewritten(values, tuple(Mention(table, column, rows) for (table, column), rows in remaining.most_common(_MAX_REPORTED_COLUMNS)))


class _Table:
    def __init__(
        self,
        connection: "pymysql.Connection[Any]",
        rewriter: UrlRewriter,
        hosts: Sequence[bytes],
        site_charset: str,
        columns: Sequence[_Column],
        texts: Sequence[_Column],
    ) -> None:
        self._connection, self._rewriter, self._hosts, self._site_charset = connection, rewriter, hosts, site_charset
        self._columns, self._texts = columns, texts
        self._name = quote(columns[0].table)
        self._any_mention = " OR ".join(map(self._mentions, texts))
        self._charsets = {column: self._transfer_charset(column) for column in texts}

    def rewrite(self, remaining: Counter[tuple[str, str]]) -> int:
        if not execute(self._connection, f"SELECT 1 FROM {self._name} WHERE {self._any_mention} LIMIT 1"):
            return 0
        changed = 0
        with self._key() as key:
            for rows in self._batches(key):
                for index, column in enumerate(self._texts, 1):
                    values = {row[0]: row[index] for row in rows if row[index] is not None}
                    updated, left = self._rewrite_column(key, column, values)
                    changed += updated
                    remaining += Counter({(column.table, column.name): left})
        return changed

    def _transfer_charset(self, column: _Column) -> str:
        """A latin1 site also reads its Unicode columns as latin1. They are rewritten that way unless it would lose a character."""
        if self._site_charset == "latin1" and (column.charset or "").startswith("utf8"):
            name = quote(column.name)
            lossy = f"CAST(CONVERT(CONVERT({name} USING latin1) USING utf8mb4) AS BINARY) <> CAST({name} AS BINARY)"
            if not execute(self._connection, f"SELECT 1 FROM {self._name} WHERE {self._mentions(column)} AND {lossy} LIMIT 1"):
                return "latin1"
        return column.transfer_charset(self._site_charset)

    def _mentions(self, column: _Column) -> str:
        # latin1 ignores case as well, and is compared several times faster than Unicode.
        text = f"CONVERT(CAST({quote(column.name)} AS BINARY) USING latin1)"
        return "(" + " OR ".join(f"{text} LIKE _latin1 x'25{host.hex()}25'" for host in self._hosts) + ")"

    @contextmanager
    def _key(self) -> Iterator[str]:
        """An indexed integer column that identifies a row. A table without one gets one for the duration."""
        if key := next((column for column in self._columns if column.is_key), None):
            yield quote(key.name)
            return
        execute(self._connection, f"ALTER TABLE {self._name} ADD COLUMN {_TEMPORARY_KEY} BIGINT NOT NULL AUTO_INCREMENT UNIQUE INVISIBLE")
        yield _TEMPORARY_KEY
        execute(self._connection, f"ALTER TABLE {self._name} DROP COLUMN {_TEMPORARY_KEY}")

    def _batches(self, key: str) -> Iterator[list[tuple[Any, ...]]]:
        selected = ", ".join(
            f"IF({self._mentions(column)}, CAST(CONVERT({quote(column.name)} USING {self._charsets[column]}) AS BINARY), NULL)"
            for column in self._texts
        )
        after = "TRUE"
        while rows := execute(
            self._connection, f"SELECT {key}, {selected} FROM {self._name} WHERE {after} AND ({self._any_mention}) ORDER BY {key} LIMIT {_BATCH_ROWS}"
        ):
            yield rows
            after = f"{key} > {int(rows[-1][0])}"

    def _rewrite_column(self, key: str, column: _Column, values: dict[int, bytes]) -> tuple[int, int]:
        """Returns how many values changed, and how many still name an old host."""
        charset = self._charsets[column]
        batches: list[dict[int, bytes]] = []
        size = left = 0
        for row, old in values.items():
            new = self._rewriter.rewrite(old)
            if new == old or not column.accepts(new, charset):
                left += self._rewriter.mentions_old_host(old)
                continue
            left += self._rewriter.mentions_old_host(new)
            if not batches or size + len(new) > _MAX_UPDATE_BYTES:
                batches.append({})
                size = 0
            batches[-1][row] = new
            size += len(new)
        updated = sum(self._update(key, column, charset, batch) for batch in batches)
        return updated, left + sum(map(len, batches)) - updated

    def _update(self, key: str, column: _Column, charset: str, values: dict[int, bytes]) -> int:
        cases = " ".join(f"WHEN {int(row)} THEN _{charset} x'{value.hex()}'" for row, value in values.items())
        unchanged = "".join(f", {quote(other.name)} = {quote(other.name)}" for other in self._columns if other.follows_clock)
        rows = ",".join(str(int(row)) for row in values)
        # IGNORE skips a row whose new value collides in a unique index, as the http and https forms of one URL do.
        statement = f"UPDATE IGNORE {self._name} SET {quote(column.name)} = CASE {key} {cases} END{unchanged} WHERE {key} IN ({rows})"
        with self._connection.cursor() as cursor:
            return int(cursor.execute(statement))


def _columns(connection: "pymysql.Connection[Any]") -> list[_Column]:
    tables = {name for name, _ in execute(connection, "SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")}
    rows = execute(
        connection,
        """SELECT table_name, column_name, character_set_name, character_maximum_length, character_octet_length, extra LIKE '%on update%',
                  data_type RLIKE 'char|text|blob|varbinary' AND is_generated = 'NEVER', extra LIKE '%auto_increment%' AND data_type LIKE '%int'
           FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY BINARY table_name, ordinal_position""",
    )
    return [_Column(*row) for row in rows if row[0] in tables]
