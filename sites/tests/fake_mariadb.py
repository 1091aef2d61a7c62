"""An in-memory MariaDB that understands the statements of the journal, the scratch database and the option transfer."""

import copy
import json
import re
from contextlib import contextmanager

from vtsite.layout import Layout

OPTIONS = "wp_options"


def table(columns, **rows):
    return {"columns": columns, "rows": rows}


class FakeMariaDb:
    """`databases` maps a name to its tables. `step` is called before each durable change, and may raise."""

    def __init__(self, step):
        self.databases = {}
        self.step = step

    def create(self, name):
        self.step(f"create database {name}")
        self.databases.setdefault(name, {})

    def drop(self, name):
        if name in self.databases:
            self.step(f"drop database {name}")
            del self.databases[name]

    def dump(self, env, out):
        text = json.dumps(self.databases[Layout(env).database])
        out.write_text(text[: len(text) // 2])
        self.step("finish the dump")
        out.write_text(text)

    def load(self, env, source, name=None):
        name = name or Layout(env).database
        for table_name, content in json.loads(source.read_text()).items():
            self.step(f"load {name}.{table_name}")
            self.databases[name][table_name] = content

    @contextmanager
    def as_env(self, env, name=None):
        yield Connection(self, name or Layout(env).database)

    @contextmanager
    def as_root(self):
        yield Connection(self, None)


class Connection:
    def __init__(self, server, name):
        self._server, self._name, self._uncommitted = server, name, None

    def begin(self):
        self._uncommitted = copy.copy(self._tables[OPTIONS]["rows"])

    def commit(self):
        self._server.step(f"commit options in {self._name}")
        self._tables[OPTIONS]["rows"], self._uncommitted = self._uncommitted, None

    def execute(self, statement, args=()):
        statement, databases = " ".join(statement.replace("`", "").split()), self._server.databases
        if statement.startswith("SELECT HEX(option_value)"):
            options = self._tables[OPTIONS]["rows"] if self._uncommitted is None else self._uncommitted
            width = 2 if "autoload" in statement else 1
            return [(options[args[0]].encode().hex().upper(), "yes")[:width]] if args[0] in options else []
        if statement.startswith(("REPLACE INTO", "INSERT INTO")):
            self._uncommitted[args[0]] = bytes.fromhex(args[1]).decode()
        elif statement.startswith("DELETE FROM"):
            self._uncommitted.pop(args[0], None)
        elif match := re.match(r"SHOW FULL TABLES(?: FROM (\w+))?", statement):
            return [(name, "BASE TABLE") for name in databases[match[1] or self._name]]
        elif match := re.match(r"SHOW CREATE TABLE (\w+)", statement):
            return [(match[1], self._tables[match[1]]["columns"])]
        elif "information_schema.tables" in statement:
            return [(1,)] if args[1] in databases.get(args[0], ()) else []
        elif match := re.match(r"CREATE TABLE IF NOT EXISTS (\w+)\.(\w+)", statement):
            self._server.step(f"create table {match[2]}")
            databases[match[1]].setdefault(match[2], table("id"))
        elif statement.startswith("RENAME TABLE"):
            self._server.step("rename tables")
            for source, name, target in re.findall(r"(\w+)\.(\w+) TO (\w+)\.\w+", statement):
                assert name not in databases[target], f"{target}.{name} exists"
                databases[target][name] = databases[source].pop(name)
        else:
            # The fake has no sessions, URLs, views, triggers or routines.
            assert re.match(r"SET SESSION|KILL USER|UPDATE wp_options|SELECT .* FROM information_schema", statement), statement
        return []

    @property
    def _tables(self):
        return self._server.databases[self._name]
