"""Tries a candidate release on a copy of the database.

Plugins migrate on their first load, so the only way to learn whether a release works, and whether it changes the schema, is to run it.
In a rehearsal WordPress has no object cache, mail or outbound HTTP (see php/runtime/bootstrap.php), so the live site is not affected.
"""

import re
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any

from vtsite import database, environment, health, in_flight, network, php_errors, wordpress
from vtsite.errors import StepError
from vtsite.health import Finding, Report
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.step import Context

# A migration may take this many times as long as loading the whole database, in addition to PHP's usual time limit.
MIGRATION_TIME_FACTOR = 20


@dataclass(frozen=True)
class Target:
    """A release together with the live database or its copy."""

    env: Env
    release: str
    rehearsal: bool
    timeout: float

    @property
    def database(self) -> str:
        return database.scratch_name(self.env, "rehearsal") if self.rehearsal else Layout(self.env).database

    def call(self, command: str, args: Mapping[str, object] | None = None, *, admin: bool = False, extensions: bool = True) -> Any:
        return wordpress.call(
            self.env, command, args, self.release, timeout=self.timeout, admin=admin, extensions=extensions, rehearsal=self.rehearsal
        )


@dataclass(frozen=True)
class Change:
    """A database change that belongs to a release, such as activating a plugin.

    `apply` runs once in each rehearsal and once on the live site, so it must reach WordPress and the database only through its argument.
    `options` names the options that it may alter. They are restored if the release is rolled back.
    """

    apply: Callable[[Target], object]
    options: tuple[str, ...] = ()


@dataclass(frozen=True)
class Trial:
    report: Report
    # Why the release needs a write pause. Empty if it needs none.
    migrations: tuple[str, ...] = ()


class Rehearsal:
    """Runs trials of one release directory, each on a fresh copy of the database as it was when the rehearsal started."""

    def __init__(self, ctx: Context, release: str, change: Change | None, before: Report) -> None:
        self._env, self._release, self._change, self._before = ctx.env, release, change, before
        self.dump = ctx.work / "rehearsal.sql"
        self.timeout = float(ctx.env.php.max_execution_seconds)

    def run(self) -> Trial:
        target = Target(self._env, self._release, True, self.timeout)
        started = time.monotonic()
        database.drop(target.database)
        database.create(target.database)
        database.load(self._env, self.dump, target.database)
        self.timeout = self._env.php.max_execution_seconds + MIGRATION_TIME_FACTOR * (time.monotonic() - started)
        target = replace(target, timeout=self.timeout)
        schema, upgraded = _schema(target), False
        try:
            upgraded = migrate(target)
            if self._change:
                self._change.apply(target)
            report = verify(target, self._before)
        except StepError as error:
            report = as_report(target, error)
        finally:
            in_flight.drain(self._env, 0, self._release)
        return Trial(report, ("the WordPress database version",) * upgraded + changed_tables(schema, _schema(target)))


@contextmanager
def rehearse(ctx: Context, release: str, change: Change | None, before: Report) -> Iterator[Rehearsal]:
    rehearsal = Rehearsal(ctx, release, change, before)
    try:
        database.dump(ctx.env, rehearsal.dump)
        yield rehearsal
    finally:
        rehearsal.dump.unlink(missing_ok=True)
        database.drop(database.scratch_name(ctx.env, "rehearsal"))


def migrate(target: Target, warn: Callable[[str], None] | None = None) -> bool:
    """Loads WordPress outside PHP-FPM and its time limit, so that plugins can migrate. Returns whether WordPress upgraded its database.

    With `warn`, a subsite of a network that does not load is only reported.
    """
    upgraded = bool(target.call("migrate", admin=True))
    spec = environment.saved(target.env.id)
    # WordPress loads the plugins of one site only, so each needs a process of its own.
    for subsite in network.subsites(target.env, spec.table_prefix, target.database) if spec and spec.network else ():
        try:
            upgraded |= bool(replace(target, env=replace(target.env, url=subsite.url)).call("migrate", admin=True))
        except StepError as error:
            if not warn or error.code != "wordpress_error":
                raise StepError(error.code, f"{subsite.url}: {error.message}", error.fix, error.transient) from error
            warn(f"the subsite {subsite.url} does not load: {error.message}")
    return upgraded


def verify(target: Target, before: Report, timeout: float | None = None) -> Report:
    """The health check after a change. A query for a missing table or column that is new, and persists, is a half-done migration."""
    for _ in range(2):
        report = health.check(target.env, target.release, rehearsal=target.rehearsal, timeout=timeout)
        missing = [error for error in report.schema_errors if error not in before.schema_errors]
        if not report.healthy or not missing:
            return report
    return replace(report, findings=tuple(Finding("database", error) for error in missing[: health.MAX_FINDINGS]))


def as_report(target: Target, error: StepError) -> Report:
    """Turns a failure of the release's PHP code into a finding. Raises any other error again."""
    if error.code not in ("wordpress_error", "command_timeout"):
        raise error
    message = error.message.replace(f"{Layout(target.env).release(target.release)}/", "")[: php_errors.MAX_MESSAGE_CHARACTERS]
    return Report(target.release, (Finding("loading WordPress", message),), timed_out=error.code == "command_timeout")


def changed_tables(before: Mapping[str, str], after: Mapping[str, str]) -> tuple[str, ...]:
    """The tables that were altered or dropped. A new table needs no pause: the earlier release ignores it, and it holds no earlier write."""
    return tuple(f"table {name}" for name, definition in sorted(before.items()) if after.get(name) != definition)


def _schema(target: Target) -> dict[str, str]:
    with database.as_env(target.env, target.database) as connection:
        tables = [name for name, _ in database.execute(connection, "SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")]
        definitions = {name: database.execute(connection, f"SHOW CREATE TABLE {database.quote(name)}")[0][1] for name in tables}
    return {name: re.sub(r" AUTO_INCREMENT=\d+", "", definition) for name, definition in definitions.items()}
