"""Copies directories in passes. A pass carries only what has changed since the one before it.

find, tar and rm run as the environment's user, who controls the directories. Names are bytes, because they need not be UTF-8.
"""

import hashlib
import tempfile
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from vtsite import process
from vtsite.errors import StepError
from vtsite.releases import COPY_TIMEOUT_SECONDS

_DIRECTORY = b"d"


@dataclass(frozen=True, slots=True)
class Entry:
    kind: bytes
    size: bytes
    # The inode and its change time. Unlike the modification time, no program can set it back.
    version: bytes


Listing = Mapping[bytes, Entry]


def scan(root: Path, names: Sequence[str], user: str | None) -> bytes:
    """Lists the files, directories and links below the named paths. Fails if one is unreadable, which tar would skip."""
    present = [name for name in names if (root / name).exists()]
    readable = ["(", "-type", "l", "-o", "-readable", ")", "-printf", r"%y %s %i:%C@ %p\0"]
    argv = ["find", *present, "-ignore_readdir_race", "-type", "f,d,l", "(", *readable, "-o", "-printf", r"! 0 0 %p\0", ")"]
    with tempfile.TemporaryFile() as out:
        completed = process.run(argv, user, timeout=COPY_TIMEOUT_SECONDS, cwd=root, stdout=out, check=False)
        out.seek(0)
        text = out.read()
    if unreadable := next((record[6:] for record in text.split(b"\0") if record.startswith(b"! ")), None):
        path = f"{root}/{unreadable.decode(errors='replace')}"
        raise StepError("file_unreadable", f"the site's user cannot read {path}", "correct its owner and permissions on the host, or delete it")
    if completed.returncode != 0:
        raise process.failure(argv, completed.returncode, completed.stderr)
    return text


def parse(text: bytes) -> Listing:
    records = (record.split(b" ", 3) for record in text.split(b"\0") if record)
    return {path: Entry(kind, size, version) for kind, size, version, path in records}


def changed(before: Listing, now: Listing) -> list[bytes]:
    """Includes every directory, because a change to its content resets its time on the receiving side."""
    return [path for path, entry in now.items() if entry.kind == _DIRECTORY or before.get(path) != entry]


def removed(before: Listing, now: Listing) -> list[bytes]:
    """The paths that are gone or have another type, without those inside one that is."""
    gone = {path for path, entry in before.items() if path not in now or now[path].kind != entry.kind}
    return sorted(path for path in gone if path.rpartition(b"/")[0] not in gone)


def digest(listing: Listing) -> str:
    """Covers names, types and sizes, and so is equal for a directory and its complete copy."""
    result = hashlib.sha256()
    for path, entry in sorted(listing.items()):
        result.update(b"%s %s %s\0" % (entry.kind, b"" if entry.kind == _DIRECTORY else entry.size, path))
    return result.hexdigest()


def pack(root: Path, paths: Iterable[bytes], user: str | None, out: IO[bytes]) -> None:
    """Tolerates files that change or vanish meanwhile. The next pass carries them, or the digest differs."""
    options = ["--format=posix", "--no-recursion", "--hard-dereference", "--ignore-failed-read", "--null", "--verbatim-files-from"]
    argv = ["tar", "--create", *options, "--files-from=-"]
    out.flush()
    with _names(paths) as names:
        completed = process.run(argv, user, timeout=COPY_TIMEOUT_SECONDS, cwd=root, stdin=names, stdout=out, check=False)
    if completed.returncode not in (0, 1):
        raise process.failure(argv, completed.returncode, completed.stderr)


def unpack(root: Path, obsolete: Iterable[bytes], user: str | None, archive: IO[bytes]) -> None:
    # The archive restores the permissions of every directory.
    process.run(["find", ".", "-type", "d", "!", "-perm", "-u+w", "-exec", "chmod", "u+w", "{}", "+"], user, timeout=COPY_TIMEOUT_SECONDS, cwd=root)
    with _names(obsolete) as names:
        process.run(["xargs", "--null", "--no-run-if-empty", "rm", "-rf", "--"], user, timeout=COPY_TIMEOUT_SECONDS, cwd=root, stdin=names)
    argv = ["tar", "--extract", "--preserve-permissions", "--no-same-owner", "--delay-directory-restore", "--warning=no-timestamp"]
    process.run(argv, user, timeout=COPY_TIMEOUT_SECONDS, cwd=root, stdin=archive)


@contextmanager
def _names(paths: Iterable[bytes]) -> Iterator[IO[bytes]]:
    with tempfile.TemporaryFile() as file:
        file.writelines(path + b"\0" for path in paths)
        file.seek(0)
        yield file
