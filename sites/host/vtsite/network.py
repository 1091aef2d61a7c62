"""Reads a multisite network from a database.

Nothing else records that an environment is a network: it is one if its database has a network whose main site has the environment's
address. The fact therefore follows every copy, backup and undo of the database.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

import pymysql

from vtsite import database, scratch
from vtsite.database import execute, quote
from vtsite.layout import Layout
from vtsite.model import Env

MAIN_ID = 1
# vt defines these in a network's wp-config.php.
CONSTANTS = ("MULTISITE", "SUBDOMAIN_INSTALL", "DOMAIN_CURRENT_SITE", "PATH_CURRENT_SITE", "SITE_ID_CURRENT_SITE", "BLOG_ID_CURRENT_SITE")

_ADDRESS = re.compile(r"[a-z0-9_.-]+(:\d{1,4})?/([\w.~%-]+/)*", re.A)
_MAX_NAMED_HOSTNAMES = 30


@dataclass(frozen=True)
class Network:
    id: int
    subdomains: bool


@dataclass(frozen=True)
class Blog:
    """One site of a network. The site's code can write every field."""

    id: int
    domain: str
    path: str
    # None if its tables are missing.
    table_prefix: str | None
    # Archived, deactivated or marked as spam.
    suspended: bool = False

    @property
    def has_valid_address(self) -> bool:
        return "/" not in self.domain and _ADDRESS.fullmatch(self.domain + self.path) is not None

    @property
    def active(self) -> bool:
        return self.table_prefix is not None and not self.suspended and self.has_valid_address


@dataclass(frozen=True)
class Subsite:
    # With a final slash.
    url: str
    # Equal for subsites that run the same theme and plugins.
    extensions: tuple[str, ...]


def blogs(connection: "pymysql.Connection[Any]", prefix: str) -> list[Blog]:
    """The sites, with the main one first. Empty if the database has no network, whatever its address."""
    tables = set(scratch.tables(connection))
    if not {f"{prefix}blogs", f"{prefix}site", f"{prefix}sitemeta"} <= tables:
        return []
    found = []
    for number, domain, path, *flags in execute(
        connection, f"SELECT blog_id, domain, path, archived, deleted, spam FROM {quote(prefix + 'blogs')} ORDER BY blog_id"
    ):
        own = prefix if number == MAIN_ID else f"{prefix}{number}_"
        suspended = any(str(flag) != "0" for flag in flags)
        found.append(Blog(int(number), str(domain).lower(), str(path), own if f"{own}options" in tables else None, suspended))
    return found if found and found[0].id == MAIN_ID else []


def detect(connection: "pymysql.Connection[Any]", prefix: str, urls: Iterable[str]) -> Network | None:
    """Returns the network if its main site is at one of the URLs. Tables with another address are left over from an abandoned one."""
    found = blogs(connection, prefix)
    if not found or found[0].domain not in (urlsplit(url).netloc.lower() for url in urls):
        return None
    number = int(execute(connection, f"SELECT site_id FROM {quote(prefix + 'blogs')} WHERE blog_id = {MAIN_ID}")[0][0])
    return Network(number, setting(connection, prefix, number, "subdomain_install") not in (None, "", "0"))


def of(env: Env, prefix: str) -> Network | None:
    with database.as_env(env) as connection:
        return detect(connection, prefix, [env.url])


def setting(connection: "pymysql.Connection[Any]", prefix: str, network_id: int, name: str) -> str | None:
    rows = execute(connection, f"SELECT meta_value FROM {quote(prefix + 'sitemeta')} WHERE site_id = %s AND meta_key = %s", (network_id, name))
    return str(rows[0][0] or "") if rows else None


def store_setting(connection: "pymysql.Connection[Any]", prefix: str, network_id: int, name: str, value: str) -> None:
    table = quote(prefix + "sitemeta")
    execute(connection, f"DELETE FROM {table} WHERE site_id = %s AND meta_key = %s", (network_id, name))
    execute(connection, f"INSERT INTO {table} (site_id, meta_key, meta_value) VALUES (%s, %s, %s)", (network_id, name, value))


def options(connection: "pymysql.Connection[Any]", blog: Blog, *names: str) -> dict[str, str]:
    if blog.table_prefix is None:
        return {}
    query = f"SELECT option_name, option_value FROM {quote(blog.table_prefix + 'options')} WHERE option_name IN %s"
    return {str(name): str(value) for name, value in execute(connection, query, (names,))}


def subsites(env: Env, prefix: str, name: str | None = None) -> list[Subsite]:
    """The active sites other than the main one, in the environment's database or in the named copy of it."""
    found = []
    with scratch.connect(env, name or Layout(env).database) as connection:
        for blog in blogs(connection, prefix)[1:]:
            if blog.active:
                values = options(connection, blog, "home", "stylesheet", "active_plugins")
                scheme = "https" if values.pop("home", "").startswith("https:") else "http"
                found.append(Subsite(f"{scheme}://{blog.domain}{blog.path}", tuple(sorted(values.values()))))
    return found


def missing_hostnames(connection: "pymysql.Connection[Any]", env: Env, prefix: str) -> str | None:
    """Returns a warning if the network has active sites at hostnames that the environment does not have."""
    if not detect(connection, prefix, [env.url]):
        return None
    own = {urlsplit(env.url).hostname, *(hostname.name for hostname in env.hostnames)}
    missing = sorted({blog.domain.partition(":")[0] for blog in blogs(connection, prefix) if blog.active} - own)
    if not missing:
        return None
    more = f" and {len(missing) - _MAX_NAMED_HOSTNAMES} more" if len(missing) > _MAX_NAMED_HOSTNAMES else ""
    names = ", ".join(missing[:_MAX_NAMED_HOSTNAMES]) + more
    return f"sites of the network are unreachable until you add their hostnames with `vt sites domains add {env.label} HOSTNAME`: {names}"
