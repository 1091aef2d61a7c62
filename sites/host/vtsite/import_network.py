"""Makes the tables of an imported network agree with its wp-config.php, because only the tables travel with it from here on."""

from typing import Any

import pymysql

from vtsite import network, sqldump
from vtsite.database import execute, quote
from vtsite.errors import StepError
from vtsite.import_files import Warn, name_all
from vtsite.import_source import Source


def prepare(connection: "pymysql.Connection[Any]", prefix: str, source: Source, warn: Warn) -> str | None:
    """Returns the URL of the network's main site, or None for a single site."""
    config, blogs = source.config, network.blogs(connection, prefix)
    enabled = config.flag("MULTISITE") if source.config_file else None
    # WordPress also takes this constant alone for a network.
    enabled = True if enabled is False and "MULTISITE" not in config.definitions and "SUBDOMAIN_INSTALL" in config.definitions else enabled
    if enabled and config.definitions.get("BLOG_ID_CURRENT_SITE") not in (None, "1", "'1'"):
        fix = "make the site with the ID 1 the main site on the old host, then export the network again"
        raise StepError("multisite_unsupported", "the network's main site does not have the ID 1, which is not supported", fix)
    if not blogs:
        if enabled:
            problem = f"lacks the network that wp-config.php enables: it needs {prefix}site, {prefix}sitemeta, and {prefix}blogs with the site 1"
            raise sqldump.invalid(source.dump.name, problem)
        return None
    if enabled is False:
        execute(connection, f"DROP TABLE IF EXISTS {quote(prefix + 'site_unused')}")
        execute(connection, f"RENAME TABLE {quote(prefix + 'site')} TO {quote(prefix + 'site_unused')}")
        cause = f"the dump has a network of {len(blogs)} sites, but wp-config.php does not define MULTISITE as true"
        warn(f"{cause}; imported only the main site, and renamed the table {prefix}site to {prefix}site_unused")
        return None
    url = f"http://{blogs[0].domain}{blogs[0].path}"
    found = network.detect(connection, prefix, [url]) if blogs[0].has_valid_address else None
    if found is None:
        raise sqldump.invalid(source.dump.name, f"has no valid domain and path for the main site in {prefix}blogs")
    # WordPress takes a missing setting for true.
    if network.setting(connection, prefix, found.id, "ms_files_rewriting") not in ("", "0"):
        message = "the network serves its uploads from wp-content/blogs.dir, as before WordPress 3.5, which is not supported"
        fix = "on the old host, move blogs.dir/ID/files to uploads/sites/ID, update the URLs, and set the network option ms_files_rewriting to 0"
        raise StepError("multisite_unsupported", message, fix)
    if "SUBDOMAIN_INSTALL" in config.definitions and (subdomains := config.flag("SUBDOMAIN_INSTALL")) is not None:
        network.store_setting(connection, prefix, found.id, "subdomain_install", str(int(subdomains)))
    name_all(warn, "the dump has no tables for these sites of the network", (blog.domain + blog.path for blog in blogs if blog.table_prefix is None))
    return url
