"""The request that the server sends, and conversion between JSON and dataclasses."""

import dataclasses
import enum
import types
import typing
from dataclasses import dataclass, field
from pathlib import PurePath
from typing import Any, TypeVar

T = TypeVar("T")


class Kind(enum.StrEnum):
    PRODUCTION = "production"
    STAGING = "staging"
    CLONE = "clone"


class FileModifications(enum.StrEnum):
    OPEN = "open"
    LOCKED = "locked"


@dataclass(frozen=True)
class Job:
    id: str
    type: str = ""
    attempt: int = 1
    sequence: int = 0


@dataclass(frozen=True)
class Hostname:
    name: str
    primary: bool = False
    tls: bool = False


@dataclass(frozen=True)
class PhpLimits:
    memory_mb: int = 256
    upload_mb: int = 64
    max_execution_seconds: int = 60
    workers: int = 5
    # None means the host's default. See php_versions.py for the version that the environment runs.
    version: str | None = None


@dataclass(frozen=True)
class Redirect:
    path: str
    to: str
    status: int = 301


@dataclass(frozen=True)
class Header:
    name: str
    value: str


@dataclass(frozen=True)
class Rules:
    redirects: tuple[Redirect, ...] = ()
    denied_paths: tuple[str, ...] = ()
    headers: tuple[Header, ...] = ()
    uncached_paths: tuple[str, ...] = ()
    uncached_cookies: tuple[str, ...] = ()
    uncached_parameters: tuple[str, ...] = ()


@dataclass(frozen=True)
class Env:
    id: str
    site_id: str
    site_slug: str
    name: str
    kind: Kind
    url: str
    hostnames: tuple[Hostname, ...] = ()
    php: PhpLimits = PhpLimits()
    page_cache: bool = False
    object_cache: bool = False
    file_modifications: FileModifications = FileModifications.OPEN
    basic_auth: bool = False
    mail: bool = True
    cron: bool = True
    outbound_http: bool = True
    ssh_keys: tuple[str, ...] = ()
    health_paths: tuple[str, ...] = ()
    persistent_dirs: tuple[str, ...] = ()
    rules: Rules = Rules()

    @property
    def blocks_scheduled_jobs(self) -> bool:
        """Production without vt's cron may have an external service that requests /wp-cron.php."""
        return self.kind is not Kind.PRODUCTION and not self.cron

    @property
    def label(self) -> str:
        """The environment's name in CLI commands."""
        return self.site_slug if self.kind is Kind.PRODUCTION else f"{self.site_slug}/{self.name}"


@dataclass(frozen=True)
class Smtp:
    host: str
    port: int = 587
    username: str | None = None
    password: str | None = field(default=None, repr=False)


@dataclass(frozen=True)
class Dns01:
    provider: str
    credentials: dict[str, str] = field(default_factory=dict, repr=False)


@dataclass(frozen=True)
class Settings:
    wordpress_downloads_url: str = "https://downloads.wordpress.org"
    wordpress_api_url: str = "https://api.wordpress.org"
    wp_cli_url: str | None = None
    wp_cli_sha256: str | None = None
    acme_directory: str | None = None
    acme_email: str | None = None
    acme_ca_pem: str | None = None
    preview_domain: str | None = None
    smtp: Smtp | None = None
    dns01: Dns01 | None = None
    trusted_proxies: tuple[str, ...] = ()


@dataclass(frozen=True)
class Request:
    job: Job | None = None
    env: Env | None = None
    source: Env | None = None
    settings: Settings = Settings()
    params: dict[str, Any] = field(default_factory=dict, repr=False)


def from_json(kind: type[T], value: object) -> T:
    """Builds a dataclass from parsed JSON. Ignores unknown keys, and treats null as absent. Raises ValueError, which never quotes a value."""
    return typing.cast(T, _convert(kind, value, kind.__name__))


def to_json(value: object) -> Any:
    """Converts dataclasses, enums, paths and collections to values that json.dumps accepts."""
    if dataclasses.is_dataclass(value):
        return {member.name: to_json(getattr(value, member.name)) for member in dataclasses.fields(value)}
    if isinstance(value, enum.Enum):
        return value.value
    if isinstance(value, dict):
        return {to_json(key): to_json(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [to_json(item) for item in value]
    if isinstance(value, (set, frozenset)):
        return sorted(to_json(item) for item in value)
    return str(value) if isinstance(value, PurePath) else value


def _convert(kind: Any, value: Any, path: str) -> Any:
    origin, arguments = typing.get_origin(kind), typing.get_args(kind)
    if kind in (Any, object):
        return value
    if origin in (types.UnionType, typing.Union):
        return None if value is None and types.NoneType in arguments else _convert(arguments[0], value, path)
    if origin in (tuple, list, frozenset) and isinstance(value, list):
        return origin(_convert(arguments[0], item, f"{path}[{index}]") for index, item in enumerate(value))
    if origin is dict and isinstance(value, dict):
        return {_convert(arguments[0], key, path): _convert(arguments[1], item, f"{path}.{key}") for key, item in value.items()}
    if dataclasses.is_dataclass(kind) and isinstance(value, dict):
        return _convert_dataclass(kind, value, path)
    if isinstance(kind, enum.EnumMeta) and value in [member.value for member in typing.cast(Any, kind)]:
        return kind(value)
    if type(value) is kind or (kind is float and type(value) is int):
        return value
    raise ValueError(f"{path} is {'missing' if value is None else 'not a valid ' + getattr(kind, '__name__', str(kind))}")


def _convert_dataclass(kind: Any, value: dict[str, Any], path: str) -> Any:
    hints = typing.get_type_hints(kind)
    members = {}
    for member in dataclasses.fields(kind):
        required = member.default is dataclasses.MISSING and member.default_factory is dataclasses.MISSING
        if required or value.get(member.name) is not None:
            members[member.name] = _convert(hints[member.name], value.get(member.name), f"{path}.{member.name}")
    return kind(**members)
