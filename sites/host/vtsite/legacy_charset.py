"""Finds the character set in which an old site read its database, if its wp-config.php does not say.

Without DB_CHARSET, PHP sent UTF-8 over a latin1 connection, and got the same bytes back. Any other connection garbles such text.
"""

from collections import Counter
from collections.abc import Callable
from typing import Any

import pymysql

from vtsite.database import execute, quote

_TEXTS = {"posts": ("post_title", "post_content"), "options": ("option_value",), "comments": ("comment_content",), "terms": ("name",)}
_TEXTS |= {"postmeta": ("meta_value",), "usermeta": ("meta_value",)}
_SAMPLE_ROWS = 1000


def detect(connection: "pymysql.Connection[Any]", prefix: str, warn: Callable[[str], None]) -> str:
    query = "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = DATABASE() AND character_set_name = 'latin1'"
    is_utf8 = Counter[bool]()
    for table, column in execute(connection, query):
        if table.startswith(prefix) and column in _TEXTS.get(table.removeprefix(prefix), ()):
            raw = f"CAST({quote(column)} AS BINARY)"
            valid = f"{raw} <=> CAST(CONVERT({raw} USING utf8mb4) AS BINARY)"
            not_ascii = f"LENGTH(CONVERT({quote(column)} USING utf8mb4)) > LENGTH({raw})"
            is_utf8.update(bool(row[0]) for row in execute(connection, f"SELECT {valid} FROM {quote(table)} WHERE {not_ascii} LIMIT {_SAMPLE_ROWS}"))
    charset = "latin1" if is_utf8[True] > is_utf8[False] else "utf8mb4"
    if is_utf8[True]:
        found = f"{is_utf8[True]} of {is_utf8.total()} sampled non-ASCII values in its latin1 tables are UTF-8"
        warn(f"the archive names no character set, and {found}, so DB_CHARSET is {charset}; to choose another, define it in its wp-config.php")
    return charset
