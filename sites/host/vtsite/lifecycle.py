"""The steps that create a site, and configure, delete and reset its environments."""

import secrets
from dataclasses import dataclass

from vtsite import caches, custom_config, database, environment, files, health, network, persistent, php_switch, releases, url_change, wordpress
from vtsite.credentials import Account
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.step import Context, step


@dataclass(frozen=True)
class Install:
    release_id: str
    admin_email: str
    admin_user: str = "admin"
    title: str | None = None
    wordpress_version: str | None = None


@dataclass(frozen=True)
class Installed:
    release_id: str
    wordpress_version: str


@dataclass(frozen=True)
class Reset:
    release_id: str | None = None


@step("env_configure")
def configure(ctx: Context) -> None:
    previous = environment.saved(ctx.env.id)
    if previous and previous.env.url != ctx.env.url and releases.current(ctx.env):
        url_change.rewrite_content(ctx, previous)
    ctx.changed = environment.configure(ctx.env)
    if not Layout(ctx.env).pause_flag.exists():
        persistent.sync(ctx.env)
    ctx.changed |= php_switch.switch(ctx)
    ctx.log(f"configured {ctx.env.label} at {ctx.env.url}" if ctx.changed else "the configuration is up to date")
    if (spec := environment.saved(ctx.env.id)) and spec.network:
        _describe_network(ctx, spec.table_prefix, spec.network)


def _describe_network(ctx: Context, table_prefix: str, found: network.Network) -> None:
    ctx.log(f"{ctx.env.label} is a multisite network with {'subdomains' if found.subdomains else 'subdirectories'}")
    with database.as_env(ctx.env) as connection:
        if missing := network.missing_hostnames(connection, ctx.env, table_prefix):
            ctx.log(f"warning: {missing}")
    if repeated := sorted(custom_config.defined(custom_config.read(ctx.env)).intersection(network.CONSTANTS)):
        ctx.log(f"warning: remove {', '.join(repeated)} from shared/{custom_config.NAME}; vt defines them, and PHP logs each repetition")


@step("wordpress_install")
def install(ctx: Context) -> Installed:
    env, params = ctx.env, ctx.params(Install)
    layout = Layout(env)
    # Activating the release is the last action. After it, visitors may have written to the database.
    if releases.current(env) is None:
        version = params.wordpress_version if params.wordpress_version not in (None, "latest") else None
        version = version or wordpress.latest_version(ctx.settings)
        ctx.log(f"downloading WordPress {version}")
        archive = wordpress.download_core(ctx.settings, version, ctx.work / "wordpress.zip")
        release = releases.create(env, params.release_id)
        wordpress.unpack_core(env, archive, release)
        archive.unlink()
        releases.link_shared(env, release)
        ctx.log("installing WordPress")
        database.drop(layout.database)
        database.create(layout.database)
        caches.clear(env)
        administrator = Account(params.admin_user, secrets.token_urlsafe(18))
        files.save(layout.administrator, administrator)
        arguments = {"title": params.title or env.site_slug, "email": params.admin_email, "administrator": administrator}
        wordpress.call(env, "install", arguments, params.release_id, installing=True)
        releases.activate(env, params.release_id)
        caches.clear(env)
    elif releases.current(env) != params.release_id:
        # An earlier job installed WordPress, and then failed or was cancelled.
        releases.copy(env, params.release_id)
        releases.activate(env, params.release_id)
    health.require(env)
    return Installed(params.release_id, str(wordpress.call(env, "version")))


@step("env_delete")
def delete_environment(ctx: Context) -> None:
    environment.remove(ctx.env)
    ctx.log(f"deleted {ctx.env.label}")


@step("site_delete")
def delete_site(ctx: Context) -> None:
    others = [spec.env for spec in environment.all_saved() if spec.env.site_id == ctx.env.site_id and spec.env.id != ctx.env.id]
    for env in (*others, ctx.env):
        environment.remove(env)
        ctx.log(f"deleted {env.label}")


@step("env_verify")
def verify(ctx: Context) -> None:
    """Fails unless the host serves the release that the server has on record, and that release is healthy."""
    expected, actual = ctx.params(Reset).release_id, releases.require_current(ctx.env)
    ctx.changed = False
    if actual != expected:
        message = f"the host serves release {actual}, but the current release on record is {expected or 'none'}"
        raise StepError("release_mismatch", message, f"switch to a recorded release: vt sites rollback {ctx.env.label}")
    health.require(ctx.env)
    ctx.log(f"release {actual} is healthy")
