"""Atomic changes to files in directories that only root can write."""

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from fcntl import LOCK_EX, flock
from pathlib import Path
from typing import TypeVar

from vtsite.layout import RUNTIME
from vtsite.model import from_json, to_json

T = TypeVar("T")


def write(path: Path, content: str, mode: int = 0o600, owner: str | None = None, group: str | None = None) -> bool:
    """Replaces the file atomically and durably if its content differs. Returns whether it did."""
    if read(path) == content:
        return False
    partial = path.with_name(f".{path.name}.{os.getpid()}")
    try:
        with open(os.open(partial, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="utf-8", errors="surrogateescape") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        _set_access(partial, mode, owner, group)
        partial.replace(path)
    finally:
        partial.unlink(missing_ok=True)
    sync_directory(path.parent)
    return True


def read(path: Path) -> str | None:
    try:
        return path.read_text(encoding="utf-8", errors="surrogateescape")
    except FileNotFoundError:
        return None


def save(path: Path, value: object) -> None:
    """Stores a dataclass as JSON."""
    write(path, json.dumps(to_json(value)))


def load(path: Path, kind: type[T]) -> T | None:
    text = read(path)
    return None if text is None else from_json(kind, json.loads(text))


def directory(path: Path, mode: int = 0o700, owner: str | None = None, group: str | None = None) -> Path:
    path.mkdir(mode=mode, parents=True, exist_ok=True)
    _set_access(path, mode, owner, group)
    return path


def link(path: Path, target: str) -> None:
    """Creates or replaces a symbolic link atomically."""
    partial = path.with_name(f".{path.name}.{os.getpid()}")
    partial.unlink(missing_ok=True)
    partial.symlink_to(target)
    partial.replace(path)
    sync_directory(path.parent)


def remove_tree(path: Path) -> None:
    """Deletes a directory if it exists. Safe on a tree that a site controls: rmtree works on descriptors and follows no link."""
    if path.exists():
        shutil.rmtree(path)


def sync_directory(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


@contextmanager
def lock(name: str) -> Iterator[None]:
    """Holds a host-wide lock. It is not reentrant."""
    with open(directory(RUNTIME / "locks") / name, "w") as file:
        flock(file, LOCK_EX)
        yield


def _set_access(path: Path, mode: int, owner: str | None, group: str | None) -> None:
    if owner or group:
        shutil.chown(path, owner or "root", group or owner or "root")
    path.chmod(mode)
