"""Moves an environment's content to a new URL, when its primary domain or its scheme changes."""

from urllib.parse import urlsplit

from vtsite import database, relocation
from vtsite.pause import write_pause
from vtsite.render import Spec
from vtsite.step import Context


def rewrite_content(ctx: Context, previous: Spec) -> None:
    """Call this before the new URL is configured. Until then it redirects to the old one, so links work at every moment. Safe to repeat."""
    old_url, new_url = previous.env.url, ctx.env.url
    ctx.log(f"changing the URL from {old_url} to {new_url}")
    with write_pause(ctx, "url-change") as changes:
        changes.save_database()
        with database.as_env(ctx.env) as connection:
            rewritten = relocation.relocate(connection, ctx.env, previous.table_prefix, previous.charset, [old_url])
    ctx.log(f"rewrote {rewritten.values} values")
    if urlsplit(old_url).hostname != urlsplit(new_url).hostname:
        for mention in rewritten.remaining:
            ctx.log(f"{mention.rows} rows of {mention.table}.{mention.column} still mention the old host name")
