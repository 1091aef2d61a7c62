"""Reverses what All-in-One WP Migration does to a site when it exports it.

The export replaces the table prefix with a placeholder, and moves the active plugins and theme from the database to package.json and
multisite.json. The root .htaccess is in package.json too.
"""

import base64
import os
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

import pymysql

from vtsite import disk_space, network, sqldump, wpress
from vtsite.compression import damaged, decompressed, first_bytes
from vtsite.database import execute, quote
from vtsite.errors import StepError
from vtsite.import_files import Warn, name_all
from vtsite.import_source import Source
from vtsite.model import from_json

_NAME = "the export of All-in-One WP Migration"
_PLACEHOLDER = b"SERVMASK_PREFIX_"
# In the exports of some networks, the placeholder also marks the global tables and those of the main site.
_NETWORK_PLACEHOLDER = _PLACEHOLDER + b"(?:mainsite_|basesite_)?"
_STRING_OR_EMPTY_BLOB = re.compile(rb"'[^'\\]*(?:\\.[^'\\]*)*'|(?<=[(,])0x(?=[,)])", re.S)
_OMISSIONS = {
    "NoSpamComments": "spam comments",
    "NoPostRevisions": "post revisions",
    "NoMedia": "the media library",
    "NoThemes": "themes",
    "NoInactiveThemes": "inactive themes",
    "NoMustUsePlugins": "must-use plugins",
    "NoPlugins": "plugins",
    "NoInactivePlugins": "inactive plugins",
    "NoDatabase": "the database",
}


# The members of these classes have the names of the plugin's JSON. Older versions lack many of them.
@dataclass(frozen=True)
class _Database:
    Prefix: str | None = None
    Charset: str = ""
    ExcludedTables: tuple[str, ...] = ()


@dataclass(frozen=True)
class _WordPress:
    Version: str = ""
    Content: str = ""
    UploadsURL: str = ""


@dataclass(frozen=True)
class _Site:
    BlogID: int | None = None
    SiteURL: str = ""
    HomeURL: str = ""
    Plugins: tuple[str, ...] | None = None
    Template: str | None = None
    Stylesheet: str | None = None


@dataclass(frozen=True, repr=False)
class _Package(_Site):
    Database: _Database = _Database()
    WordPress: _WordPress = _WordPress()
    Server: dict[str, str] = field(default_factory=dict)
    Replace: dict[str, tuple[str, ...]] = field(default_factory=dict)


@dataclass(frozen=True)
class _Multisite:
    Network: bool = False
    Sites: tuple[_Site, ...] = ()
    Plugins: tuple[str, ...] = ()


class Export:
    def __init__(self, source: Source, package: _Package, multisite: _Multisite | None) -> None:
        self._source, self._package, self._multisite = source, package, multisite
        self._converted = False

    @property
    def urls(self) -> tuple[str, ...]:
        return (self._package.HomeURL, self._package.SiteURL)

    @property
    def charset(self) -> str | None:
        """The plugin writes "undefined" for a site without DB_CHARSET."""
        charset = self._package.Database.Charset.lower()
        return charset if re.fullmatch(r"(?!undefined)[a-z0-9]+", charset) else None

    @property
    def wordpress_version(self) -> str:
        return self._package.WordPress.Version

    @property
    def moved(self) -> dict[str, str]:
        """The archive has the standard layout, whatever the site's was. Returns the new URL paths by the old ones."""
        home, uploads = self._package.HomeURL.rstrip("/") + "/", self._package.WordPress.UploadsURL
        old = uploads.removeprefix(home).strip("/")
        if not uploads.startswith(home) or old.endswith("wp-content/uploads") or not re.fullmatch(r"[\w./-]+", old):
            return {}
        content = re.split(r"[/\\]", self._package.WordPress.Content)[-1]
        return {content: "wp-content"} if old == f"{content}/uploads" else {old: "wp-content/uploads"}

    def convert_dump(self, target: Path, warn: Warn) -> Path:
        """Returns the dump to load. One that the plugin wrote is converted to `target`, with the same line numbers."""
        dump = self._source.dump
        if b"`" + _PLACEHOLDER not in first_bytes(dump.path, dump.name, 1 << 16):
            return dump.path
        stated = (self._package.Database.Prefix, self._source.config.table_prefix, "wp_")
        prefix = next(prefix for prefix in stated if prefix is not None)
        if not re.fullmatch(r"\w{0,64}", prefix, re.A):
            raise damaged(_NAME, f"WordPress does not accept its table prefix {prefix[:100]!r}")
        disk_space.require(target.parent, dump.path.stat().st_size, "convert the SQL dump")
        charset = self.charset or self._source.config.charset or "utf8"
        convert, remaining = _LineConverter(prefix, self._multisite is not None), 0
        with decompressed(dump.path, dump.name) as source, target.open("wb") as out:
            # The rows have the character set of the site's connection, which the dump does not state.
            out.write(b"" if charset.startswith("utf8") else f"SET NAMES {charset}; ".encode())
            for line in map(convert, iter(partial(source.readline, sqldump.MAX_STATEMENT_BYTES), b"")):
                remaining += _PLACEHOLDER in line
                out.write(line)
        if remaining:
            warn(f"{remaining} rows have the text {_PLACEHOLDER.decode()} outside a table name or key; it was not replaced")
        self._converted = True
        return target

    def activate_extensions(self, connection: "pymysql.Connection[Any]", prefix: str, charset: str) -> None:
        if not self._converted:
            return
        # PHP counts the bytes that it receives.
        encoding = "cp1252" if charset == "latin1" else "utf-8"
        blogs = {blog.id: blog.table_prefix for blog in network.blogs(connection, prefix)}
        sites = [(blogs.get(site.BlogID or 0), site) for site in self._multisite.Sites] if self._multisite else []
        for own, site in ((prefix, self._package), *sites):
            plugins = None if site.Plugins is None else _serialized(dict(enumerate(site.Plugins)), encoding)
            for name, value in (("active_plugins", plugins), ("template", site.Template), ("stylesheet", site.Stylesheet)):
                if own is not None and value is not None:
                    upsert = f"INSERT INTO {quote(own + 'options')} (option_name, option_value) VALUES (%s, %s)"
                    execute(connection, f"{upsert} ON DUPLICATE KEY UPDATE option_value = VALUES(option_value)", (name, value))
        if self._multisite and blogs:
            for (number,) in execute(connection, f"SELECT id FROM {quote(prefix + 'site')}"):
                # The value of each is the time of its activation.
                plugins = _serialized(dict.fromkeys(self._multisite.Plugins, 1), encoding)
                network.store_setting(connection, prefix, number, "active_sitewide_plugins", plugins)


def take(source: Source, warn: Warn) -> Export | None:
    """Removes the plugin's JSON files from the tree and writes its .htaccess. Returns None if the source is not such an export."""
    top = source.content.parent
    # The second place is that of an archive that another tool has extracted.
    for directory in (top, source.content):
        values = _read_json(directory / wpress.PACKAGE, strict=False)
        if values and "SiteURL" in values and "HomeURL" in values:
            break
    else:
        return None
    of_network = _read_json(directory / wpress.MULTISITE, strict=True)
    try:
        package = from_json(_Package, _normalized(values))
        multisite = None if of_network is None else from_json(_Multisite, _normalized(of_network))
        rules = base64.b64decode(package.Server.get(".htaccess", ""))
    except ValueError as error:
        raise damaged(_NAME, str(error).lstrip("_")) from None
    if multisite and not multisite.Network:
        message = f"{_NAME} holds selected sites of a multisite network, which is not supported"
        raise StepError("multisite_unsupported", message, "export the whole network")
    for name in (wpress.PACKAGE, wpress.MULTISITE):
        (directory / name).unlink(missing_ok=True)
    if rules and not source.htaccess and not os.path.lexists(top / ".htaccess"):
        (top / ".htaccess").write_bytes(rules)
    name_all(warn, "the export was made without", (what for option, what in _OMISSIONS.items() if values.get(option)))
    name_all(warn, "the export was made without the tables", package.Database.ExcludedTables)
    if replacements := len(package.Replace.get("OldValues", ())):
        warn(f"did not apply the export's {replacements} find-and-replace rules; use `vt sites wp SITE -- search-replace OLD NEW`")
    if package.Server.get("web.config"):
        warn("left out web.config, which only IIS reads")
    return Export(source, package, multisite)


class _LineConverter:
    """The plugin writes each row as one line. In rows, only the names of options and the keys of user metadata have the placeholder."""

    def __init__(self, prefix: str, of_network: bool) -> None:
        self._prefix, placeholder = prefix.encode(), _NETWORK_PLACEHOLDER if of_network else _PLACEHOLDER
        self._placeholder = re.compile(placeholder)
        self._key = re.compile(rb"INSERT INTO `" + placeholder + rb"(?:(?:\d+_)?options|usermeta)` VALUES \((?:'?\d+'?, ?){1,2}'" + _PLACEHOLDER)

    def __call__(self, line: bytes) -> bytes:
        if not line.startswith(b"INSERT INTO `"):
            return self._placeholder.sub(self._prefix, line)
        if line.startswith(_PLACEHOLDER, len(b"INSERT INTO `")):
            line = self._placeholder.sub(self._prefix, line, 2 if self._key.match(line) else 1)
        if b"0x," in line or b"0x)" in line:
            # The plugin writes an empty BLOB as 0x, which is not SQL.
            line = _STRING_OR_EMPTY_BLOB.sub(lambda token: b"''" if token[0] == b"0x" else token[0], line)
        return line


def _read_json(file: Path, strict: bool) -> dict[str, Any] | None:
    if file.is_symlink() or not file.is_file():
        return None
    with file.open("rb") as source:
        text = source.read(wpress.MAX_JSON_BYTES + 1)
    return wpress.parse_json(text, file.name, _NAME) if strict or b"SiteURL" in text.replace(b"\0", b"") else None


def _normalized(values: Mapping[str, Any]) -> dict[str, Any]:
    """PHP writes false for a missing option, numbers as strings, an empty object as a list, and a list with gaps as an object."""
    result: dict[str, Any] = {}
    for name, value in values.items():
        if name in ("Plugins", "Sites") and isinstance(value, (dict, list)):
            items = value.values() if isinstance(value, dict) else value
            result[name] = [_normalized(item) if isinstance(item, dict) else item for item in items]
        elif name in ("Database", "WordPress", "Server", "Replace") and isinstance(value, dict):
            result[name] = {key: item for key, item in value.items() if item is not None and item is not False}
        elif name == "BlogID" and isinstance(value, str) and value.isdecimal():
            result[name] = int(value)
        elif value is not False and value != []:
            result[name] = value
    return result


def _serialized(array: Mapping[Any, Any], encoding: str) -> str:
    def scalar(value: int | str) -> str:
        return f"i:{value};" if isinstance(value, int) else f's:{len(value.encode(encoding, "replace"))}:"{value}";'

    return f"a:{len(array)}:{{{''.join(scalar(key) + scalar(value) for key, value in array.items())}}}"
