"""Reads the wp-config.php of an archive or backup as text, with the files that it includes. Its values are secrets; its names are not."""

import codecs
import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from vtsite import dotenv, network, php_source
from vtsite.credentials import SALTS
from vtsite.errors import StepError
from vtsite.php_source import Statement

MAX_FILE_BYTES = 1 << 20
MAX_FILES = 10

# vt sets these on every site, so their loss is not worth a warning.
_STANDARD = re.compile(r"DB_(NAME|USER|PASSWORD|HOST|CHARSET|COLLATE)|ABSPATH|WP_(HOME|SITEURL)|" + "|".join(network.CONSTANTS))
_OF_THE_HOST = re.compile(
    r"(VT|DB|FS|FTP|MYSQL|WP_REDIS|WP_PROXY|WPE|PWP)_\w+|(WP_CONTENT|CONTENT|WP_PLUGIN|WPMU_PLUGIN|WP_TEMP|WP_LANG)_(DIR|URL)|UPLOADS|PLUGINDIR"
    r"|WP_CACHE|WPCACHEHOME|(DISABLE|ALTERNATE)_WP_CRON|DISALLOW_FILE_MODS|WP_ENVIRONMENT_TYPE|WP_HTTP_BLOCK_EXTERNAL|WP_ACCESSIBLE_HOSTS"
    r"|COOKIE_DOMAIN|\w*COOKIE_?PATH|FORCE_SSL_\w+|WP_(MAX_)?MEMORY_LIMIT|RELOCATE|SUNRISE|NOBLOGREDIRECT|WP_ALLOW_REPAIR"
)
_HOST_PATH = re.compile(r"""['"](/(home\d*|homepages|var|srv|usr|opt|etc|tmp|mnt|nas|www|data|bitnami)/|[A-Z]:[\\/])""")
_PLAIN_TOKEN = re.compile(r"true|false|null|array|serialize|json_encode|\d[\w.]*|=>|[-+*/|&~.,()\[\]]", re.I | re.A)
_NAME = re.compile(r"[\w\\-]{1,100}", re.A)
_INCLUDES = ("require", "require_once", "include", "include_once")


@dataclass(repr=False)
class OldConfig:
    table_prefix: str | None = None
    # PHP expressions of literals, by name. None if the value or the definition depends on code.
    definitions: dict[str, str | None] = field(default_factory=dict)
    # Where the files have code other than definitions.
    other_code: list[str] = field(default_factory=list)
    unused_variables: set[str] = field(default_factory=set)
    strings: dict[str, str] = field(default_factory=dict)

    @property
    def charset(self) -> str | None:
        charset = self.strings.get("DB_CHARSET", "").lower()
        return charset if re.fullmatch(r"[a-z0-9]+", charset) else None

    @property
    def home(self) -> str | None:
        return self.strings.get("WP_HOME")

    @property
    def salts(self) -> dict[str, str]:
        return {name: self.strings[name] for name in SALTS if name in self.strings}

    @property
    def constants(self) -> dict[str, str]:
        """The site's own constants."""
        of_the_host = set(self.of_the_host)
        return {name: value for name, value in self._own().items() if value and name not in of_the_host}

    @property
    def of_the_host(self) -> list[str]:
        return [name for name, value in self._own().items() if _OF_THE_HOST.fullmatch(name) or _HOST_PATH.search(value or "")]

    @property
    def computed(self) -> list[str]:
        return [name for name, value in self._own().items() if value is None and not _OF_THE_HOST.fullmatch(name)]

    def flag(self, name: str) -> bool | None:
        """None if the value depends on code."""
        value = self.definitions.get(name, "false")
        return None if value is None else value.lower() not in ("false", "0", "null", "''", "'0'")

    def _own(self) -> dict[str, str | None]:
        return {name: value for name, value in self.definitions.items() if name not in SALTS and not _STANDARD.fullmatch(name)}


def read(file: Path, tree: Path) -> OldConfig:
    """Reads no file outside `tree`, which only the caller may be able to write."""
    reader = _Reader(tree, dotenv.parse(text_of(file.parent / ".env", tree) or text_of(file.parent.parent / ".env", tree) or ""))
    reader.include(file)
    return reader.config


def text_of(file: Path, tree: Path) -> str | None:
    if not os.path.isfile(file) or not file.resolve().is_relative_to(tree.resolve()):
        return None
    with open(file, "rb") as source:
        data = source.read(MAX_FILE_BYTES + 1)
    if len(data) > MAX_FILE_BYTES:
        raise StepError("archive_too_large", f"{file.name} is larger than {MAX_FILE_BYTES >> 20} MiB", "remove what is not configuration from it")
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16", "replace")
    return data.decode("utf-8-sig", "surrogateescape")


def defined_names(tokens: Sequence[str]) -> list[str]:
    words = [token.lower() for token in tokens]
    calls = [php_source.string(tokens[at + 2]) for at in range(len(tokens) - 2) if words[at : at + 2] == ["define", "("]]
    return [name for name in (*calls, *(tokens[1:2] if words[0] == "const" else ())) if name and _NAME.fullmatch(name)]


class _Reader:
    def __init__(self, tree: Path, variables: Mapping[str, str | None]) -> None:
        self._tree, self._variables, self._files = tree, variables, 0
        self.config = OldConfig(unused_variables={name for name in variables if not _STANDARD.fullmatch(name)})

    def include(self, file: Path) -> bool:
        if self._files >= MAX_FILES or (text := text_of(file, self._tree)) is None:
            return False
        self._files += 1
        for statement in php_source.statements(text):
            if not self._accept(statement, file):
                self.config.other_code.append(f"{file.name}:{statement.line}")
        return True

    def _accept(self, statement: Statement, file: Path) -> bool:
        tokens = statement.tokens[2:] if statement.tokens[:3] == ("Config", "::", "define") else statement.tokens
        keyword = tokens[0].lower()
        if names := defined_names(tokens):
            plain = (keyword == "define" and tokens[3:4] == (",",)) or (keyword == "const" and tokens.count("=") == 1)
            for name in names:
                self._define(name, self._value(tokens[3:] if keyword == "const" else tokens[4:-1]), plain and not statement.conditional)
            return True
        if tokens[:2] == ("$table_prefix", "="):
            self.config.table_prefix = _joined(self._value(tokens[2:]))
            return True
        if keyword in _INCLUDES:
            path = "".join(php_source.string(token) or "" for token in tokens).lstrip("/")
            if path.endswith("wp-settings.php"):
                return True
            base = file.parent.parent if tokens.count("dirname") > tokens.count("__FILE__") else file.parent
            return not statement.conditional and not path.endswith("autoload.php") and self.include(base / path)
        return keyword in ("use", "declare")

    def _define(self, name: str, value: Sequence[str], certain: bool) -> None:
        """As in PHP, the first definition wins. A database's character set is the same under every condition."""
        if name in self.config.definitions:
            return
        known = bool(value) and (certain or name == "DB_CHARSET")
        self.config.definitions[name] = " ".join(value) if known else None
        if known and (text := _joined(value)) is not None:
            self.config.strings[name] = text

    def _value(self, tokens: Sequence[str]) -> list[str]:
        """Returns the tokens of an expression of literals, or none."""
        match tokens:
            case ["env" | "getenv", "(", name, ")", *rest] | ["$_ENV", "[", name, "]", *rest] if not rest or rest[0] in ("?:", "??"):
                variable = php_source.string(name) or ""
                self.config.unused_variables.discard(variable)
                value = self._variables.get(variable, "")
                if not self._variables or value is None:
                    return []
                typed = tokens[0] == "env" and re.fullmatch(r"true|false|null|0|[1-9][0-9]{0,17}", value, re.I)
                tokens = [value if typed else php_source.literal(value)] if value else rest[1:]
        result, depth = [], 0
        for token in tokens:
            depth += (token in "([") - (token in ")]")
            if token == "," and depth == 0:
                break
            text = php_source.string(token)
            if depth < 0 or (text is None and not _PLAIN_TOKEN.fullmatch(token)):
                return []
            result.append(token if text is None else php_source.literal(text))
        return result if depth == 0 else []


def _joined(tokens: Sequence[str]) -> str | None:
    """The value of string literals that are joined by dots."""
    parts = [php_source.string(token) for token in tokens[::2]]
    return "".join(part or "" for part in parts) if parts and None not in parts and set(tokens[1::2]) <= {"."} else None
