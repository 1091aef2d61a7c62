"""Validates and extracts the zip, tar and .wpress archives that users supply.

The destination must be a directory that only the caller can write. Symbolic links are created last, so no entry is written through one.
"""

import errno
import os
import re
import shutil
import stat
import tarfile
import time
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import Enum
from functools import partial
from pathlib import Path
from typing import IO, Self

from vtsite import wpress
from vtsite.compression import damaged, decompressed, first_bytes
from vtsite.errors import StepError

_CHUNK = 1 << 20
_MAX_LINK_BYTES = 4096
_MAX_TAR_HEADER_BYTES = 1 << 20
_REPACK = "create a zip or tar archive of wp-content and an SQL dump of the database"
_JUNK = re.compile(r"__MACOSX|\.DS_Store|\._.*")


@dataclass(frozen=True)
class Limits:
    max_bytes: int = 200 << 30
    max_entries: int = 2_000_000
    # Extraction stops before the disk is full, because other sites use it too.
    reserved_bytes: int = 256 << 20
    # A site's own backup must restore whatever the site contained: its links may point anywhere, and its pipes are skipped.
    own_backup: bool = False
    # The backup of a hosting account has links to the rest of its server, and pipes. With this they are reported instead of refused.
    skip_foreign: bool = False
    # A .wpress archive has a database and needs a conversion, so only an import can use it.
    wpress: bool = False


DEFAULT_LIMITS = Limits()


@dataclass(frozen=True)
class Extracted:
    files: int
    bytes: int
    skipped: tuple[str, ...] = ()


class Format(Enum):
    ZIP = "zip"
    TAR = "tar"
    WPRESS = "wpress"
    OTHER = "other"


def detect(path: Path, name: str) -> Format:
    """Detects the format from the content. Raises for formats that are known and not supported."""
    head = first_bytes(path, name, 4400)
    if not head:
        raise damaged(name, "the file is empty")
    if head.startswith((b"PK\3\4", b"PK\5\6", b"PK\7\x08")):
        return Format.ZIP
    if head[257:262] == b"ustar" or _has_tar_checksum(head):
        return Format.TAR
    if wpress.starts_archive(head):
        return Format.WPRESS
    lower = name.lower()
    for matches, description, fix in (
        (lower.endswith(".daf") or head.startswith(b"<A><V>"), "a Duplicator archive (.daf)", "choose the zip format in Duplicator"),
        (head.startswith(b"7z\xbc\xaf"), "a 7-Zip archive", _REPACK),
        (head.startswith(b"Rar!"), "a RAR archive", _REPACK),
        (lower.endswith(".crypt"), "an encrypted UpdraftPlus database", "decrypt it in the settings of UpdraftPlus"),
        (b"<rss" in head and b"wordpress.org/export/" in head, "a WordPress content export (WXR)", _REPACK),
        (re.match(rb"(?i)\s*<(!doctype html|html)", head), "a web page, probably from a failed download", "download the archive again"),
    ):
        if matches:
            raise StepError("archive_unsupported", f"{name} is {description}, which is not supported", fix=fix)
    if lower.endswith(".wpress"):
        raise damaged(name, "it does not start with the header of a .wpress archive")
    return Format.OTHER


def extract(path: Path, destination: Path, name: str | None = None, limits: Limits = DEFAULT_LIMITS) -> Extracted:
    """Extracts the archive into the destination. After an error the destination may hold a part of it; `name` is used in errors."""
    name = name or path.name
    kind = detect(path, name)
    if kind is Format.OTHER:
        raise StepError("archive_unsupported", f"{name} is not a zip or tar archive", fix="use zip, or tar with gzip, bzip2, xz, zstd or lz4")
    if kind is Format.WPRESS and not limits.wpress:
        message = f"{name} is an All-in-One WP Migration archive (.wpress), which holds a whole site"
        raise StepError("archive_unsupported", message, fix="import it: vt sites import SITE FILE.wpress")
    destination.mkdir(parents=True, exist_ok=True)
    tree = _Tree(destination.resolve(), name, limits)
    try:
        {Format.ZIP: _read_zip, Format.TAR: _read_tar, Format.WPRESS: _read_wpress}[kind](path, tree)
        return tree.finish()
    except (FileExistsError, NotADirectoryError, IsADirectoryError) as error:
        raise damaged(name, f"{tree.last_entry!r} is both a file and a directory") from error
    except OSError as error:
        if error.errno == errno.ENAMETOOLONG:
            raise tree.unsafe(tree.last_entry[:200], "has a name that is too long") from error
        raise


def _has_tar_checksum(head: bytes) -> bool:
    stated = re.fullmatch(rb" *([0-7]+)[ \0]*", head[148:156])
    return len(head) >= 512 and stated is not None and int(stated[1], 8) == sum(head[:148]) + 8 * 32 + sum(head[156:512])


class _Tree:
    """The files written so far. Every path and size is checked here, whatever the archive's format."""

    def __init__(self, root: Path, name: str, limits: Limits) -> None:
        self.name, self.last_entry = name, ""
        self._root, self._limits = root, limits
        self._free = shutil.disk_usage(root).free - limits.reserved_bytes
        self._entries = self._files = self._bytes = 0
        self._links: dict[Path, str] = {}
        self._skipped: list[str] = []
        self._directory = root

    def unsafe(self, entry: str, problem: str) -> StepError:
        return StepError("archive_unsafe", f"the entry {entry!r} of {self.name} {problem}", fix="create the archive again without this entry")

    def require_space(self, size: int) -> None:
        if self._bytes + size > self._limits.max_bytes:
            message = f"{self.name} expands to more than the limit of {self._limits.max_bytes:,} bytes"
            raise StepError("archive_too_large", message, fix="leave out old backups and caches, or copy the uploads separately over SFTP")
        if self._bytes + size > self._free:
            message = f"the host's disk is too full to extract {self.name}: {max(self._free, 0) >> 20} MiB are available"
            raise StepError("disk_full", message, fix="free disk space on the host, then retry")

    def directory(self, entry: str) -> None:
        if target := self._target(entry):
            self._create_directory(target)

    def file(self, entry: str, content: Iterable[bytes], size: int, mode: int, modified: float) -> None:
        """`size` is 0 if it is not known beforehand."""
        if not (target := self._target(entry)):
            return
        self.require_space(size)
        self._create_directory(target.parent)
        target.unlink(missing_ok=True)
        with target.open("xb") as out:
            for chunk in content:
                self.require_space(len(chunk))
                self._bytes += out.write(chunk)
            os.fchmod(out.fileno(), 0o755 if mode & 0o100 else 0o644)
        if 0 < modified < 1 << 33:
            os.utime(target, (modified, modified))
        self._files += 1

    def hard_link(self, entry: str, original: str) -> None:
        source = self._target(original)
        if not source or not self._contains(source) or not source.is_file():
            raise self.unsafe(entry, f"is a link to {original!r}, which is not a file in the archive")
        with source.open("rb") as file:
            status = os.fstat(file.fileno())
            self.file(entry, _chunks(file), status.st_size, status.st_mode, status.st_mtime)

    def symbolic_link(self, entry: str, points_to: str) -> None:
        if target := self._target(entry):
            if points_to.startswith("/") and self._limits.skip_foreign:
                self._skipped.append(entry)
                return
            if not points_to or "\0" in points_to or (points_to.startswith("/") and not self._limits.own_backup):
                raise self.unsafe(entry, f"is a link to {points_to!r}, outside the archive")
            self._links[target] = points_to

    def special_file(self, entry: str) -> None:
        if self._limits.skip_foreign:
            self._skipped += [entry] if self._target(entry) else []
        elif not self._limits.own_backup:
            raise self.unsafe(entry, "is a device or a pipe")

    def finish(self) -> Extracted:
        for link, points_to in self._links.items():
            self.last_entry = str(link.relative_to(self._root))
            if any(parent in self._links for parent in link.parents):
                raise self.unsafe(self.last_entry, "is inside a symbolic link")
            self._create_directory(link.parent)
            link.symlink_to(points_to)
        for link in [link for link in self._links if self._limits.skip_foreign and not self._contains(link)]:
            link.unlink()
            del self._links[link]
            self._skipped.append(str(link.relative_to(self._root)))
        for link, points_to in self._links.items():
            if not self._limits.own_backup and not self._contains(link):
                for created in self._links:
                    created.unlink()
                raise self.unsafe(str(link.relative_to(self._root)), f"is a link to {points_to!r}, outside the archive")
        return Extracted(self._files, self._bytes, tuple(self._skipped))

    def _contains(self, path: Path) -> bool:
        try:
            return Path(os.path.realpath(path)).is_relative_to(self._root)
        except RecursionError:
            return False

    def _create_directory(self, directory: Path) -> None:
        if directory == self._directory:
            return
        current = self._root
        for part in directory.relative_to(self._root).parts:
            current /= part
            if current.is_symlink():
                # An earlier archive in the same destination created it.
                raise self.unsafe(self.last_entry, "is inside a symbolic link")
            if not current.is_dir():
                current.mkdir()
                current.chmod(0o755)
        self._directory = directory

    def _target(self, entry: str) -> Path | None:
        """Returns where the entry belongs, or None for the root itself and for macOS metadata."""
        self.last_entry = entry
        self._entries += 1
        if self._entries > self._limits.max_entries:
            message = f"{self.name} has more than the limit of {self._limits.max_entries:,} entries"
            raise StepError("archive_too_large", message, fix="leave out cache directories and old backups")
        parts = [part for part in entry.split("/") if part not in ("", ".")]
        if entry.startswith("/") or ".." in parts or "\0" in entry or re.match(r"[A-Za-z]:/", entry):
            raise self.unsafe(entry, "has a path outside the archive")
        if len(parts) > 100:
            raise self.unsafe(entry[:200], "is more than 100 directories deep")
        return self._root.joinpath(*parts) if parts and not any(_JUNK.fullmatch(part) for part in parts) else None


def _chunks(source: IO[bytes]) -> Iterator[bytes]:
    return iter(partial(source.read, _CHUNK), b"")


def _read_wpress(path: Path, tree: _Tree) -> None:
    tree.directory("wp-content")
    with decompressed(path, tree.name) as source:
        for entry in wpress.entries(source, tree.name):
            beside_content = entry.path in (wpress.PACKAGE, wpress.MULTISITE, wpress.DUMP) or entry.path.startswith("/")
            tree.file(entry.path if beside_content else f"wp-content/{entry.path}", entry.content, 0, 0o644, entry.modified)
            # The tree skips some files.
            for _ in entry.content:
                pass


def _read_zip(path: Path, tree: _Tree) -> None:
    try:
        with zipfile.ZipFile(path) as archive:
            tree.require_space(sum(entry.file_size for entry in archive.infolist()))
            for entry in archive.infolist():
                name, mode = _zip_name(entry), entry.external_attr >> 16
                if entry.flag_bits & 1:
                    raise StepError("archive_unsupported", f"{tree.name} is protected by a password", fix="create the archive without a password")
                if name.endswith("/"):
                    tree.directory(name)
                    continue
                with archive.open(entry) as source:
                    if stat.S_ISLNK(mode):
                        tree.symbolic_link(name, os.fsdecode(source.read(_MAX_LINK_BYTES)))
                    else:
                        tree.file(name, _chunks(source), entry.file_size, mode, time.mktime((*entry.date_time, 0, 0, -1)))
    except NotImplementedError as error:
        message = f"{tree.name} uses a zip feature that is not supported, such as Deflate64: {error}"
        raise StepError("archive_unsupported", message, fix="create the archive with `tar -czf` or `zip -r`") from error
    except (zipfile.BadZipFile, zlib.error, EOFError, ValueError) as error:
        raise damaged(tree.name, "the zip directory at its end is missing" if "not a zip file" in str(error) else error) from error
    except OSError as error:
        # A damaged offset makes zipfile seek before the start of the file.
        if error.errno in (None, errno.EINVAL):
            raise damaged(tree.name, error) from error
        raise


def _zip_name(entry: zipfile.ZipInfo) -> str:
    name = entry.filename
    if not entry.flag_bits & 0x800:
        # macOS and PHP write UTF-8 names without setting the flag for it.
        try:
            name = name.encode("cp437").decode("utf-8")
        except UnicodeError:
            pass
    return name.replace("\\", "/")


class _StrictHeader(tarfile.TarInfo):
    """tarfile treats a damaged or missing header as the end of the archive, which would drop the remaining files silently."""

    # Overriding frombuf would not work: Python versions with recent security fixes no longer call it.
    @classmethod
    def fromtarfile(cls, archive: tarfile.TarFile) -> Self:
        try:
            return super().fromtarfile(archive)
        except tarfile.HeaderError as error:
            kind = type(error).__name__
            if kind == "EOFHeaderError":
                raise
            truncated = kind in ("EmptyHeaderError", "TruncatedHeaderError")
            raise tarfile.ReadError("it ends unexpectedly" if truncated else f"a tar header is invalid ({error})") from error

    def _proc_member(self, archive: tarfile.TarFile) -> Self:
        if self.size < 0 or (not self.isreg() and self.size > _MAX_TAR_HEADER_BYTES):
            raise tarfile.ReadError(f"a tar header states a size of {self.size} bytes")
        return super()._proc_member(archive)  # type: ignore[misc,no-any-return]


def _read_tar(path: Path, tree: _Tree) -> None:
    with decompressed(path, tree.name) as source:
        try:
            with tarfile.open(fileobj=source, mode="r|", tarinfo=_StrictHeader, bufsize=1 << 16, encoding="utf-8") as archive:
                while entry := archive.next():
                    _read_tar_entry(archive, entry, tree)
                    archive.members.clear()  # type: ignore[attr-defined]  # tarfile would retain every header.
        except tarfile.TarError as error:
            raise damaged(tree.name, error) from error
        # The checksum of the compression follows the end of the tar.
        while source.read(_CHUNK):
            pass


def _read_tar_entry(archive: tarfile.TarFile, entry: tarfile.TarInfo, tree: _Tree) -> None:
    if entry.isdir():
        tree.directory(entry.name)
    elif entry.issym():
        tree.symbolic_link(entry.name, entry.linkname)
    elif entry.islnk():
        tree.hard_link(entry.name, entry.linkname)
    elif entry.isreg() and (content := archive.extractfile(entry)):
        tree.file(entry.name, _chunks(content), entry.size, entry.mode, entry.mtime)
    else:
        tree.special_file(entry.name)
