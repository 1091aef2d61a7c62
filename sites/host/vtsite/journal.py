"""Changes to a live environment that take effect completely or not at all.

A transaction writes how to undo each change to a journal before it makes the change. The step resolves the journal when it leaves the
block. If the step is killed or the host restarts, a timer does: a committed journal only has its pause lifted, and any other is undone.

The database and moved directories are restored only while the pause flag exists, and the flag is removed only after the commit or the
complete undo is on disk. No write that a visitor saw acknowledged can therefore be discarded.
"""

import signal
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from vtsite import caches, credentials, database, environment, files, in_flight, option_changes, recovery_timer, releases, scratch
from vtsite.errors import StepError
from vtsite.layout import STATE, Layout, job_directory
from vtsite.model import Env
from vtsite.option_changes import OptionChange
from vtsite.render import Spec
from vtsite.step import Context, query


@dataclass(frozen=True)
class Move:
    source: str
    target: str


@dataclass(frozen=True)
class ExchangedDatabase:
    """What belonged to the live database before the scratch database replaced it."""

    spec: Spec
    definitions: tuple[scratch.Definition, ...]
    secrets: credentials.Credentials | None = None


@dataclass(frozen=True)
class Journal:
    env: Env
    job_id: str
    name: str
    committed: bool = False
    previous_release: str | None = None
    options: tuple[OptionChange, ...] = ()
    moves: tuple[Move, ...] = ()
    exchanged: ExchangedDatabase | None = None


class Transaction:
    def __init__(self, journal: Journal) -> None:
        self._env = journal.env
        self._write(journal)

    def switch_release(self, release_id: str) -> None:
        if self._journal.previous_release is None:
            self._write(replace(self._journal, previous_release=releases.current(self._env)))
        releases.activate(self._env, release_id)

    def change_options(self, names: Sequence[str], change: Callable[[], object]) -> tuple[OptionChange, ...]:
        """Runs `change`, which may alter the named options. Returns the undo records of those that it did alter."""
        earlier, begun = self._journal.options, option_changes.begin(self._env, names)
        if _dump(self._env.id).exists():
            # The dump restores the options too. `begun` may hold values from after the dump, which an undo must not write back.
            change()
            return option_changes.finish(self._env, begun)
        self._write(replace(self._journal, options=begun + earlier))
        try:
            change()
        except option_changes.Refused:
            self._write(replace(self._journal, options=earlier))
            raise
        finished = option_changes.finish(self._env, begun)
        self._write(replace(self._journal, options=finished + earlier))
        return finished

    def save_database(self) -> None:
        """Dumps the database. It is restored if the transaction does not commit. Needs the write pause."""
        self._require_pause()
        dump = _dump(self._env.id)
        database.dump(self._env, dump.with_suffix(".partial"))
        dump.with_suffix(".partial").replace(dump)
        files.sync_directory(dump.parent)

    def exchange_database(self, definitions: Sequence[scratch.Definition], table_prefix: str, charset: str, salts: Mapping[str, str]) -> None:
        """Replaces the live database with the scratch database. Needs the write pause."""
        self._require_pause()
        secrets = credentials.load(self._env)
        previous = ExchangedDatabase(environment.saved(self._env.id) or Spec(self._env), scratch.live_definitions(self._env), secrets)
        self._write(replace(self._journal, exchanged=previous))
        scratch.exchange(self._env, definitions)
        if salts:
            credentials.save(self._env, replace(secrets, salts={**secrets.salts, **salts}, salts_adopted=True))
        environment.configure(self._env, table_prefix, charset)

    def move(self, source: Path, target: Path) -> None:
        """Renames a file or directory to a path that does not exist. Both parents must belong to root. Needs the write pause."""
        self._require_pause()
        self._write(replace(self._journal, moves=(Move(str(source), str(target)), *self._journal.moves)))
        source.rename(target)
        files.sync_directory(target.parent)

    def _commit(self) -> None:
        self._write(replace(self._journal, committed=True))

    def _require_pause(self) -> None:
        assert Layout(self._env).pause_flag.exists(), "this change can be undone only under a write pause"

    def _write(self, journal: Journal) -> None:
        files.save(_journal_file(self._env.id), journal)
        self._journal = journal


@contextmanager
def transaction(ctx: Context, name: str = "change") -> Iterator[Transaction]:
    """Commits if the block ends normally, and undoes its changes otherwise. Not reentrant.

    From the end of the block, the step ignores a cancel: it would interrupt the undo, or report a committed change as cancelled.
    """
    env = ctx.env
    with files.lock(_lock_name(env.id)):
        _resolve(env.id, ctx.log)
        try:
            recovery_timer.start(env.id)
            changes = Transaction(Journal(env, ctx.job.id, name))
            yield changes
            _ignore_cancel()
            changes._commit()
        finally:
            _ignore_cancel()
            _resolve(env.id, ctx.log)


def revert(ctx: Context, release_id: str, options: tuple[OptionChange, ...]) -> None:
    """Switches back to a release and restores its options after a commit. The timer completes this if the step does not."""
    with files.lock(_lock_name(ctx.env.id)):
        _resolve(ctx.env.id, ctx.log)
        recovery_timer.start(ctx.env.id)
        files.save(_journal_file(ctx.env.id), Journal(ctx.env, ctx.job.id, "revert", previous_release=release_id, options=options))
        _resolve(ctx.env.id, ctx.log)


def committed(ctx: Context, name: str = "change") -> bool:
    """Returns whether an earlier attempt of this job committed the transaction. Repeating it could discard writes made since."""
    resolve(ctx.env, ctx.log)
    return _commit_marker(ctx.job.id, name).exists()


def resolve(env: Env, log: Callable[[str], None]) -> None:
    """Completes or undoes the transaction of a step that died, without waiting for the timer."""
    with files.lock(_lock_name(env.id)):
        _resolve(env.id, log)


@dataclass(frozen=True)
class RecoverParams:
    env_id: str


@query("recover")
def recover(ctx: Context) -> None:
    """The timer's service. It waits for the lock, which the kernel releases when a step dies."""
    env_id = ctx.params(RecoverParams).env_id
    with files.lock(_lock_name(env_id)):
        _resolve(env_id, ctx.log)
        recovery_timer.stop(env_id)


def _resolve(env_id: str, log: Callable[[str], None]) -> None:
    """Safe to repeat from any point."""
    journal = files.load(_journal_file(env_id), Journal)
    if journal is None:
        return
    layout = Layout(journal.env)
    if journal.committed:
        marker = _commit_marker(journal.job_id, journal.name)
        files.directory(marker.parent)
        marker.touch()
        files.sync_directory(marker.parent)
    else:
        _undo(journal, log)
    _clear_caches(journal.env, log)
    if layout.pause_flag.exists():
        layout.pause_flag.unlink()
        files.sync_directory(layout.root)
        log("lifted the write pause")
    _dump(env_id).unlink(missing_ok=True)
    _journal_file(env_id).unlink()
    files.sync_directory(layout.state)


def _undo(journal: Journal, log: Callable[[str], None]) -> None:
    env, dump = journal.env, _dump(journal.env.id)
    # This comes first because it may be what filled the disk.
    dump.with_suffix(".partial").unlink(missing_ok=True)
    if Layout(env).pause_flag.exists():
        if dump.exists():
            _restore_database(env, dump)
            log("restored the database to its state at the start of the write pause")
        if journal.exchanged:
            _disconnect(env)
            scratch.exchange_back(env, journal.exchanged.definitions)
            if journal.exchanged.secrets:
                credentials.save(env, journal.exchanged.secrets)
            environment.configure(env, journal.exchanged.spec.table_prefix, journal.exchanged.spec.charset)
            log("switched back to the previous database")
        for move in journal.moves:
            if Path(move.target).exists() and not Path(move.source).exists():
                Path(move.target).rename(move.source)
    if journal.previous_release not in (None, releases.current(env)):
        releases.activate(env, str(journal.previous_release))
        log(f"switched back to release {journal.previous_release}")
    if restored := option_changes.undo(env, journal.options):
        log(f"restored the options {', '.join(restored)}")


def _disconnect(env: Env) -> None:
    # Only the failed change's own requests can be running. MariaDB continues a statement after its client has died.
    in_flight.drain(env, 0)
    with database.as_root() as connection:
        database.execute(connection, "KILL USER %s", (Layout(env).user,))


def _restore_database(env: Env, dump: Path) -> None:
    layout = Layout(env)
    _disconnect(env)
    database.drop(layout.database)
    database.create(layout.database)
    database.load(env, dump)


def _clear_caches(env: Env, log: Callable[[str], None]) -> None:
    try:
        caches.clear(env)
    except StepError as error:
        log(f"warning: the caches were not cleared: {error.message}")


def _ignore_cancel() -> None:
    # Unlike SIG_IGN, a handler is not inherited by child processes.
    signal.signal(signal.SIGTERM, lambda *_: None)


def _lock_name(env_id: str) -> str:
    return f"journal-{env_id}"


def _journal_file(env_id: str) -> Path:
    return STATE / "envs" / env_id / "journal.json"


def _dump(env_id: str) -> Path:
    return STATE / "envs" / env_id / "journal.sql"


def _commit_marker(job_id: str, name: str) -> Path:
    return job_directory(job_id) / "work" / f"{name}.committed"
