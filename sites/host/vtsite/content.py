"""Replaces an environment's database, uploads and release together, or leaves it as it was.

The new content is prepared beside the live site. The write pause covers only a few renames and the health check.
"""

import dataclasses
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from vtsite import (
    caches,
    credentials,
    custom_config,
    database,
    disk_space,
    environment,
    files,
    health,
    journal,
    network,
    persistent,
    process,
    rehearsal,
    releases,
    relocation,
    scratch,
    wordpress,
)
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.pause import write_pause
from vtsite.render import Spec, hostnames
from vtsite.rewrite_tables import Rewritten
from vtsite.step import Context

_TRANSACTION = "content"
_MIGRATION_TIMEOUT_SECONDS = 900
_MAX_WARNINGS = 20
_MAX_WARNING_CHARACTERS = 500


@dataclass(frozen=True)
class Report:
    release_id: str | None = None
    wordpress_version: str | None = None
    rewritten: Rewritten = Rewritten()
    warnings: tuple[str, ...] = ()
    # Absent if the release was not replaced.
    retained_release_ids: tuple[str, ...] | None = None


@dataclass(frozen=True, repr=False)
class _Database:
    definitions: tuple[scratch.Definition, ...]
    table_prefix: str
    charset: str
    salts: Mapping[str, str]


class Stage:
    """The content that is being prepared. A part that is not supplied stays as it is."""

    def __init__(self, ctx: Context, release_id: str | None) -> None:
        self._ctx, self._env, self._layout = ctx, ctx.env, Layout(ctx.env)
        self._release_id = release_id
        # On the file system of the live directories, so that the switch is a rename.
        self._directory = self._layout.root / "incoming"
        self._uploads = self._directory / "uploads"
        self._persistent = self._directory / "persistent"
        self._custom_config = self._directory / custom_config.NAME
        self._definitions: tuple[scratch.Definition, ...] = ()
        self._database: _Database | None = None
        self._rewritten = Rewritten()
        self._warnings: list[str] = []

    def private_directory(self) -> Path:
        """A directory that only root can enter, from which `adopt_uploads` and `adopt_release` can take trees."""
        return files.directory(self._directory / "private").resolve()

    def warn(self, warning: str) -> None:
        """The log has every warning in full. The job's result is an event, whose size is limited."""
        warning = "".join(character if character.isprintable() else "?" for character in warning)
        if len(self._warnings) < _MAX_WARNINGS:
            self._warnings.append(textwrap.shorten(warning, _MAX_WARNING_CHARACTERS, placeholder=" ... (see the job's log)"))
        elif len(self._warnings) == _MAX_WARNINGS:
            self._warnings.append("the job's log has more warnings")
        self._ctx.log(f"warning: {warning}")

    def load_database(self, dump: Path, name: str) -> None:
        """Fills the scratch database. `use_database` must follow."""
        self._ctx.log("loading the database")
        self._definitions = scratch.load(self._env, dump, name, self._ctx.log, self.warn)

    def use_database(self, table_prefix: str, charset: str, salts: Mapping[str, str], old_urls: Sequence[str]) -> None:
        self._database = _Database(self._definitions, table_prefix, charset, salts)
        if not old_urls:
            return
        url = self._env.url.rstrip("/")
        with scratch.connect(self._env) as connection:
            self._rewritten = relocation.relocate(connection, self._env, table_prefix, charset, old_urls)
            options = database.quote(table_prefix + "options")
            database.execute(connection, f"UPDATE {options} SET option_value = %s WHERE option_name IN ('home', 'siteurl')", (url,))
            if missing := network.missing_hostnames(connection, self._env, table_prefix):
                self.warn(missing)
        self._ctx.log(f"rewrote {', '.join(sorted(set(old_urls)))} to {url} in {self._rewritten.values} values")
        for mention in self._rewritten.remaining:
            self._ctx.log(f"{mention.table}.{mention.column} still mentions the old host in {mention.rows} rows")

    def copy_data(self, source: Env) -> None:
        """Copies the database and the uploads. The dump comes first, so that every upload it refers to is copied."""
        size = disk_space.of_database(source)
        disk_space.require(disk_space.DATABASES, 2 * size, "copy the database")
        self._ctx.log(f"dumping the database of {source.label}")
        # A file instead of a pipe, so that the source's tables are locked only while they are read.
        dump = self.private_directory() / "source.sql"
        database.dump(source, dump)
        with self._copying_uploads(source, reserved=size if disk_space.holds_databases(self._directory) else 0):
            self.load_database(dump, f"of {source.label}")
            dump.unlink()
            spec = environment.saved(source.id) or Spec(source)
            self.use_database(spec.table_prefix, spec.charset, credentials.salts_of_database(source), urls(source))

    @contextmanager
    def _copying_uploads(self, source: Env, reserved: int) -> Iterator[None]:
        """`reserved` is the number of bytes that the block writes to the same file system."""
        origin = Layout(source)
        trees = {origin.uploads: self._uploads} | ({origin.persistent: self._persistent} if origin.persistent.exists() else {})
        size = sum(map(disk_space.of_tree, trees))
        disk_space.require(self._directory, size + reserved, "copy the uploads")
        self._ctx.log(f"copying {size >> 20} MiB of uploads")
        with ExitStack() as copies:
            for tree, copy in trees.items():
                copies.enter_context(releases.copying_tree(tree, origin.user, files.directory(copy, 0o755, self._layout.user), self._layout.user))
            yield

    def copy_release(self, source: Env) -> None:
        assert self._release_id
        disk_space.require(self._directory, disk_space.of_tree(Layout(source).release(releases.require_current(source))), "copy the release")
        self._ctx.log(f"copying the current release of {source.label}")
        releases.copy(self._env, self._release_id, source)

    def use_custom_config(self, text: str) -> None:
        files.write(self._custom_config, text, 0o640, self._layout.user)

    def restore_custom_config(self, text: str) -> None:
        """An environment that has constants of its own retains them: those of a copy may be its test keys."""
        own = custom_config.read(self._env)
        if text == own or not custom_config.has_code(text):
            return
        if custom_config.has_code(own):
            self.warn(f"{self._env.label} retains its own {custom_config.NAME}; the backup has a different one: vt sites backups download")
        else:
            self.use_custom_config(text)
            self._ctx.log(f"restoring {custom_config.NAME}")

    def adopt_uploads(self, tree: Path) -> Path:
        self._adopt(tree, self._uploads)
        return self._uploads

    def adopt_release(self, tree: Path) -> Path:
        """Returns the release directory, which from here on only the environment's user may change."""
        assert self._release_id
        release = self._layout.release(self._release_id)
        self._adopt(tree, release)
        releases.link_shared(self._env, release)
        return release

    def _adopt(self, tree: Path, target: Path) -> None:
        if tree.resolve() != self.private_directory() / tree.relative_to(self.private_directory()):
            raise StepError("archive_unsafe", f"the archive has a symbolic link in place of the directory {tree.name}")
        process.run(["chown", "-R", "-P", f"{self._layout.user}:", tree], timeout=releases.COPY_TIMEOUT_SECONDS)
        tree.rename(target)

    def _switch(self, check: Callable[[], None] | None) -> None:
        env, layout = self._env, self._layout
        release_id = self._release_id if self._release_id and layout.release(self._release_id).is_dir() else None
        # The previous content is deleted after the switch, so the new content must be on disk.
        process.run(["sync", "--file-system", layout.root], timeout=releases.COPY_TIMEOUT_SECONDS)
        with write_pause(self._ctx, _TRANSACTION) as changes:
            if check:
                check()
            if self._uploads.exists():
                self._exchange(changes, self._uploads, layout.uploads)
                self._exchange(changes, files.directory(self._persistent, 0o755, layout.user), files.directory(layout.persistent, 0o755, layout.user))
            if self._custom_config.exists():
                self._exchange(changes, self._custom_config, layout.custom_config)
            if release_id:
                changes.switch_release(release_id)
                persistent.sync(env, only_current=True)
            if self._database:
                changes.exchange_database(self._database.definitions, self._database.table_prefix, self._database.charset, self._database.salts)
            caches.clear(env)
            if self._database:
                rehearsal.migrate(rehearsal.Target(env, releases.require_current(env), False, _MIGRATION_TIMEOUT_SECONDS), self.warn)
            # One broken subsite must not make the backups of a whole network useless.
            health.require(env, self.warn)
            version = str(wordpress.call(env, "version", extensions=False))
            files.save(_report_file(self._ctx), Report(release_id, version, self._rewritten, tuple(self._warnings)))

    def _exchange(self, changes: journal.Transaction, prepared: Path, live: Path) -> None:
        changes.move(live, self.private_directory() / f"previous-{live.name}")
        changes.move(prepared, live)

    def _clean(self, committed: bool) -> None:
        if self._layout.pause_flag.exists():
            # The undo is not complete, and needs the previous content. The host's timer continues it.
            return
        files.remove_tree(self._directory)
        scratch.discard(self._env)
        if self._release_id and not committed:
            if releases.current(self._env) == self._release_id:
                # The environment was new, so there was no release to switch back to.
                self._layout.current.unlink()
            releases.remove(self._env, self._release_id)


def replace(ctx: Context, prepare: Callable[[Stage], None], release_id: str | None = None, check: Callable[[], None] | None = None) -> Report:
    """Calls `prepare`, and switches to what it supplied. Does nothing if an earlier attempt of the job has switched.

    `release_id` names the release that `prepare` may supply. `check` runs under the write pause before any change, and raises to refuse.
    """
    stage = Stage(ctx, release_id)
    try:
        if not journal.committed(ctx, _TRANSACTION):
            stage._clean(committed=False)
            files.directory(stage._directory, 0o755)
            prepare(stage)
            try:
                stage._switch(check)
            except StepError as error:
                if error.code not in ("health_check_failed", "wordpress_error"):
                    raise
                message = f"the new content does not work, so {ctx.env.label} is unchanged: {error.message}"
                raise StepError("health_check_failed", message, error.fix, result=error.result) from error
    finally:
        stage._clean(journal.committed(ctx, _TRANSACTION))
    report = files.load(_report_file(ctx), Report)
    assert report
    return dataclasses.replace(report, retained_release_ids=releases.prune(ctx.env)) if report.release_id else report


def replace_content(ctx: Context, source: Env, release_id: str | None = None, check: Callable[[], None] | None = None) -> Report:
    """Replaces the database and uploads with copies of the source's. With `release_id`, also copies its current release."""

    def prepare(stage: Stage) -> None:
        stage.copy_data(source)
        if release_id:
            stage.copy_release(source)

    return replace(ctx, prepare, release_id, check)


def urls(env: Env) -> list[str]:
    """Every address under which the environment's content may refer to itself."""
    return [env.url, *(f"http://{hostname.name}" for hostname in hostnames(env)[1:])]


def _report_file(ctx: Context) -> Path:
    return ctx.work / "content.json"
