"""Moves selected options in one compare-and-set transaction."""

from collections.abc import Mapping, Sequence
from typing import Any

import pymysql

from vtsite import content, database, environment
from vtsite.model import Env
from vtsite.option_changes import Refused, Value
from vtsite.promotion import observe
from vtsite.rehearsal import Target
from vtsite.rewrite import UrlRewriter

Values = Mapping[str, Value | None]


def changed_since_check(source: Env, what: Sequence[str]) -> Refused:
    message = f"the promotion is blocked, because this has changed since the drift check: {', '.join(what)}"
    fix = f"vt sites drift {source.label}"
    if written := [name.removeprefix("file/") for name in what if name.startswith("file/") and "." not in name]:
        fix += f"; if a plugin stores data in {written[0]}, first configure both environments with --persistent-dir {written[0]}"
    return Refused("promotion_blocked", message, fix)


class Transfer:
    """`offered` and `expected` are the digests that the options must still have in the source and in the target."""

    def __init__(self, source: Env, target: Env, names: Sequence[str], offered: Mapping[str, str], expected: Mapping[str, str]) -> None:
        self._source, self._target, self._names, self._expected = source, target, names, expected
        with database.as_env(source) as connection:
            values = self._read(connection, source)
        self._require(source, values, offered)
        rewriter = UrlRewriter(content.urls(source), target.url.rstrip("/"))
        self._values = {name: value and Value(rewriter.rewrite(bytes.fromhex(value.data)).hex(), value.autoload) for name, value in values.items()}
        # The new release may itself create or migrate an option when it loads. That is not a conflict.
        self._rehearsed: Values = {}

    def apply(self, target: Target) -> None:
        env, table = self._target, _table(self._target)
        with database.as_env(env, target.database) as connection:
            connection.begin()
            current = self._read(connection, env, " FOR UPDATE")
            if target.rehearsal:
                with database.as_env(env) as live:
                    self._require(env, self._read(live, env), self._expected)
                self._rehearsed = current
            else:
                self._require(env, {name: value for name, value in current.items() if value != self._rehearsed[name]}, self._expected)
            for name, value in self._values.items():
                if value is None:
                    database.execute(connection, f"DELETE FROM {table} WHERE option_name = %s", (name,))
                else:
                    upsert = f"""INSERT INTO {table} (option_name, option_value, autoload) VALUES (%s, UNHEX(%s), %s)
                                 ON DUPLICATE KEY UPDATE option_value = VALUES(option_value), autoload = VALUES(autoload)"""
                    database.execute(connection, upsert, (name, value.data, value.autoload))
            connection.commit()

    def _read(self, connection: "pymysql.Connection[Any]", env: Env, lock: str = "") -> Values:
        select = f"SELECT HEX(option_value), autoload FROM {_table(env)} WHERE option_name = %s{lock}"
        return {name: next((Value(*row) for row in database.execute(connection, select, (name,))), None) for name in self._names}

    def _require(self, env: Env, values: Values, digests: Mapping[str, str]) -> None:
        digest = observe.option_digest(env)
        if changed := [name for name, value in values.items() if (value and digest(bytes.fromhex(value.data))) != digests.get(name)]:
            raise changed_since_check(self._source, [f"option/{name} in {env.label}" for name in changed])


def _table(env: Env) -> str:
    return database.quote(environment.table_prefix(env) + "options")
