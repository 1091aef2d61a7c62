"""Moves the content of a database to an environment's address. In a network, each site gets its own new address."""

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import urlsplit

import pymysql

from vtsite import network, rewrite_tables
from vtsite.database import execute, quote
from vtsite.errors import StepError
from vtsite.model import Env, Kind
from vtsite.network import Blog, Network
from vtsite.rewrite import UrlRewriter
from vtsite.rewrite_tables import Rewritten

# In a copy, this option of a subsite holds its mapped domain. It has a space in place of ://, so that no rewrite takes it for a URL.
_MAPPED_OPTION = "vt_production_address"
_MAX_LABEL = 63


@dataclass(frozen=True)
class Origin:
    scheme: str
    domain: str

    def __str__(self) -> str:
        return f"{self.scheme}://{self.domain}"


@dataclass(frozen=True)
class Site:
    blog: Blog
    scheme: str = "http"
    # The mapped domain that the site has in production, if this database is that of a copy.
    in_production: Origin | None = None


@dataclass(frozen=True)
class Move:
    blog: Blog
    # The start of the site's old URLs, which `origin` replaces.
    old_url: str
    origin: Origin
    path: str
    in_production: Origin | None = None


def relocate(connection: "pymysql.Connection[Any]", env: Env, prefix: str, charset: str, old_urls: Sequence[str]) -> Rewritten:
    """Safe to repeat. Nothing else may write to the database meanwhile."""
    url = env.url.rstrip("/")
    found = network.detect(connection, prefix, [*old_urls, url])
    if found is None:
        return rewrite_tables.rewrite(connection, UrlRewriter(old_urls, url), prefix, charset)
    if execute(connection, f"SELECT 1 FROM {quote(prefix + 'blogs')} WHERE site_id <> %s LIMIT 1", (found.id,)):
        fix = f"remove the other networks from the tables {prefix}site and {prefix}blogs"
        raise StepError("multisite_unsupported", "the database holds several multisite networks, and vt can move only one to a new address", fix)
    sites = [_read(connection, blog) for blog in network.blogs(connection, prefix)]
    moves = plan(sites, found, env)
    rewritten = rewrite_tables.rewrite(connection, rewriter(sites, moves, old_urls, url), prefix, charset)
    for move in moves:
        _store(connection, prefix, move)
    execute(connection, f"UPDATE {quote(prefix + 'site')} SET domain = %s, path = '/' WHERE id = %s", (urlsplit(url).netloc, found.id))
    network.store_setting(connection, prefix, found.id, "siteurl", f"{url}/")
    return replace(rewritten, remaining=tuple(each for each in rewritten.remaining if each.table not in (f"{prefix}blogs", f"{prefix}site")))


def plan(sites: Sequence[Site], found: Network, env: Env) -> list[Move]:
    """Returns the sites that follow the environment's address or change theirs. `sites` starts with the main one."""
    main, url = sites[0].blog, urlsplit(env.url)
    # WordPress puts the subdomains of www.example.com under example.com.
    old_suffix, new_suffix = (f".{domain.removeprefix('www.')}" for domain in (main.domain, url.netloc))
    own = {hostname.name for hostname in env.hostnames}
    moves = []
    for site in sites:
        blog, mapped = site.blog, site.in_production
        old_url = f"http://{blog.domain}"
        if blog.domain == main.domain or (found.subdomains and not mapped and blog.domain.endswith(old_suffix)):
            domain = url.netloc if blog.domain == main.domain else blog.domain.removesuffix(old_suffix) + new_suffix
            base = main.path.rstrip("/") if blog.path.startswith(main.path) else ""
            moves.append(Move(blog, old_url + base, Origin(url.scheme, domain), blog.path.removeprefix(base)))
        elif env.kind is Kind.PRODUCTION:
            moves += [Move(blog, old_url, mapped, blog.path)] if mapped else []
        elif blog.domain not in own:
            mapped = mapped or Origin(site.scheme, blog.domain)
            label = re.sub(r"[^a-z0-9]+", "-", mapped.domain)[:_MAX_LABEL].strip("-")
            moves.append(Move(blog, old_url, Origin(url.scheme, label + new_suffix), blog.path, mapped))
    _require_distinct(sites, moves)
    return moves


def rewriter(sites: Sequence[Site], moves: Sequence[Move], old_urls: Sequence[str], url: str) -> UrlRewriter:
    """`old_urls` stand for the main site, except for those that are a subsite's domain or its www form."""
    main = sites[0].blog
    valid = [move for move in moves if move.blog.has_valid_address]
    targets = {move.old_url: str(move.origin) for move in valid}
    origins: Mapping[str, str | None] = {site.blog.domain: None for site in sites} | {move.blog.domain: str(move.origin) for move in valid}
    of_main = []
    for old in old_urls:
        host = urlsplit(old).netloc.lower()
        domain = next((name for name in (host, host.removeprefix("www."), f"www.{host}") if name in origins), main.domain)
        if domain == main.domain:
            of_main.append(old)
        elif origin := origins[domain]:
            targets.setdefault(f"http://{host}", origin)
    return UrlRewriter(of_main, url, targets)


def _require_distinct(sites: Sequence[Site], moves: Sequence[Move]) -> None:
    before = {site.blog.id: site.blog.domain + site.blog.path for site in sites}
    after = before | {move.blog.id: move.origin.domain + move.path for move in moves}
    counts = Counter(address for _, address in {(before[number], after[number]) for number in before})
    for address in (address for address, count in counts.items() if count > 1):
        names = " and ".join(repr(before[number]) for number in before if after[number] == address)
        fix = "change the address of one of them in Network Admin > Sites, or choose another primary domain"
        raise StepError("multisite_conflict", f"the sites {names} of the network would both have the address {address!r}", fix)


def _read(connection: "pymysql.Connection[Any]", blog: Blog) -> Site:
    values = network.options(connection, blog, "home", _MAPPED_OPTION)
    mapped = re.fullmatch(r"(https?) ([a-z0-9_.-]+(?::\d{1,4})?)", values.get(_MAPPED_OPTION, ""))
    return Site(blog, "https" if values.get("home", "").startswith("https:") else "http", Origin(mapped[1], mapped[2]) if mapped else None)


def _store(connection: "pymysql.Connection[Any]", prefix: str, move: Move) -> None:
    update = f"UPDATE {quote(prefix + 'blogs')} SET domain = %s, path = %s WHERE blog_id = %s"
    execute(connection, update, (move.origin.domain, move.path, move.blog.id))
    if move.blog.table_prefix is None:
        return
    table = quote(move.blog.table_prefix + "options")
    execute(connection, f"UPDATE {table} SET option_value = %s WHERE option_name IN ('home', 'siteurl')", (f"{move.origin}{move.path}".rstrip("/"),))
    execute(connection, f"DELETE FROM {table} WHERE option_name = %s", (_MAPPED_OPTION,))
    if mapped := move.in_production:
        insert = f"INSERT INTO {table} (option_name, option_value, autoload) VALUES (%s, %s, 'no')"
        execute(connection, insert, (_MAPPED_OPTION, f"{mapped.scheme} {mapped.domain}"))
