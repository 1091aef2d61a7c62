"""Replaces an environment's content with a site from elsewhere."""

import os
import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import pymysql

from vtsite import (
    content,
    custom_config,
    environment,
    htaccess,
    import_files,
    import_network,
    import_source,
    import_wpress,
    legacy_charset,
    network,
    process,
    releases,
    rewrite_tables,
    scratch,
    sqldump,
    updates,
)
from vtsite.credentials import SALTS
from vtsite.database import execute, quote
from vtsite.errors import StepError
from vtsite.import_files import Arranged, name_all
from vtsite.import_source import Source, Upload
from vtsite.layout import Layout, checked_name
from vtsite.model import Env
from vtsite.rewrite import UrlRewriter
from vtsite.step import Context, step

_REQUIRED_TABLES = ("options", "posts", "postmeta", "users", "usermeta")
_UPLOADS = "wp-content/uploads/"
_BATCH_ROWS = 5000
_MAX_NAMED_FILES = 5


@dataclass(frozen=True)
class Import:
    release_id: str
    # The names on the user's machine. The files are in the inbox as upload-0, upload-1 and so on.
    file_names: tuple[str, ...]
    old_urls: tuple[str, ...] = ()


@step("site_import")
def import_site(ctx: Context) -> content.Report:
    params = ctx.params(Import)
    return content.replace(ctx, partial(_prepare, ctx, params), params.release_id)


def table_prefix(tables: Sequence[str], configured: str | None, dump_name: str) -> str:
    """Finds the prefix of the one WordPress installation among the tables."""
    prefixes = [table.removesuffix("options") for table in tables if table.endswith("options")]
    complete = [prefix for prefix in prefixes if all(prefix + table in tables for table in _REQUIRED_TABLES)]
    if not complete:
        raise sqldump.invalid(dump_name, f"is not a whole WordPress database: it needs the tables {', '.join(_REQUIRED_TABLES)} with one prefix")
    if len(complete) > 1 and configured not in complete:
        fix = "include the site's wp-config.php in the archive, or export only the tables of one site"
        raise sqldump.invalid(dump_name, f"holds several WordPress sites, with the prefixes {', '.join(complete)}", fix)
    prefix = configured if configured in complete else complete[0]
    assert prefix is not None
    if not re.fullmatch(r"\w*", prefix, re.A):
        raise sqldump.invalid(dump_name, f"has the table prefix {prefix!r}, which WordPress does not accept")
    return prefix


def _prepare(ctx: Context, params: Import, stage: content.Stage) -> None:
    uploads = [Upload(name, ctx.inbox / checked_name(f"upload-{index}")) for index, name in enumerate(params.file_names)]
    ctx.log(f"extracting {', '.join(params.file_names)}")
    source = import_source.unpack(uploads, stage.private_directory() / "import")
    ctx.log(f"found {'a web root' if source.web_root else 'wp-content'} and the SQL dump {source.dump.name}")
    export, converted = import_wpress.take(source, stage.warn), source.tree.with_name("converted.sql")
    stage.load_database(export.convert_dump(converted, stage.warn) if export else source.dump.path, source.dump.name)
    converted.unlink(missing_ok=True)
    with scratch.connect(ctx.env) as connection:
        prefix = table_prefix(scratch.tables(connection), source.config.table_prefix, source.dump.name)
        query = f"SELECT option_name, option_value FROM {quote(prefix + 'options')} WHERE option_name IN ('home', 'siteurl', 'upload_path')"
        options = {str(name): str(value) for name, value in execute(connection, query)}
        charset = (export and export.charset) or source.config.charset or legacy_charset.detect(connection, prefix, stage.warn)
        # utf8 is MariaDB's three-byte subset, for which WordPress itself substitutes utf8mb4.
        charset = "utf8mb4" if charset.startswith("utf8") else charset
        if export:
            export.activate_extensions(connection, prefix, charset)
        network_url = import_network.prepare(connection, prefix, source, stage.warn)
    upload_path = source.config.strings.get("UPLOADS", options.pop("upload_path", ""))
    if not options:
        raise sqldump.invalid(source.dump.name, f"has no site address in {prefix}options; it may hold only the structure of the tables")
    site = import_files.arrange(source, upload_path, source.tree.with_name("web-root"), stage.warn, export.moved if export else None)
    stated = (*options.values(), source.config.home, network_url, *(export.urls if export else ()), *params.old_urls)
    old_urls = [url.rstrip("/") for url in stated if url and _is_url(url)]
    _prepare_database(ctx.env, stage, source, site, prefix, charset, old_urls)
    _prepare_constants(ctx, stage, source)
    _prepare_files(ctx, stage, source, site)
    if export and not source.web_root:
        _compare_core(ctx.env, stage, export.wordpress_version)


def _prepare_database(env: Env, stage: content.Stage, source: Source, site: Arranged, prefix: str, charset: str, old_urls: list[str]) -> None:
    with scratch.connect(env) as connection:
        subsites = {blog.table_prefix: f"sites/{blog.id}/" for blog in network.blogs(connection, prefix)[1:] if blog.table_prefix}
        for own, directory in ({prefix: ""} | subsites).items():
            execute(connection, f"UPDATE {quote(own + 'options')} SET option_value = '' WHERE option_name = 'upload_path'")
            if missing := _missing_uploads(connection, own, site.web_root / _UPLOADS, directory):
                stage.warn(missing)
        for old, new in site.moved.items():
            if new.startswith("wp-content"):
                rewriter = UrlRewriter([f"{url}/{old}" for url in old_urls], f"{env.url.rstrip('/')}/{new}")
                rewrite_tables.rewrite(connection, rewriter, prefix, charset)
    for other in environment.all_saved():
        if other.env.site_id == env.site_id and other.env.id != env.id and other.table_prefix != prefix:
            stage.warn(f"{other.env.label} has the table prefix {other.table_prefix}, not {prefix}; refresh it before any promotion")
    stage.use_database(prefix, charset, source.config.salts, old_urls)


def _prepare_constants(ctx: Context, stage: content.Stage, source: Source) -> None:
    config, consequence = source.config, "plugins cannot decrypt settings that they encrypted with the old salts"
    if not source.config_file:
        stage.warn(f"the upload has no wp-config.php, so its constants are missing and {consequence}; to keep them, add it as a further file")
        return
    name_all(stage.warn, f"{consequence}, for which wp-config.php has no fixed value", (name for name in SALTS if name not in config.salts))
    if source.custom_config is not None and not config.constants:
        stage.restore_custom_config(source.custom_config)
        return
    text, retained = custom_config.with_imported(custom_config.read(ctx.env), config.constants)
    stage.use_custom_config(text)
    name_all(ctx.log, f"copying constants to {custom_config.NAME}", (name for name in config.constants if name not in retained))
    name_all(stage.warn, f"left out constants that {custom_config.NAME} already defines", retained)
    name_all(stage.warn, "left out constants that describe the old host or that vt manages", config.of_the_host)
    name_all(stage.warn, f"left out constants that depend on code; define those that you need in shared/{custom_config.NAME}", config.computed)
    name_all(stage.warn, "left out other code of the configuration", config.other_code)
    name_all(stage.warn, "left out variables of .env that define no constant", sorted(config.unused_variables))


def _is_url(text: str) -> bool:
    try:
        UrlRewriter([text], text)
    except ValueError:
        return False
    return True


def _missing_uploads(connection: "pymysql.Connection[Any]", prefix: str, uploads: Path, directory: str) -> str | None:
    query = f"SELECT meta_id, meta_value FROM {quote(prefix + 'postmeta')} WHERE meta_key = '_wp_attached_file' AND meta_id > %s ORDER BY 1 LIMIT %s"
    count, after = 0, 0
    examples: list[str] = []
    while rows := execute(connection, query, (after, _BATCH_ROWS)):
        after = rows[-1][0]
        stored = (str(name) for _, name in rows if name and "://" not in str(name))
        names = [directory + name.rpartition(_UPLOADS + directory)[2].lstrip("/") for name in stored]
        missing = [name for name in names if ".." in name.split("/") or not os.path.exists(uploads / name)]
        count += len(missing)
        examples = (examples + missing)[:_MAX_NAMED_FILES]
    return f"the archive lacks {count} of the media library's files, such as {', '.join(examples)}" if count else None


def _prepare_files(ctx: Context, stage: content.Stage, source: Source, site: Arranged) -> None:
    uploads = stage.adopt_uploads(site.web_root / _UPLOADS)
    release = stage.adopt_release(site.web_root)
    if not source.web_root:
        _copy_core(ctx.env, release)
        ctx.log("the archive has no WordPress core, so the environment's version is used")
    paths = {name: uploads / name.removeprefix(_UPLOADS) if name.startswith(_UPLOADS) else release / name for name in site.htaccess_files}
    for problem in htaccess.problems(ctx.env, paths):
        stage.warn(problem)


def _compare_core(env: Env, stage: content.Stage, exported: str) -> None:
    text = process.run(["head", "--bytes=8192", Layout(env).current / "wp-includes/version.php"], Layout(env).user, check=False).stdout
    own = re.search(r"\$wp_version = '([\w.-]{1,20})'", text)
    if own and re.fullmatch(r"[\w.-]{1,20}", exported) and updates.version_key(exported) > updates.version_key(own[1]):
        fix = f"update it: vt sites updates apply {env.label} --core --wait"
        stage.warn(f"the site had WordPress {exported}, but gets the {own[1]} of {env.label}; {fix}")


def _copy_core(env: Env, release: Path) -> None:
    current = Layout(env).release(releases.require_current(env))
    core = [path for path in current.iterdir() if re.fullmatch(r"wp-(admin|includes)|(index|xmlrpc|wp-(?!config\.).*)\.php", path.name)]
    if not core:
        raise StepError("archive_incomplete", f"neither the archive nor {env.label} has WordPress core", "import the whole web root")
    process.run(["cp", "--archive", "--target-directory", release, "--", *core], Layout(env).user)
