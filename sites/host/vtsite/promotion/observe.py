"""Takes the snapshot of an environment. It reads files and runs SQL, so it works when PHP cannot start, and it changes nothing."""

import hashlib
import json
import os
import re
import zlib
from collections import defaultdict
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pymysql
from pymysql.cursors import SSCursor

from vtsite import content, environment, network, persistent, process, releases, scratch
from vtsite.database import execute, quote
from vtsite.layout import PACKAGE, Layout
from vtsite.model import Env
from vtsite.promotion import components, drift, options
from vtsite.promotion.state import Content, Snapshot, Table
from vtsite.render import hostnames
from vtsite.rewrite import UrlRewriter

UPLOAD = "upload"

_KINDS = {
    "post": "post",
    "page": "page",
    "product": "product",
    "attachment": "media item",
    "nav_menu_item": "menu item",
    "wp_navigation": "menu",
    "wp_template": "template",
    "wp_template_part": "template part",
    "wp_global_styles": "global style",
    **dict.fromkeys(("shop_order", "shop_order_placehold", "shop_order_refund", "shop_subscription", "edd_payment"), drift.ORDER),
}
_ORDER_TABLES = ("wc_orders", "edd_orders")
_WORDPRESS_TABLES = "options posts postmeta comments commentmeta users usermeta terms termmeta term_taxonomy term_relationships".split()
_VOLATILE_TABLES = re.compile(r".*(actionscheduler_\w+|_sessions)")

# Each query returns a kind, an id and a digest. The host name is left out, because making a domain primary rewrites it.
_POSTS = """
    SELECT post_type, ID, CRC32(CONCAT_WS('|', post_title, post_name, post_status, post_excerpt, post_parent, menu_order, post_password,
        REPLACE(REPLACE(post_content, 'https:', 'http:'), %s, ''),
        (SELECT SUM(CRC32(CONCAT_WS('|', meta_key, meta_value))) FROM {postmeta}
         WHERE post_id = ID AND meta_key NOT REGEXP '^_(edit_lock|edit_last|pingme|encloseme|trackbackme|oembed_.*)$'),
        (SELECT SUM(CRC32(term_taxonomy_id)) FROM {term_relationships} WHERE object_id = ID)))
    FROM {posts} WHERE post_status <> 'auto-draft' AND post_type NOT IN ('revision', 'oembed_cache', 'customize_changeset')"""
_OTHER_ITEMS = """
    SELECT 'comment', comment_ID, CRC32(CONCAT_WS('|', comment_content, comment_approved,
        (SELECT SUM(CRC32(CONCAT_WS('|', meta_key, meta_value))) FROM {commentmeta} m WHERE m.comment_id = c.comment_ID)))
    FROM {comments} c WHERE comment_approved <> 'spam'
    UNION ALL
    SELECT IF(taxonomy = 'nav_menu', 'menu', 'term'), CONCAT('term ', term_taxonomy_id), CRC32(CONCAT_WS('|', name, slug, description, parent,
        (SELECT SUM(CRC32(CONCAT_WS('|', meta_key, meta_value))) FROM {termmeta} m WHERE m.term_id = t.term_id)))
    FROM {terms} t JOIN {term_taxonomy} x ON x.term_id = t.term_id"""
_USERS = """
    SELECT 'user', ID, CRC32(CONCAT_WS('|', user_login, user_pass, user_email, display_name,
        (SELECT SUM(CRC32(CONCAT_WS('|', meta_key, meta_value))) FROM {usermeta}
         WHERE user_id = ID AND meta_key NOT REGEXP 'session_tokens|user-settings|quick_press|community-events|last_active|persisted_preferences')))
    FROM {users}"""


def snapshot(env: Env) -> Snapshot:
    layout, release = Layout(env), releases.require_current(env)
    listing = _digests(env, "metadata", layout.uploads)
    for directory in set(persistent.paths(env)).difference(persistent.WORKING_DATA):
        if os.path.isdir(layout.current / directory):
            listing |= {f"/{directory}/{path}": digest for path, digest in _digests(env, "metadata", layout.current / directory).items()}
    uploads = {path: zlib.crc32(digest.encode()) for path, digest in listing.items()}
    with scratch.connect(env, layout.database) as connection:
        return of_database(connection, env, environment.table_prefix(env), release, code(env, release), uploads)


def code(env: Env, release: str) -> dict[str, str]:
    return _digests(env, "content", Layout(env).release(release), *components.IGNORED, *persistent.paths(env))


def of_database(
    connection: "pymysql.Connection[Any]", env: Env, prefix: str, release: str, files: dict[str, str], uploads: dict[str, int]
) -> Snapshot:
    """Completes a snapshot from the database of a connection."""
    digest, digests, post_ids, active = option_digest(env), {}, set(), frozenset[str]()
    for name, value in _stream(connection, f"SELECT option_name, CAST(option_value AS BINARY) FROM {quote(prefix + 'options')}"):
        if name == "active_plugins":
            active = frozenset(plugin.decode(errors="replace") for plugin in re.findall(rb's:\d+:"(.*?)";', value))
        if options.is_compared(name):
            digests[name] = digest(value)
            if options.looks_like_post_id(name, value):
                post_ids.add(name)
    items, tables = _content(connection, env, prefix)
    return Snapshot(release, files, digests, frozenset(post_ids), active, Content(items | {UPLOAD: uploads}, tables))


def option_digest(env: Env) -> Callable[[bytes], str]:
    """Returns a function whose result is the same for a value and for its copy in another environment."""
    neutral = UrlRewriter(content.urls(env), "https://site.invalid")
    return lambda value: hashlib.sha256(neutral.rewrite(value)).hexdigest()[:32]


def _content(connection: "pymysql.Connection[Any]", env: Env, prefix: str) -> tuple[dict[str, dict[str, int]], dict[str, Table]]:
    blogs, existing = network.blogs(connection, prefix), set(scratch.tables(connection))
    # The ids of a subsite's items start with its own.
    sites = {prefix: ""} | {blog.table_prefix: f"{blog.id}/" for blog in blogs[1:] if blog.table_prefix}
    items: defaultdict[str, dict[str, int]] = defaultdict(dict)
    for own, site in sites.items():
        names = {name: quote(own + name) for name in _WORDPRESS_TABLES}
        for post_type, key, digest in _stream(connection, _POSTS.format(**names), (hostnames(env)[0].name,)):
            items[_KINDS.get(post_type, f"{post_type} post")][f"{site}{key}"] = digest
        for kind, key, digest in _stream(connection, (_OTHER_ITEMS if site else f"{_OTHER_ITEMS} UNION ALL {_USERS}").format(**names)):
            items[kind][f"{site}{key}"] = digest
        for table in existing.intersection(own + name for name in _ORDER_TABLES):
            # An order that also has a post counts once.
            for (key,) in _stream(connection, f"SELECT id FROM {quote(table)}"):
                items[drift.ORDER].setdefault(f"{site}{key}", 0)
    covered = {own + name for own in sites for name in _WORDPRESS_TABLES}
    if blogs:
        items.update(_network_items(connection, prefix, blogs))
        covered |= {prefix + name for name in ("blogs", "blogmeta", "site", "sitemeta")}
    tables = {}
    for table in sorted(existing - covered):
        if not _VOLATILE_TABLES.fullmatch(table):
            rows = execute(connection, f"SELECT COUNT(*) FROM {quote(table)}")[0][0]
            tables[table] = Table(rows, execute(connection, f"CHECKSUM TABLE {quote(table)}")[0][1] or 0)
    return dict(items), tables


def _network_items(connection: "pymysql.Connection[Any]", prefix: str, blogs: list[network.Blog]) -> dict[str, dict[str, int]]:
    """A promotion of code moves none of these, so they count as content."""
    plugins, shared, own = dict[str, int](), dict[str, int](), dict[str, int]()
    for name, value in _stream(connection, f"SELECT meta_key, CAST(meta_value AS BINARY) FROM {quote(prefix + 'sitemeta')}"):
        if name == "active_sitewide_plugins":
            plugins = {plugin.decode(errors="replace"): 0 for plugin in re.findall(rb's:\d+:"(.*?)";', value or b"")}
        elif name and name != "blog_count" and options.is_compared(name):
            shared[name] = zlib.crc32(value or b"")
    for blog in blogs[1:]:
        if blog.table_prefix:
            rows = _stream(connection, f"SELECT option_name, CRC32(option_value) FROM {quote(blog.table_prefix + 'options')}")
            own |= {f"{blog.id}/{name}": digest for name, digest in rows if options.is_compared(name)}
    subsites = {str(blog.id): zlib.crc32(f"{blog.domain}{blog.path} {blog.suspended}".encode()) for blog in blogs[1:]}
    return {"subsite": subsites, "subsite option": own, "network option": shared, "network-active plugin": plugins}


def _stream(connection: "pymysql.Connection[Any]", statement: str, args: tuple[object, ...] | None = None) -> Iterator[tuple[Any, ...]]:
    with connection.cursor(SSCursor) as cursor:
        cursor.execute(statement, args)
        yield from cursor


def _digests(env: Env, mode: str, directory: Path, *ignored: str) -> dict[str, str]:
    argv = ["python3", "-I", str(PACKAGE / "promotion/tree_digest.py"), mode, str(directory), *ignored]
    return dict(json.loads(process.run(argv, Layout(env).user, timeout=releases.COPY_TIMEOUT_SECONDS).stdout))
