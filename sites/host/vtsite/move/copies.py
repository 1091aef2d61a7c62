"""The steps that act on all environments that a host has of one site: resume them, seal them, or delete those that are no longer the site."""

from dataclasses import dataclass, replace

from vtsite import certificates, environment, journal, pause, releases, render, services
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env, Kind
from vtsite.move import forwarding, hold
from vtsite.step import Context, query, step


@dataclass(frozen=True)
class Seal:
    env_ids: tuple[str, ...]


@dataclass(frozen=True)
class Fence:
    site_ids: tuple[str, ...]


@dataclass(frozen=True)
class Present:
    release_id: str | None


def unpublished(env: Env) -> Env:
    """The environment without its names, cron and SSH keys."""
    return replace(env, url=f"http://{Layout(env).user.replace('_', '-')}.invalid", hostnames=(), cron=False, ssh_keys=())


@step("move_resume")
def resume(ctx: Context) -> None:
    """The server runs this only on the host that has the site: the new one after a move, and the previous one if the move is abandoned."""
    ctx.changed = False
    for env in _of_site(ctx):
        if hold.is_held_or_sealed(env):
            if not (services.nginx().directory / f"{Layout(env).user}.conf").exists():
                environment.configure(env)
            hold.lift(env)
            ctx.changed = True
            ctx.log(f"lifted the write pause of {env.label}")
    for env in _of_site(ctx):
        forwarding.remove(env)
    forwarding.withdraw_probe(ctx)


@step("move_seal")
def seal(ctx: Context) -> None:
    moving = [env for env in _of_site(ctx) if env.id in ctx.params(Seal).env_ids]
    for env in moving:
        hold.seal_held(ctx, env)
    for env in moving:
        services.nginx().install(Layout(env).user, None)
    ctx.log("forwarding requests to the new host")


@step("move_discard")
def discard(ctx: Context) -> None:
    """Deletes the copies that are sealed or empty. Two host records may lead to one machine, so any other copy is an error."""
    envs = _of_site(ctx)
    ctx.changed = bool(envs)
    if live := next((env for env in envs if releases.current(env) and not hold.is_sealed(env)), None):
        message = f"the host has a copy of {live.label} that is not paused; it may be the machine that the site is on"
        raise StepError("site_exists", message, "compare the addresses of the hosts: vt sites hosts list")
    for env in envs:
        environment.remove(unpublished(env))
        for hostname in render.hostnames(env):
            if not forwarding.forwards(hostname.name):
                certificates.delete(hostname.name)
        ctx.log(f"deleted this host's copy of {env.label}")
    forwarding.withdraw_probe(ctx)


@step("host_fence")
def fence(ctx: Context) -> None:
    """Pauses the sites that were recovered elsewhere. Their data remains, because it may be newer than the backup."""
    site_ids = ctx.params(Fence).site_ids
    stale = [spec.env for spec in environment.all_saved() if spec.env.site_id in site_ids and Layout(spec.env).root.exists()]
    ctx.changed = False
    for env in stale:
        journal.resolve(env, ctx.log)
        if not hold.is_sealed(env):
            hold.seal(env)
            pause.drain(env, ctx.log)
            ctx.changed = True
            layout = Layout(env)
            ctx.log(f"paused the outdated copy of {env.label}; its files are in {layout.root}, and its database is {layout.database}")


@query("present_release")
def present_release(ctx: Context) -> Present:
    journal.resolve(ctx.env, ctx.log)
    return Present(releases.current(ctx.env))


def _of_site(ctx: Context) -> list[Env]:
    """Production comes first."""
    envs = (spec.env for spec in environment.all_saved() if spec.env.site_id == ctx.env.site_id)
    return sorted(envs, key=lambda env: env.kind is not Kind.PRODUCTION)
