"""Restores a backup, which is an archive that export.py wrote."""

import hashlib
from dataclasses import dataclass, replace
from pathlib import Path

from vtsite import archive, content, custom_config, export, old_config
from vtsite.errors import StepError
from vtsite.export import Scope
from vtsite.step import Context, step

INBOX_FILE = "backup.tar"
DATABASE_FILE = "database.tar"


@dataclass(frozen=True)
class Restore:
    sha256: str
    scope: Scope
    # Absent if the scope is db.
    release_id: str | None = None
    # The addresses that the backup's environment has today. Empty if that is the environment being restored.
    other_urls: tuple[str, ...] = ()
    # The checksum of a second backup, which supplies the database to one of the scope files.
    database_sha256: str | None = None


@step("env_restore")
def restore(ctx: Context) -> content.Report:
    params = ctx.params(Restore)

    def prepare(stage: content.Stage) -> None:
        if params.database_sha256:
            _prepare(ctx, replace(params, sha256=params.database_sha256, scope=Scope.DB), DATABASE_FILE, stage)
        _prepare(ctx, params, INBOX_FILE, stage)

    return content.replace(ctx, prepare, params.release_id)


def _prepare(ctx: Context, params: Restore, file: str, stage: content.Stage) -> None:
    backup, tree = ctx.inbox / file, stage.private_directory() / Path(file).stem
    _verify(backup, params.sha256)
    ctx.log("verified the backup's checksum; extracting it")
    # The disk is the only limit for what the site already had.
    archive.extract(backup, tree, "the backup", archive.Limits(max_bytes=1 << 60, max_entries=1 << 60, own_backup=True))
    backup.unlink()
    if params.scope is not Scope.FILES:
        config = old_config.read(tree / export.CONFIG, tree)
        assert config.home and config.charset
        stage.load_database(tree / export.DUMP, "of the backup")
        moved = config.home != ctx.env.url or params.other_urls
        stage.use_database(config.table_prefix or "", config.charset, config.salts, [config.home, *params.other_urls] if moved else [])
        if not config.salts:
            stage.warn(f"the backup has no salts; if {ctx.env.label} has other salts than the site had then, plugins cannot decrypt their settings")
    if params.scope is not Scope.DB:
        stage.restore_custom_config(old_config.text_of(tree / custom_config.NAME, tree) or "")
        stage.adopt_uploads(tree / export.WEB_ROOT / "wp-content/uploads")
        stage.adopt_release(tree / export.WEB_ROOT)


def _verify(backup: Path, sha256: str) -> None:
    with open(backup, "rb") as file:
        if hashlib.file_digest(file, "sha256").hexdigest() != sha256:
            raise StepError("backup_damaged", "the backup does not have the checksum that was recorded for it", "restore another backup")
