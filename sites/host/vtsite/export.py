"""Streams an environment as a plain tar archive that import accepts.

    wp-config.php           the table prefix, character set, URL and kind of network, and the salts unless the scope is files
    database.sql            unless the scope is files
    wp-config-custom.php    unless the scope is db
    wordpress/              unless the scope is db: the current release, with the uploads and the persistent directories in their places
"""

import enum
import os
import shutil
import tarfile
import tempfile
from dataclasses import dataclass
from typing import IO, BinaryIO

from vtsite import credentials, database, disk_space, environment, persistent, php_source, process, releases
from vtsite.layout import STATE, Layout
from vtsite.model import Env
from vtsite.render import Spec
from vtsite.step import Context, stream

CONFIG = "wp-config.php"
DUMP = "database.sql"
WEB_ROOT = "wordpress"


class Scope(enum.StrEnum):
    DB = "db"
    FILES = "files"
    FULL = "full"


@dataclass(frozen=True)
class Export:
    scope: Scope = Scope.FULL


@stream("export")
def export(ctx: Context, out: BinaryIO) -> None:
    env, scope = ctx.env, ctx.params(Export).scope
    release_id = releases.require_current(env)
    _write_config(env, {} if scope is Scope.FILES else credentials.salts_of_database(env), out)
    # The database comes first, so that every upload it refers to is in the archive.
    if scope is not Scope.FILES:
        _write_dump(env, out)
    if scope is Scope.DB:
        out.write(bytes(2 * tarfile.BLOCKSIZE))
    else:
        _write_files(env, release_id, out)


@stream("database")
def export_database(ctx: Context, out: BinaryIO) -> None:
    with dump_to_file(ctx.env) as dump:
        shutil.copyfileobj(dump, out, 1 << 20)


def dump_to_file(env: Env) -> IO[bytes]:
    """Dumps to a file, so that a slow reader does not keep tables locked."""
    disk_space.require(STATE, disk_space.of_database(env), "dump the database")
    file = tempfile.TemporaryFile(dir=STATE)
    database.dump(env, file)
    file.seek(0)
    return file


def _write_config(env: Env, salts: dict[str, str], out: BinaryIO) -> None:
    spec = environment.saved(env.id) or Spec(env)
    constants = {"DB_CHARSET": spec.charset, "WP_HOME": env.url} | salts
    definitions = "".join(f"define('{name}', {php_source.literal(value)});\n" for name, value in constants.items())
    if spec.network:
        definitions += f"define('MULTISITE', true);\ndefine('SUBDOMAIN_INSTALL', {str(spec.network.subdomains).lower()});\n"
    text = f"<?php\n\n$table_prefix = '{spec.table_prefix}';\n{definitions}".encode()
    out.write(_header(CONFIG, len(text)) + text + _padding(len(text)))


def _write_dump(env: Env, out: BinaryIO) -> None:
    with dump_to_file(env) as dump:
        size = os.fstat(dump.fileno()).st_size
        out.write(_header(DUMP, size))
        shutil.copyfileobj(dump, out, 1 << 20)
        out.write(_padding(size))


def _header(name: str, size: int) -> bytes:
    header = tarfile.TarInfo(name)
    header.size, header.mode = size, 0o600
    return header.tobuf(tarfile.GNU_FORMAT)


def _padding(size: int) -> bytes:
    return bytes(-size % tarfile.BLOCKSIZE)


def _write_files(env: Env, release_id: str, out: BinaryIO) -> None:
    """Appends the files and the end of the archive. The order is fixed, so that restic finds unchanged parts again."""
    layout = Layout(env)
    release, stored = layout.release(release_id), persistent.stored(env)
    argv = [
        *("tar", "--create", "--format=gnu", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--hard-dereference"),
        *("--warning=no-file-changed", "--warning=no-file-removed", "--anchored", "--exclude=./wp-config.php", "--exclude=./wp-content/uploads"),
        # The flag S leaves the targets of symbolic links unchanged.
        *(rf"--transform=s,^\.,{WEB_ROOT},S", f"--transform=s,^uploads,{WEB_ROOT}/wp-content/uploads,S"),
        *(f"--exclude=./{path}" for path in stored if (release / path).is_symlink()),
        *(rf"--transform=s,^persistent/{name.replace('.', '[.]')}\(/\|$\),{WEB_ROOT}/{path}\1,S" for path, name in stored.items()),
        *("--directory", str(release), ".", "--directory", str(layout.shared), layout.custom_config.name, layout.uploads.name),
        *(f"persistent/{name}" for name in stored.values()),
    ]
    out.flush()
    completed = process.run(argv, layout.user, timeout=releases.COPY_TIMEOUT_SECONDS, stdout=out, check=False)
    # Status 1 means that a file changed while it was read, which is normal on a live site.
    if completed.returncode not in (0, 1):
        raise process.failure(argv, completed.returncode, completed.stderr)
