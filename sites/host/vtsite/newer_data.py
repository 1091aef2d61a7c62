"""Counts what was added to or changed in an environment since a time, which a restore would discard."""

from collections import Counter
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import pymysql

from vtsite import environment, network, process, scratch
from vtsite.database import execute, quote
from vtsite.export import Scope
from vtsite.layout import Layout
from vtsite.step import Context, query

_POST_TYPES = {"post": "posts", "page": "pages", "attachment": "media items", "product": "products", "shop_order": "orders"}
_DERIVED_POST_TYPES = ("revision", "shop_order_placehold", "oembed_cache", "customize_changeset")
_DATED_TABLES = (("wc_orders", "date_updated_gmt", "orders"), ("comments", "comment_date_gmt", "comments"), ("users", "user_registered", "users"))


@dataclass(frozen=True)
class Since:
    epoch_seconds: int
    scope: Scope


@dataclass(frozen=True)
class Count:
    what: str
    count: int


@dataclass(frozen=True)
class NewerData:
    counts: tuple[Count, ...]


@query("newer_data")
def newer_data(ctx: Context) -> NewerData:
    since, layout = ctx.params(Since), Layout(ctx.env)
    counts = _rows(ctx, datetime.fromtimestamp(since.epoch_seconds, UTC).strftime("%Y-%m-%d %H:%M:%S")) if since.scope is not Scope.FILES else {}
    if since.scope is not Scope.DB:
        for what, directory in (("uploaded files", layout.uploads), ("code files", layout.current.resolve())):
            argv = ["find", str(directory), "-type", "f", "-newermt", f"@{since.epoch_seconds + 1}", "-printf", "."]
            counts[what] = len(process.run(argv, layout.user, check=False).stdout)
    return NewerData(tuple(Count(what, count) for what, count in counts.items() if count))


def _rows(ctx: Context, since: str) -> dict[str, int]:
    prefix, counts = environment.table_prefix(ctx.env), Counter[str]()
    with scratch.connect(ctx.env, Layout(ctx.env).database) as connection:
        tables = set(scratch.tables(connection))
        for own in (prefix, *(blog.table_prefix for blog in network.blogs(connection, prefix)[1:] if blog.table_prefix)):
            counts.update(_rows_of_site(connection, tables, own, since))
    return dict(counts)


def _rows_of_site(connection: "pymysql.Connection[Any]", tables: set[str], prefix: str, since: str) -> dict[str, int]:
    counts: dict[str, int] = {}
    if f"{prefix}posts" in tables:
        posts = f"""SELECT post_type, COUNT(*) FROM {quote(prefix + 'posts')}
                    WHERE post_modified_gmt >= %s AND post_status <> 'auto-draft' AND post_type NOT IN %s GROUP BY 1 ORDER BY 2 DESC LIMIT 20"""
        for kind, count in execute(connection, posts, (since, _DERIVED_POST_TYPES)):
            counts[_POST_TYPES.get(kind, f"posts of type {kind}")] = count
    for table, column, what in _DATED_TABLES:
        if prefix + table in tables and execute(connection, f"SHOW COLUMNS FROM {quote(prefix + table)} LIKE %s", (column,)):
            count = execute(connection, f"SELECT COUNT(*) FROM {quote(prefix + table)} WHERE {column} >= %s", (since,))[0][0]
            # WooCommerce can store each order in both tables.
            counts[what] = max(count, counts.get(what, 0))
    return counts
