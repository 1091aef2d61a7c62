"""Finds a WordPress site in the files that a user uploaded."""

import os
import re
import shutil
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from vtsite import archive, custom_config, export, import_duplicator, old_config, sqldump
from vtsite.compression import first_bytes
from vtsite.errors import StepError
from vtsite.old_config import OldConfig

_UPDRAFT_PART = re.compile(r"(?P<set>backup_[\d-]{15}_.*_[0-9a-f]{12})-(?P<part>plugins|themes|uploads|mu-plugins|others|wpcore)\d*( ?\(\d+\))?\.zip")
_DUMP_NAME = re.compile(r".*(\.(sql|mysql|dump)(\.(gz|bz2|xz|zst|lz4))?|-db(\.gz)?(\.crypt)?)|.*database.*\.txt", re.I)
_ARCHIVE_NAME = re.compile(r".*\.(zip|tar|tgz|tbz2?|txz|tzst|tar\.\w+|wpress|daf)", re.I)
_CONTENT_PARTS = ("plugins", "themes", "uploads")
_CODE_DIRECTORIES = ("plugins", "themes", "mu-plugins", "wp-admin", "wp-includes", "vendor", "node_modules")
_LIMITS = archive.Limits(skip_foreign=True, wpress=True)
# Duplicator moves wp-config.php and .htaccess out of the way of its installer.
_DUPLICATOR_ORIGINALS = ("dup-installer/original_files_*", "dup-installer/dup_descriptors_*/orig_files")
_CONFIG = ("wp-config.php", "dup-wp-config-arc__*.txt", *(f"{place}/source_site_wpconfig" for place in _DUPLICATOR_ORIGINALS))
_HTACCESS = (".htaccess", ".htaccess__*", "htaccess.orig", *(f"{place}/source_site_htaccess" for place in _DUPLICATOR_ORIGINALS))


@dataclass(frozen=True)
class Upload:
    name: str
    path: Path


@dataclass(frozen=True)
class Source:
    # Holds one directory for each extracted archive.
    tree: Path
    content: Path
    # None if the archive has only wp-content.
    web_root: Path | None
    dump: Upload
    # Every SQL dump in the tree. None of them may end up in a web root.
    dumps: tuple[Path, ...]
    # None if the archive has no wp-config.php.
    config_file: Path | None
    config: OldConfig
    # WordPress core: the web root, or a directory in it.
    core: Path | None
    htaccess: Path | None
    # The content of wp-config-custom.php, if the archive is a backup of vt.
    custom_config: str | None
    # Links that lead out of the archive, pipes and devices.
    skipped: tuple[str, ...]


def unpack(uploads: Sequence[Upload], directory: Path, limits: archive.Limits = _LIMITS) -> Source:
    """Extracts the uploads into an empty directory that only the caller can write, and locates the site."""
    skipped: list[str] = []
    # UpdraftPlus does not back up wp-config.php.
    separate_config = next((upload for upload in uploads if upload.name == "wp-config.php"), None)
    separate_dumps = [upload for upload in uploads if upload != separate_config and not _extract(upload, directory, limits, skipped)]
    content = _find_content(directory)
    # Hosting panels put the files and the database into archives of their own, inside one outer archive.
    nested = [path for path in _files(directory, skip=content) if _ARCHIVE_NAME.fullmatch(path.name)]
    if content is None or not (separate_dumps or _find_dumps(directory)):
        for path in nested:
            if content is None or re.search("sql|db|database", path.name, re.I):
                _extract(Upload(path.name, path), directory, limits, skipped)
                path.unlink()
        content = content or _find_content(directory)
    if content is None:
        names = ", ".join(upload.name for upload in uploads)
        raise StepError("archive_incomplete", f"there is no wp-content directory in {names}", "include wp-content or the whole web root")
    if separate_config:
        (content.parent / "wp-config.php").unlink(missing_ok=True)
        shutil.copyfile(separate_config.path, content.parent / "wp-config.php")
    return _describe(directory, content, separate_dumps, skipped)


def _describe(tree: Path, content: Path, separate_dumps: Sequence[Upload], skipped: Sequence[str]) -> Source:
    top = content.parent
    # WordPress also looks one level above the web root.
    config_file = _first_file(top, _CONFIG, tree) or _first_file(top.parent, _CONFIG[:1], tree)
    config = old_config.read(config_file, tree) if config_file else OldConfig()
    places = (top, *(_subdirectories(top) if top != tree and (top / "wp-config.php").is_file() else ()))
    core = next((place for place in places if _is_file(place / "wp-includes/version.php")), None)
    import_duplicator.join_dumps(top)
    dumps = _find_dumps(tree)
    return Source(
        tree=tree,
        content=content,
        web_root=top if core else None,
        dump=_choose_dump(separate_dumps, dumps, content, tree, config.strings.get("DB_NAME")),
        dumps=tuple(dumps),
        config_file=config_file,
        config=config,
        core=core,
        htaccess=_first_file(top, _HTACCESS, tree),
        custom_config=old_config.text_of(top.parent / custom_config.NAME, tree) if top.name == export.WEB_ROOT else None,
        skipped=tuple(skipped),
    )


def _extract(upload: Upload, directory: Path, limits: archive.Limits, skipped: list[str]) -> bool:
    """Returns False if the file is an SQL dump."""
    if archive.detect(upload.path, upload.name) is archive.Format.OTHER and _is_dump(upload):
        return False
    directory.mkdir(parents=True, exist_ok=True)
    if updraft := _UPDRAFT_PART.fullmatch(upload.name):
        target = directory / updraft["set"] / ("" if updraft["part"] == "wpcore" else "wp-content")
    else:
        target = directory / str(len(os.listdir(directory)))
    if target.resolve() != directory.resolve() / target.relative_to(directory):
        raise StepError("archive_unsafe", f"another archive of the set replaced the directory of {upload.name} with a link")
    skipped += archive.extract(upload.path, target, upload.name, limits).skipped
    return True


def _is_dump(upload: Upload) -> bool:
    return sqldump.looks_like_dump(first_bytes(upload.path, upload.name, 1 << 16))


def _is_file(path: Path) -> bool:
    return path.is_file() and not path.is_symlink()


def _subdirectories(directory: Path) -> list[Path]:
    return sorted(Path(entry.path) for entry in os.scandir(directory) if entry.is_dir(follow_symlinks=False)) if directory.is_dir() else []


def _find_content(directory: Path) -> Path | None:
    """Returns the shallowest wp-content. Deeper ones belong to staging copies or to the test data of plugins."""
    level = _subdirectories(directory)
    unnamed: Path | None = None
    while level:
        if found := [path for path in level if path.name == "wp-content"]:
            if len(found) > 1:
                names = " and ".join(display(path, directory) for path in found[:5])
                raise StepError("archive_ambiguous", f"the upload holds more than one site: {names}", "create an archive of one site")
            return found[0]
        # The archive may have been created inside wp-content.
        unnamed = unnamed or next((path for path in level if sum((path / part).is_dir() for part in _CONTENT_PARTS) >= 2), None)
        if unnamed and _is_renamed_content(unnamed):
            return unnamed
        level = [child for path in level if path != unnamed for child in _subdirectories(path)]
    return unnamed


def _is_renamed_content(path: Path) -> bool:
    """Bedrock's is web/app. The wp-content of its core, in web/wp, is not the site's."""
    return (path.parent / "wp-config.php").is_file()


def _files(directory: Path, skip: Path | None = None) -> Iterator[Path]:
    """Lists regular files, shallowest first, outside the directories that hold code."""
    pending = deque(_subdirectories(directory))
    while pending:
        for entry in sorted(os.scandir(pending.popleft()), key=lambda entry: entry.name):
            if entry.is_file(follow_symlinks=False):
                yield Path(entry.path)
            elif entry.is_dir(follow_symlinks=False) and entry.name not in _CODE_DIRECTORIES and Path(entry.path) != skip:
                pending.append(Path(entry.path))


def _find_dumps(directory: Path) -> list[Path]:
    # A dump among the uploads is a download that the site offers, or an old backup of a plugin.
    named = [path for path in _files(directory) if _DUMP_NAME.fullmatch(path.name) and "uploads" not in path.relative_to(directory).parts]
    return [path for path in named if path.stat().st_size and (path.suffix == ".crypt" or _is_dump(Upload(path.name, path)))]


def _choose_dump(separate: Sequence[Upload], found: Sequence[Path], content: Path, directory: Path, database: str | None) -> Upload:
    # The backup of a hosting account has a dump for each of its databases, in one directory.
    if len({path.parent for path in found}) == 1 and content.parent not in found[0].parents:
        found = [path for path in found if path.name.partition(".")[0] == database] or found
    beside_site = [path for path in found if content.parent not in path.parents]
    outside_content = [path for path in found if content not in path.parents]
    candidates = separate or [Upload(display(path, directory), path) for path in beside_site or outside_content or found]
    if not candidates:
        raise StepError("archive_incomplete", "the upload holds no SQL dump", "add the dump as a second file: vt sites import SITE ARCHIVE DUMP.sql")
    if len(candidates) > 1:
        names = ", ".join(candidate.name for candidate in candidates[:5])
        raise StepError("archive_ambiguous", f"the upload holds several SQL dumps: {names}", "name one: vt sites import SITE ARCHIVE DUMP.sql")
    archive.detect(candidates[0].path, candidates[0].name)
    return candidates[0]


def _first_file(directory: Path, patterns: Sequence[str], tree: Path) -> Path | None:
    found = (path for pattern in patterns for path in sorted(directory.glob(pattern)))
    return next((path for path in found if path.is_file() and path.resolve().is_relative_to(tree.resolve())), None)


def display(path: Path, directory: Path) -> str:
    return "/".join(path.relative_to(directory).parts[1:])
