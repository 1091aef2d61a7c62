"""The steps that copy one environment, in their order. `depart` and `pause` run on the previous host, and the others on the new one."""

from dataclasses import dataclass

from vtsite import caches, certificates, database, disk_space, dns_check, environment, health, object_cache, process, releases
from vtsite.errors import StepError
from vtsite.layout import SITES, Layout
from vtsite.model import Kind
from vtsite.move import copies, forwarding, hold, transfer
from vtsite.step import Context, query, step

_MIN_PAUSE_LIMIT_SECONDS = 600
_SLOWEST_LOAD_BYTES_PER_SECOND = 512 << 10
# A copy stays paused until production has arrived too.
_COPY_PAUSE_LIMIT_SECONDS = 24 * 3600


@dataclass(frozen=True)
class Prepare:
    size_bytes: int
    host_address: str


@dataclass(frozen=True)
class Prepared:
    addresses: list[str]
    warnings: tuple[str, ...]


@dataclass(frozen=True)
class Depart:
    target_addresses: tuple[str, ...]
    host_address: str


@dataclass(frozen=True)
class Departed:
    healthy: bool
    forwarder_addresses: tuple[str, ...]
    warnings: tuple[str, ...] = ()


@dataclass(frozen=True)
class Arrived:
    warnings: tuple[str, ...]


@query("move_size")
def size(ctx: Context) -> disk_space.DataSize:
    return disk_space.DataSize(disk_space.of_database(ctx.env) + disk_space.of_tree(Layout(ctx.env).root))


@step("move_prepare")
def prepare(ctx: Context) -> Prepared:
    env, params = ctx.env, ctx.params(Prepare)
    # The stream is stored before it is extracted.
    disk_space.require(SITES, 2 * params.size_bytes, f"receive {env.label}")
    environment.configure(copies.unpublished(env))
    hold.seal(env)
    forwarding.publish_probe(ctx)
    warnings = []
    if env.url.startswith("https:") and (problem := certificates.register(ctx.settings)):
        warnings.append(f"the new host has no ACME account, so certificates are renewed only shortly before they expire: {problem}")
    return Prepared(dns_check.own_addresses(params.host_address), _logged(ctx, warnings))


@step("move_depart")
def depart(ctx: Context) -> Departed:
    env, params = ctx.env, ctx.params(Depart)
    route = forwarding.find_route(ctx, params.target_addresses)
    if route is None:
        message = f"the site's host cannot reach the new one at {', '.join(params.target_addresses)}, so it could not forward visitors"
        raise StepError("target_unreachable", message, "open ports 80 and 443 of the new host in the provider's firewall")
    warnings = [
        f"the certificate of {hostname} is from a CA that the previous host does not trust, so it forwards HTTPS without verifying the new host"
        for hostname in forwarding.install(env, route.target)
    ]
    report = health.check(env)
    if not report.healthy:
        warnings.append(f"{env.label} is not healthy, so its health on the new host is not required: {report.summary}")
    return Departed(report.healthy, (route.source, *dns_check.resolve(params.host_address)), _logged(ctx, warnings))


@step("move_unpack")
def unpack(ctx: Context) -> None:
    transfer.unpack(ctx)
    _sync(ctx)


@step("move_pause")
def pause(ctx: Context) -> None:
    limit = _MIN_PAUSE_LIMIT_SECONDS + disk_space.of_database(ctx.env) // _SLOWEST_LOAD_BYTES_PER_SECOND
    hold.begin(ctx, limit if ctx.env.kind is Kind.PRODUCTION else _COPY_PAUSE_LIMIT_SECONDS)


@step("move_arrive")
def arrive(ctx: Context) -> Arrived:
    env, departed = ctx.env, ctx.params(Departed)
    header = transfer.unpack(ctx)
    # The accounts have this host's passwords, and the state brings those that the environment had.
    database.remove(env)
    object_cache.disable(env)
    transfer.install_files(env, header)
    for lineage in header.lineages:
        certificates.adopt(lineage)
    forwarding.trust(env, departed.forwarder_addresses)
    warnings: list[str] = []
    database.ensure(env)
    transfer.install_database(ctx, warnings.append)
    environment.configure(env)
    caches.clear(env)
    if departed.healthy and not (report := health.check(env)).healthy:
        message = f"{env.label} does not work on the new host: {report.summary}"
        raise StepError("health_check_failed", message, "compare the PHP versions and extensions of the hosts: vt sites hosts describe HOST")
    # The previous host deletes its copy.
    _sync(ctx)
    ctx.log(f"{env.label} has arrived with release {header.release_id}")
    return Arrived(_logged(ctx, warnings))


def _sync(ctx: Context) -> None:
    process.run(["sync", "--file-system", Layout(ctx.env).root], timeout=releases.COPY_TIMEOUT_SECONDS)


def _logged(ctx: Context, warnings: list[str]) -> tuple[str, ...]:
    for warning in warnings:
        ctx.log(f"warning: {warning}")
    return tuple(warnings)
