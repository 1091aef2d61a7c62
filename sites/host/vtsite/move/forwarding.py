"""After a move, the previous host forwards the site's requests, because DNS records and caches still lead to it."""

import http.client
import ipaddress
import socket
from collections.abc import Sequence
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from vtsite import certificates, dns_check, files, process, render, services
from vtsite.layout import Layout, checked_name, forwarder_name
from vtsite.model import Env
from vtsite.step import Context

_CHALLENGES = ".well-known/acme-challenge"


@dataclass(frozen=True)
class Route:
    target: str
    # The address from which this host connects to the target.
    source: str


def publish_probe(ctx: Context) -> None:
    """Lets the previous host recognize this one. A private address of this host may belong to another machine in that host's network."""
    for directory in (".well-known", _CHALLENGES):
        files.directory(certificates.WEBROOT / directory, 0o755)
    files.write(certificates.WEBROOT / _probe_path(ctx), ctx.job.id, 0o644)


def withdraw_probe(ctx: Context) -> None:
    (certificates.WEBROOT / _probe_path(ctx)).unlink(missing_ok=True)


def find_route(ctx: Context, addresses: Sequence[str]) -> Route | None:
    """The first address at which the host that published the probe accepts HTTP and HTTPS."""
    for address in addresses[: dns_check.MAX_PROBED_ADDRESSES]:
        try:
            with closing(http.client.HTTPConnection(address, 80, timeout=dns_check.PROBE_TIMEOUT_SECONDS)) as connection:
                connection.request("GET", f"/{_probe_path(ctx)}")
                if connection.getresponse().read(len(ctx.job.id)) != ctx.job.id.encode():
                    continue
            with socket.create_connection((address, 443), dns_check.PROBE_TIMEOUT_SECONDS) as secure:
                return Route(address, secure.getsockname()[0])
        except (OSError, http.client.HTTPException):
            continue
    return None


def install(env: Env, target: str) -> list[str]:
    """Takes effect when the environment's own server block is removed. Returns the names whose certificate cannot be verified at the target."""
    address, owned, unverified = ipaddress.ip_address(target), certificates.of(env), []
    upstream = f"[{address}]" if address.version == 6 else str(address)
    for hostname in render.hostnames(env):
        certificate = owned.get(hostname.name)
        roots = _roots_of(certificate) if certificate else None
        if certificate and not roots:
            unverified.append(hostname.name)
        text = render.forwarder(env, hostname.name, upstream, certificate, roots, Path("/proc/net/if_inet6").exists())
        services.nginx().install(forwarder_name(hostname.name), text)
    return unverified


def remove(env: Env) -> None:
    for hostname in render.hostnames(env):
        services.nginx().install(forwarder_name(hostname.name), None)


def forwards(hostname: str) -> bool:
    return (services.nginx().directory / f"{forwarder_name(hostname)}.conf").exists()


def trust(env: Env, addresses: Sequence[str]) -> None:
    """Takes the visitor's address from the previous host. fail2ban would otherwise ban that host, and with it every forwarded visitor."""
    files.write(Layout(env).forwarders, "".join(f"set_real_ip_from {ipaddress.ip_address(address)};\n" for address in sorted(set(addresses))))


def _roots_of(certificate: Path) -> Path | None:
    """The target presents this certificate, or a renewal from the same CA."""
    for roots in (certificates.SYSTEM_ROOTS, certificates.ACME_ROOTS):
        argv: process.Argv = ["openssl", "verify", "-trusted", roots, "-untrusted", certificate / "chain.pem", certificate / "cert.pem"]
        if process.run(argv, check=False).returncode == 0:
            return roots
    return None


def _probe_path(ctx: Context) -> str:
    return f"{_CHALLENGES}/vt-{checked_name(ctx.job.id)}"
