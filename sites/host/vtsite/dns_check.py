"""Decides whether a host name leads to this host. A failed challenge counts against the CA's rate limits, so this comes first."""

import http.client
import ipaddress
import json
import secrets
import socket
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from vtsite import certificates, files, process

PROBE_TIMEOUT_SECONDS = 4
MAX_PROBED_ADDRESSES = 6


@dataclass(frozen=True)
class Record:
    type: str
    name: str
    value: str


@dataclass(frozen=True)
class Verdict:
    # None if every address of the name leads to this host.
    problem: str | None
    records: list[Record]


def check(hostname: str, registered_address: str) -> Verdict:
    """`registered_address` is the name or address at which the server reaches this host. Behind NAT, no interface has it."""
    return decide(hostname, resolve(hostname), resolve(registered_address), _interface_addresses(), lambda address: _probe(hostname, address))


def own_addresses(registered_address: str) -> list[str]:
    return list(dict.fromkeys([*resolve(registered_address), *_interface_addresses()]))


def decide(hostname: str, resolved: Sequence[str], registered: Sequence[str], local: Sequence[str], reaches: Callable[[str], bool]) -> Verdict:
    """Every address must be right: a CA prefers IPv6, and a stale AAAA record fails the challenge even if the A record is right."""
    own = [*registered, *local]
    foreign = [address for address in resolved if address not in own][:MAX_PROBED_ADDRESSES]
    wrong = [address for address in foreign if not reaches(address)]
    problem = None
    if not resolved:
        problem = f"{hostname} has no A or AAAA record"
    elif wrong:
        problem = f"{hostname} resolves to {', '.join(wrong)}, which is not the site's host"
    return Verdict(problem, _records(hostname, [address for address in own if ipaddress.ip_address(address).is_global] or own))


def _records(hostname: str, addresses: Sequence[str]) -> list[Record]:
    """One record for each address family."""
    first = {"AAAA" if ":" in address else "A": address for address in reversed(addresses)}
    return [Record(kind, hostname, address) for kind, address in sorted(first.items())]


def resolve(name: str) -> list[str]:
    try:
        return sorted({str(entry[4][0]) for entry in socket.getaddrinfo(name, 80, type=socket.SOCK_STREAM)})
    except socket.gaierror:
        return []


def _interface_addresses() -> list[str]:
    interfaces = json.loads(process.run(["ip", "-json", "address", "show", "scope", "global"]).stdout)
    return [entry["local"] for interface in interfaces for entry in interface.get("addr_info", []) if "local" in entry and not entry.get("temporary")]


def _probe(hostname: str, address: str) -> bool:
    """Whether a challenge file can be fetched through the address, as it can through a CDN or a load balancer."""
    token = secrets.token_hex(16)
    path = f".well-known/acme-challenge/vt-{secrets.token_hex(8)}"
    for directory in (".well-known", ".well-known/acme-challenge"):
        files.directory(certificates.WEBROOT / directory, 0o755)
    files.write(certificates.WEBROOT / path, token, 0o644)
    connection = http.client.HTTPConnection(address, 80, timeout=PROBE_TIMEOUT_SECONDS)
    try:
        connection.request("GET", f"/{path}", headers={"Host": hostname})
        return connection.getresponse().read(len(token)) == token.encode()
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()
        (certificates.WEBROOT / path).unlink(missing_ok=True)
