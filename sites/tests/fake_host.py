"""A site host in a temporary directory, which can interrupt a step before any change to its files, databases or services.

The journal, pause, rollout, release, content and promotion code is real. MariaDB, systemd, the caches and WordPress are fakes.
"""

import errno
import functools
import json
import os
import shutil
import signal
import typing
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from subprocess import CompletedProcess

from fake_mariadb import OPTIONS, Connection, FakeMariaDb, table
from vtsite import (
    caches,
    credentials,
    database,
    disk_space,
    environment,
    files,
    health,
    in_flight,
    journal,
    layout,
    opcache,
    process,
    recovery_timer,
    releases,
    rewrite_tables,
    rollout,
    runner,
    scratch,
    wordpress,
)
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env, Job, Kind, Request
from vtsite.promotion import observe
from vtsite.promotion.state import Content, Snapshot
from vtsite.step import Context

PRODUCTION = Env("env_1", "site_1", "shop", "production", Kind.PRODUCTION, "http://shop.test")
STAGING = Env("env_2", "site_1", "shop", "staging", Kind.STAGING, "http://staging.test")
# Each may be a separate file system. As on ext4, an fsync makes all earlier changes to its file system durable.
FILE_SYSTEMS = ("etc", "var", "srv")


@dataclass(frozen=True)
class Image:
    """The state of the host. A tree is a tuple of (path, kind, content), with parents first."""

    trees: tuple
    databases: str
    cached_page: str | None


class FakeHost:
    def __init__(self, root, monkeypatch):
        self.root = root
        self.mariadb = FakeMariaDb(self._service_step)
        self.cached_page = None
        # Called with a release and whether the check is a rehearsal.
        self.is_broken = lambda release, rehearsal: False
        self._on_step = None
        self._synced = {}
        self._timers = root / "etc/timers.target.wants"
        for directory in (self._timers, root / "var", root / "srv"):
            directory.mkdir(parents=True)
        self._install(monkeypatch)

    def add_site(self, env, release, label):
        """Creates an environment whose code, uploads and options all contain `label`."""
        paths = Layout(env)
        for directory in (paths.state, paths.uploads, paths.persistent):
            directory.mkdir(parents=True)
        (paths.uploads / "logo.png").write_text(label)
        credentials.save(env, credentials.Credentials("", "", "", {"AUTH_KEY": env.name}, salts_adopted=True))
        (paths.persistent / "data").write_text(env.name)
        self.add_release(env, release, label)
        releases.activate(env, release)
        options = table("name, value", blogname=label, rewrite_rules=label)
        self.mariadb.databases[paths.database] = {OPTIONS: options, "wp_orders": table("id", first=label)}

    def add_release(self, env, release, code):
        (releases.create(env, release) / "index.php").write_text(code)

    def context(self, params=None, job="job_1"):
        return Context(Request(Job(job), PRODUCTION, STAGING, params=params or {}), lambda line: None)

    def rows(self, name, env=PRODUCTION):
        return self.mariadb.databases[Layout(env).database][name]["rows"]

    @property
    def paused(self):
        return Layout(PRODUCTION).pause_flag.exists()

    @property
    def timer_enabled(self):
        return any(self._timers.iterdir())

    def site(self):
        """Everything that visitors of production depend on, except the orders that `visit` placed."""
        paths = Layout(PRODUCTION)
        tables = self.mariadb.databases.get(paths.database, {})
        return {
            "code": files.read(paths.current / "index.php"),
            "uploads": files.read(paths.uploads / "logo.png"),
            "salt": credentials.load(PRODUCTION).salts["AUTH_KEY"],
            "data": files.read(paths.persistent / "data"),
            "schema": {name: content["columns"] for name, content in tables.items()},
            "options": dict(tables.get(OPTIONS, table(""))["rows"]),
            "first order": tables.get("wp_orders", table(""))["rows"].get("first"),
        }

    def visit(self, order):
        """Places an order and fills the page cache, unless the site is paused. Returns whether it did."""
        if self.paused:
            return False
        self.rows("wp_orders")[order] = "paid"
        self.cached_page = self.cached_page or self.page()
        return True

    def page(self):
        return json.dumps(self.site(), sort_keys=True)

    def fire_timer(self):
        if self.timer_enabled:
            journal.recover(self.context({"env_id": PRODUCTION.id}))

    def image(self):
        return Image(tuple(self._tree(name) for name in FILE_SYSTEMS), json.dumps(self.mariadb.databases, sort_keys=True), self.cached_page)

    def image_after_power_failure(self):
        return Image(tuple(self._synced[name] for name in FILE_SYSTEMS), json.dumps(self.mariadb.databases, sort_keys=True), self.cached_page)

    def restore(self, image):
        for name, tree in zip(FILE_SYSTEMS, image.trees, strict=True):
            wanted, present = set(tree), self._tree(name, partial_files=True)
            for path, kind, _ in (entry for entry in reversed(present) if entry not in wanted):
                (os.rmdir if kind == "directory" else os.unlink)(path)
            for path, kind, content in (entry for entry in tree if entry not in present):
                if kind == "directory":
                    os.mkdir(path)
                elif kind == "link":
                    os.symlink(content, path)
                else:
                    Path(path).write_text(content)
        self.mariadb.databases, self.cached_page = json.loads(image.databases), image.cached_page

    @contextmanager
    def running(self, on_step, track_syncs=False):
        """Runs the block as the runner does. `on_step` gets the name of each change before it is made, and the error with which it can fail."""
        self._synced = {name: self._tree(name) for name in FILE_SYSTEMS} if track_syncs else {}
        handler = signal.signal(signal.SIGTERM, runner._raise_cancelled)
        self._on_step = on_step
        try:
            yield
        finally:
            self._on_step = None
            signal.signal(signal.SIGTERM, handler)

    def _tree(self, name, partial_files=False):
        entries = []

        def walk(directory):
            for entry in sorted(os.scandir(directory), key=lambda each: each.name):
                if entry.name.startswith(".") and not partial_files:
                    continue
                if entry.is_symlink():
                    entries.append((entry.path, "link", os.readlink(entry.path)))
                elif entry.is_dir():
                    entries.append((entry.path, "directory", ""))
                    walk(entry.path)
                else:
                    with open(entry.path, "rb", buffering=0) as file:
                        entries.append((entry.path, "file", file.read().decode()))

        walk(self.root / name)
        return tuple(entries)

    def _step(self, name, error):
        if self._on_step:
            self._on_step(name, error)

    def _service_step(self, name):
        self._step(name, StepError("database_unavailable", "injected", transient=True))

    def _intercepted(self, name):
        """Wraps a function of `os`. Partial files and directories that exist already are not steps."""
        real = getattr(os, name)

        def call(*args, **kwargs):
            path = os.fspath(args[1] if name in ("rename", "replace", "symlink") else args[0])
            no_change = (name == "open" and not args[1] & os.O_CREAT) or (name == "mkdir" and os.path.exists(path))
            if not no_change and not os.path.basename(path).startswith("."):
                self._step(f"{name} {path.removeprefix(str(self.root))}", OSError(errno.EIO, "injected"))
            return real(*args, **kwargs)

        return call

    def _sync(self, path):
        if self._synced and self._on_step and (name := Path(path).relative_to(self.root).parts[0]) in FILE_SYSTEMS:
            self._synced[name] = self._tree(name)

    def _run(self, argv, user=None, **_):
        match [str(word) for word in argv]:
            case ["systemctl", "enable", *_, unit]:
                (self._timers / unit).touch()
            case ["systemctl", "disable", *_, unit]:
                (self._timers / unit).unlink(missing_ok=True)
            case ["systemctl", "stop" | "daemon-reload", *_] | ["du", *_] | ["mkdir" | "rm" | "ln" | "python3", *_]:
                # The last four only link a release to its shared files.
                pass
            case ["sync", "--file-system", path]:
                self._sync(path)
            case unknown:
                raise AssertionError(unknown)
        return CompletedProcess(argv, 0, "", "")

    def _clear_caches(self, env):
        # Not an injected failure: the journal logs a cache that cannot be cleared, and continues.
        self._step("clear the caches", None)
        self.cached_page = None

    def _check_health(self, env, release=None, *, rehearsal=False, timeout=None):
        release = release or releases.require_current(env)
        return health.Report(release, (health.Finding("home page", "HTTP status 500"),) if self.is_broken(release, rehearsal) else ())

    def _call_wordpress(self, env, command, args=None, release=None, *, rehearsal=False, **_):
        tables = self.mariadb.databases[database.scratch_name(env, "rehearsal") if rehearsal else Layout(env).database]
        code = (Layout(env).release(release or releases.current(env)) / "index.php").read_text()
        if command == "migrate" and "migration" in code:
            self._service_step("alter the orders table")
            tables["wp_orders"]["columns"] = "id, total"
            self._service_step("migrate an option")
            tables[OPTIONS]["rows"]["rewrite_rules"] = "migrated"
        elif command == "flush-rewrite-rules":
            self._service_step("flush the rewrite rules")
            tables[OPTIONS]["rows"]["rewrite_rules"] = "flushed"
        return "6.1" if command == "version" else False

    def _load_scratch(self, env, dump, name, log, warn):
        scratch.discard(env)
        self.mariadb.create(database.scratch_name(env, "incoming"))
        self.mariadb.load(env, dump, database.scratch_name(env, "incoming"))
        return ()

    def _observe(self, env, name, release, code, uploads):
        tables, digest = self.mariadb.databases[name], observe.option_digest(env)
        options = {"blogname": digest(tables[OPTIONS]["rows"]["blogname"].encode())}
        orders = dict.fromkeys(tables["wp_orders"]["rows"], 1)
        return Snapshot(release, code, options, content=Content({"order": orders, observe.UPLOAD: uploads}))

    def _install(self, monkeypatch):
        def code(env, release):
            return {"index.php": (Layout(env).release(release) / "index.php").read_text()}

        def snapshot(env):
            return self._observe(env, Layout(env).database, releases.current(env), code(env, releases.current(env)), {})

        def of_scratch(connection, env, prefix, release, code, uploads):
            return self._observe(env, database.scratch_name(env, "incoming"), release, code, uploads)

        @contextmanager
        def copying_tree(source, source_user, target, target_user, paths=None):
            yield
            self._service_step(f"copy {source.name}")
            for file in source.iterdir():
                (target / file.name).write_text(file.read_text())

        @functools.cache
        def layouts(env, initialize=Layout.__init__):
            paths = object.__new__(Layout)
            initialize(paths, env)
            return vars(paths)

        def nothing(*args, **kwargs):
            return 0

        fakes = {
            layout: {"SITES": self.root / "srv", "STATE": self.root / "var"},
            journal: {"STATE": self.root / "var"},
            files: {"RUNTIME": self.root / "run"},
            recovery_timer: {"UNITS": self.root / "etc"},
            rollout: {"WATCH_SECONDS": -1},
            os: {name: self._intercepted(name) for name in ("open", "mkdir", "rmdir", "rename", "replace", "symlink", "unlink")}
            | {"fsync": lambda descriptor: self._sync(os.readlink(f"/proc/self/fd/{descriptor}"))},
            shutil: {"chown": nothing},
            process: {"run": self._run},
            database: {name: getattr(self.mariadb, name) for name in ("create", "drop", "dump", "load", "as_env", "as_root")}
            | {"execute": Connection.execute},
            scratch: {"load": self._load_scratch, "execute": Connection.execute},
            # These two only save time.
            Layout: {"__init__": lambda paths, env: vars(paths).update(layouts(env))},
            typing: {"get_type_hints": functools.cache(typing.get_type_hints)},
            rewrite_tables: {"rewrite": lambda *_: rewrite_tables.Rewritten()},
            environment: {"configure": nothing, "saved": lambda _: None, "table_prefix": lambda _: "wp_"},
            disk_space: {"require": nothing, "of_database": nothing, "holds_databases": nothing},
            releases: {"copying_tree": copying_tree},
            in_flight: {"drain": nothing},
            opcache: {"forget": nothing},
            caches: {"clear": self._clear_caches},
            health: {"check": self._check_health},
            wordpress: {"call": self._call_wordpress},
            observe: {"code": code, "snapshot": snapshot, "of_database": of_scratch},
        }
        for module, members in fakes.items():
            for name, fake in members.items():
                monkeypatch.setattr(module, name, fake)
