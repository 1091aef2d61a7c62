"""Joins the dumps of a Duplicator package that has several, such as one for each table."""

import json
import re
from functools import partial
from pathlib import Path

from vtsite import disk_space
from vtsite.compression import decompressed
from vtsite.errors import StepError

_MAX_DESCRIPTOR_BYTES = 16 << 20
_CHUNK = 16 << 20


def join_dumps(web_root: Path) -> None:
    """Replaces the parts with one file, in the order in which Duplicator's installer runs them."""
    for directory in sorted(web_root.glob("dup-installer/dup_descriptors_*/db_dumps")):
        if not directory.is_dir() or directory.resolve() != web_root.resolve() / directory.relative_to(web_root):
            continue
        files = (path for path in sorted(directory.iterdir()) if path.is_file() and not path.is_symlink())
        parts = {_name(path.name): path for path in files if re.search(r"\.sql(\.gz)?$", path.name)}
        order = _listed(directory.with_name("archive.txt")) or list(parts)
        if differing := sorted(set(order) ^ set(parts)):
            message = f"the SQL dumps of the Duplicator package differ from those that it lists: {', '.join(differing[:5])}"
            raise StepError("archive_incomplete", message, "create the package again")
        if len(parts) > 1:
            _join([parts[name] for name in dict.fromkeys(order)], directory / "joined")


def _name(file: str) -> str:
    return file.rpartition("/")[2].removesuffix(".gz")


def _listed(descriptor: Path) -> list[str]:
    if descriptor.is_symlink() or not descriptor.is_file():
        return []
    with descriptor.open("rb") as file:
        try:
            return [_name(str(name)) for name in json.loads(file.read(_MAX_DESCRIPTOR_BYTES))["dbInfo"]["dumpFiles"]]
        except (ValueError, KeyError, TypeError, RecursionError):
            # Older versions list no files.
            return []


def _join(parts: list[Path], partial_file: Path) -> None:
    partial_file.unlink(missing_ok=True)
    with partial_file.open("xb") as out:
        for part in parts:
            with decompressed(part, part.name) as source:
                for chunk in iter(partial(source.read, _CHUNK), b""):
                    disk_space.require(partial_file.parent, len(chunk), "join the SQL dumps")
                    out.write(chunk)
            out.write(b"\n")
            part.unlink()
    partial_file.replace(partial_file.with_suffix(".sql"))
