"""Reads the .wpress archives of All-in-One WP Migration as a stream.

An archive is a sequence of headers, each followed by a file's content. The fields of a header are text that is padded with zero bytes:

    name 255, stored size 14, modification time 12, directory 4096

Newer versions use the last 8 bytes for a checksum. The end block is all zeros, or has no name and holds the size and the CRC-32 of all that
precedes it. package.json comes first, and tells whether the files after it are encrypted or compressed.
"""

import bz2
import json
import os
import re
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

from vtsite.compression import damaged
from vtsite.errors import StepError

HEADER_BYTES = 4377
PACKAGE, MULTISITE, DUMP = "package.json", "multisite.json", "database.sql"
MAX_JSON_BYTES = 16 << 20

_HEADER = re.compile(rb"(?P<name>[^\0]+)\0*(?<=^.{255})(?P<size>\d+)\0*(?<=^.{269})(?P<time>-?\d*)\0*(?<=^.{281})(?P<directory>[^\0]*)", re.S)
_END = re.compile(rb"\0{255}(?P<size>\d*)\0*(?<=^.{4369})(?:\0{8}|(?P<checksum>[0-9a-fA-F]{8}))", re.S)
_CHUNK = 1 << 20
# The plugin compresses blocks of 512,000 bytes.
_MAX_BLOCK_BYTES = 8 << 20
_DECOMPRESSORS: dict[str, Any] = {"gzip": zlib.decompressobj, "bzip2": bz2.BZ2Decompressor}


@dataclass(frozen=True)
class Entry:
    # Relative to wp-content, except for the three files of the plugin.
    path: str
    modified: int
    # Must be read to its end before the next entry.
    content: Iterator[bytes]


def starts_archive(head: bytes) -> bool:
    return _HEADER.match(head[:HEADER_BYTES]) is not None


def entries(source: IO[bytes], name: str) -> Iterator[Entry]:
    """A missing end or a wrong checksum is raised after the last entry. `name` is used in errors."""
    reader = _Reader(source, name)
    has_package, compression = False, None
    while True:
        offset, checksum = reader.offset, reader.checksum
        block = reader.read(HEADER_BYTES, "before its end block")
        if end := _END.fullmatch(block):
            break
        if not (header := _HEADER.match(block)):
            raise damaged(name, f"there is no file header at byte {offset}")
        directory = os.fsdecode(header["directory"]).replace("\\", "/")
        path, size = ("" if directory in ("", ".") else f"{directory}/") + os.fsdecode(header["name"]), int(header["size"])
        where = f"inside {path[:200]!r}"
        if path == PACKAGE:
            text = reader.read(min(size, MAX_JSON_BYTES + 1), where)
            has_package, compression, content = True, _compression(parse_json(text, PACKAGE, name), name), iter([text])
        elif compression and path != MULTISITE:
            content = _decompress(reader, size, _DECOMPRESSORS[compression], where)
        else:
            content = reader.chunks(size, where)
        yield Entry(path, int(header["time"].strip(b"-") or 0), content)
    if end["checksum"] and (int(end["size"] or 0), int(end["checksum"], 16)) != (offset, checksum):
        raise damaged(name, "its content does not have the checksum that its end block states")
    if source.read(1):
        raise damaged(name, f"data follows the end block at byte {offset}")
    if not has_package:
        raise damaged(name, f"it has no {PACKAGE}")


def parse_json(text: bytes, file: str, name: str) -> dict[str, Any]:
    if len(text) > MAX_JSON_BYTES:
        raise damaged(name, f"its {file} is larger than {MAX_JSON_BYTES >> 20} MiB")
    try:
        value = json.loads(text)
    except (ValueError, RecursionError):
        value = None
    if not isinstance(value, dict):
        raise damaged(name, f"its {file} is not a JSON object")
    return value


def _compression(package: dict[str, Any], name: str) -> str | None:
    """Raises if the files cannot be read."""
    if package.get("Encrypted") or package.get("EncryptedSignature"):
        raise StepError("archive_unsupported", f"{name} is protected by a password", "export the site again without a password")
    stated = package.get("Compression")
    kind = str(stated.get("Type")) if isinstance(stated, dict) and stated.get("Enabled") else None
    if kind is not None and kind not in _DECOMPRESSORS:
        message = f"{name} uses the compression {kind[:20]!r}, which is not supported"
        raise StepError("archive_unsupported", message, "export the site again with gzip, bzip2 or no compression")
    return kind


class _Reader:
    def __init__(self, source: IO[bytes], name: str) -> None:
        self._source, self.name = source, name
        self.offset = self.checksum = 0

    def read(self, size: int, where: str) -> bytes:
        data = self._source.read(size)
        if len(data) < size:
            raise damaged(self.name, f"it ends {where}")
        self.offset += size
        self.checksum = zlib.crc32(data, self.checksum)
        return data

    def chunks(self, size: int, where: str) -> Iterator[bytes]:
        for start in range(0, size, _CHUNK):
            yield self.read(min(_CHUNK, size - start), where)


def _decompress(reader: _Reader, size: int, new_decompressor: Any, where: str) -> Iterator[bytes]:
    """Each block is compressed separately, and follows its length in four bytes."""
    end, invalid = reader.offset + size, damaged(reader.name, f"a compressed block {where} is invalid")
    while reader.offset < end:
        length = int.from_bytes(reader.read(4, where), "big")
        if length > min(_MAX_BLOCK_BYTES, end - reader.offset):
            raise invalid
        block, decompressor = reader.read(length, where), new_decompressor()
        try:
            data = decompressor.decompress(block, _MAX_BLOCK_BYTES)
        except (zlib.error, OSError) as error:
            raise invalid from error
        if not decompressor.eof:
            raise invalid
        yield data
