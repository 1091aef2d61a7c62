"""The stream that carries an environment between hosts: one line of JSON, a SQL dump, and a tar archive.

The first pass runs while the site serves, and has only files. The final pass runs under the write pause. It has the files that have changed since,
the database, the certificates and the host's own state of the environment, such as passwords, the deploy key and the baseline of drift checks.
"""

import json
import os
import shutil
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO

from vtsite import certificates, export, files, releases, scratch
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env, from_json, to_json
from vtsite.move import tree
from vtsite.step import Context, stream

INBOX_FILE = "environment"
# Relative to the environment's directory. tmp has the sessions of PHP.
_SHARED = ("shared/uploads", "shared/persistent", "shared/wp-config-custom.php", "home", "tmp")
_PATHS = ("releases", *_SHARED)


@dataclass(frozen=True)
class Pass:
    last: bool


@dataclass(frozen=True, repr=False)
class Header:
    removed: tuple[str, ...] = ()
    # The remaining members are set in the final pass.
    digest: str = ""
    release_id: str = ""
    dump_bytes: int = 0
    state: dict[str, str] = field(default_factory=dict)
    lineages: tuple[certificates.Lineage, ...] = ()


@stream("move")
def send(ctx: Context, out: BinaryIO) -> None:
    env, layout = ctx.env, Layout(ctx.env)
    earlier = ctx.work / f"{env.id}-{ctx.job.sequence}.listing"
    text = tree.scan(layout.root, _PATHS, layout.user)
    before, now = tree.parse(earlier.read_bytes() if earlier.exists() else b""), tree.parse(text)
    removed = tuple(map(os.fsdecode, tree.removed(before, now)))
    if ctx.params(Pass).last:
        state = {str(path.relative_to(layout.state)): files.read(path) or "" for path in layout.state.rglob("*") if path.is_file()}
        lineages = tuple(map(certificates.export, set(certificates.of(env).values())))
        with export.dump_to_file(env) as dump:
            _write(out, Header(removed, tree.digest(now), releases.require_current(env), os.fstat(dump.fileno()).st_size, state, lineages))
            shutil.copyfileobj(dump, out, 1 << 20)
    else:
        _write(out, Header(removed))
        earlier.write_bytes(text)
    tree.pack(layout.root, tree.changed(before, now), layout.user, out)


def unpack(ctx: Context) -> Header:
    """Applies the pass in the inbox to the files that have arrived so far."""
    layout, received = Layout(ctx.env), ctx.inbox / INBOX_FILE
    with open(received, "rb") as source, open(_dump(ctx), "wb") as dump:
        line = source.readline()
        header = from_json(Header, json.loads(line))
        while chunk := source.read(min(1 << 20, header.dump_bytes - dump.tell())):
            dump.write(chunk)
    with open(received, "rb", buffering=0) as archive:
        archive.seek(len(line) + header.dump_bytes)
        tree.unpack(files.directory(_arriving(layout), 0o700, layout.user), map(os.fsencode, header.removed), layout.user, archive)
    received.unlink()
    return header


def install_files(env: Env, header: Header) -> None:
    """Puts the files of the final pass in their places."""
    layout = Layout(env)
    arriving = _arriving(layout).resolve()
    if tree.digest(tree.parse(tree.scan(arriving, _PATHS, layout.user))) != header.digest:
        message = f"files of {env.label} changed while they were copied, for example through SSH"
        raise StepError("copy_incomplete", message, "end the SSH sessions and programs that write to the site", transient=True)
    for name in (*(f"releases/{name}" for name in os.listdir(arriving / "releases")), *_SHARED):
        source, target = arriving / name, layout.root / name
        if source.resolve() != source:
            raise StepError("archive_unsafe", f"{name} of {env.label} is a symbolic link")
        if source.is_dir():
            files.remove_tree(target)
        if source.exists():
            source.replace(target)
    files.remove_tree(arriving)
    for name, content in header.state.items():
        path = layout.state / name
        if not path.resolve().is_relative_to(layout.state.resolve()):
            raise StepError("archive_unsafe", f"the state of {env.label} has a path that leads out of its directory")
        files.directory(path.parent)
        files.write(path, content)
    releases.activate(env, header.release_id)


def install_database(ctx: Context, warn: Callable[[str], None]) -> None:
    definitions = scratch.load(ctx.env, _dump(ctx), f"of {ctx.env.label}", ctx.log, warn)
    scratch.exchange(ctx.env, definitions)
    scratch.discard(ctx.env)
    _dump(ctx).unlink()


def _write(out: BinaryIO, header: Header) -> None:
    out.write(json.dumps(to_json(header)).encode() + b"\n")


def _arriving(layout: Layout) -> Path:
    return layout.root / "arriving"


def _dump(ctx: Context) -> Path:
    return ctx.work / "arriving.sql"
