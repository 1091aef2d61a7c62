"""TLS certificates from certbot, whose timer also renews them. Each is named after its host name, and a wildcard after `_.` and its domain."""

import re
import ssl
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from vtsite import files, process, render, services
from vtsite.errors import StepError
from vtsite.layout import CONFIG, forwarder_name
from vtsite.model import Dns01, Env, Settings

LIVE = Path("/etc/letsencrypt/live")
WEBROOT = Path("/var/www/vt-acme")
SYSTEM_ROOTS = Path("/etc/ssl/certs/ca-certificates.crt")
# The roots that certbot trusts for the connection to the CA. Renewals read this file too.
ACME_ROOTS = CONFIG / "acme-roots.pem"
RENEWAL_OVERRIDE = Path("/etc/systemd/system/certbot.service.d/vt.conf")
CERTBOT_TIMEOUT_SECONDS = 600

_PARTS = ("cert", "chain", "fullchain", "privkey")


@dataclass(frozen=True)
class Certificate:
    issuer: str
    expires_at: str
    issued_at: str


@dataclass(frozen=True, repr=False)
class Lineage:
    """A certificate with its private key, and certbot's settings for renewing it."""

    name: str
    parts: dict[str, str]
    renewal: str


def of(env: Env) -> dict[str, Path]:
    """The certificate directory for each of the environment's host names that is served over HTTPS."""
    return {hostname.name: found for hostname in render.hostnames(env) if hostname.tls and (found := find(hostname.name))}


def find(hostname: str) -> Path | None:
    candidates = (LIVE / hostname, LIVE / f"_.{hostname.partition('.')[2]}")
    return next((directory for directory in candidates if (directory / "fullchain.pem").exists()), None)


def describe(hostname: str) -> Certificate | None:
    directory = find(hostname)
    if directory is None:
        return None
    argv = ["openssl", "x509", "-noout", "-startdate", "-enddate", "-issuer", "-nameopt", "RFC2253", "-in", str(directory / "fullchain.pem")]
    start, end, issuer = (line.partition("=")[2] for line in process.run(argv).stdout.splitlines())
    return Certificate(issuer, _timestamp(end), _timestamp(start))


def obtain(hostname: str, settings: Settings) -> None:
    """Requests a certificate by HTTP-01, unless the present one is far from its expiry."""
    _certbot(hostname, hostname, settings, ["--webroot", "--webroot-path", str(WEBROOT)])


def obtain_wildcard(domain: str, settings: Settings, dns01: Dns01) -> None:
    plugin = f"dns-{dns01.provider}"
    _install_plugin(dns01.provider)
    credentials = CONFIG / f"{plugin}.ini"
    files.write(credentials, dns01_file(dns01))
    _certbot(f"_.{domain}", f"*.{domain}", settings, ["--authenticator", plugin, f"--{plugin}-credentials", str(credentials)])


def register(settings: Settings) -> str | None:
    """Creates the ACME account with which adopted certificates are renewed, unless the host has one. Returns why it could not."""
    with files.lock("certbot"):
        argv = ["certbot", "register", *_account_options(settings)]
        completed = process.run(argv, timeout=CERTBOT_TIMEOUT_SECONDS, check=False, env=_trust(settings.acme_ca_pem))
    output = completed.stdout + completed.stderr
    return None if completed.returncode == 0 or "existing account" in output else failure_reason(output)


def export(directory: Path) -> Lineage:
    parts = {part: (directory / f"{part}.pem").read_text() for part in _PARTS}
    return Lineage(directory.name, parts, files.read(LIVE.with_name("renewal") / f"{directory.name}.conf") or "")


def adopt(lineage: Lineage) -> None:
    """Installs another host's certificate as certbot would have. A wildcard that this host has already is retained."""
    name = lineage.name
    if not re.fullmatch(r"[a-z0-9_][a-z0-9.-]*", name):
        raise StepError("invalid_request", f"{name!r} is not the name of a certificate")
    if name.startswith("_.") and (LIVE / name).exists():
        return
    # nginx must not test its configuration between the new certificate and its key.
    with files.lock("certbot"), files.lock(services.nginx().unit):
        archive = files.directory(files.directory(LIVE.with_name("archive")) / name, 0o755)
        live = files.directory(files.directory(LIVE) / name, 0o755)
        for part in _PARTS:
            files.write(archive / f"{part}1.pem", lineage.parts[part], 0o600 if part == "privkey" else 0o644)
            files.link(live / f"{part}.pem", f"../../archive/{name}/{part}1.pem")
        for path in archive.iterdir():
            if path.stem.removesuffix("1") not in _PARTS:
                path.unlink()
        # Without the other host's account, certbot uses the one of this host.
        renewal = re.sub(r"(?m)^account = .*\n", "", lineage.renewal)
        files.write(files.directory(LIVE.with_name("renewal"), 0o755) / f"{name}.conf", renewal, 0o644)


def delete(hostname: str) -> None:
    # nginx would not start with a server block whose certificate is missing.
    services.nginx().install(forwarder_name(hostname), None)
    if (LIVE / hostname).exists():
        with files.lock("certbot"):
            process.run(["certbot", "delete", "--non-interactive", "--cert-name", hostname])


def dns01_file(dns01: Dns01) -> str:
    """Accepts the keys with or without certbot's prefix: api_token or dns_cloudflare_api_token."""
    prefix = f"dns_{dns01.provider}_"
    if not all(value.isprintable() and '"' not in value for value in dns01.credentials.values()):
        raise StepError("invalid_request", "the DNS-01 credentials contain a quotation mark or a control character")
    return "".join(f'{prefix}{key.removeprefix(prefix)} = "{value}"\n' for key, value in sorted(dns01.credentials.items()))


def failure_reason(output: str) -> str:
    """The CA's explanation if certbot printed one, and otherwise certbot's own."""
    details = re.findall(r"^\s*Detail: (.+)$", output, re.MULTILINE)
    lines = [line for line in output.splitlines() if line.strip() and not line.startswith(("Saving debug log", "Ask for help"))]
    return " ".join(details or lines[-3:])[-process.MAX_ERROR_CHARACTERS :]


def _timestamp(openssl_time: str) -> str:
    return datetime.fromtimestamp(ssl.cert_time_to_seconds(openssl_time), UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _account_options(settings: Settings) -> list[str]:
    if not settings.acme_directory:
        raise StepError("invalid_request", "the request has no ACME directory")
    contact = f"--email={settings.acme_email}" if settings.acme_email else "--register-unsafely-without-email"
    return ["--non-interactive", "--agree-tos", "--no-eff-email", contact, f"--server={settings.acme_directory}"]


def _certbot(name: str, domain: str, settings: Settings, challenge: list[str]) -> None:
    argv = ["certbot", "certonly", *_account_options(settings)]
    argv += ["--keep-until-expiring", "--deploy-hook=systemctl reload nginx", f"--cert-name={name}", f"--domain={domain}", *challenge]
    with files.lock("certbot"):
        variables = _trust(settings.acme_ca_pem)
        completed = process.run(argv, timeout=CERTBOT_TIMEOUT_SECONDS, check=False, env=variables)
    if completed.returncode != 0:
        reason = failure_reason(completed.stdout + completed.stderr)
        fix = "check the DNS records, and the ACME settings: vt sites settings show"
        raise StepError("certificate_failed", f"no certificate was issued for {domain}: {reason}", fix)


def _trust(private_roots: str | None) -> dict[str, str]:
    """Makes certbot trust a private CA's HTTPS endpoint, without adding it to the host's trust store. Returns the variables for that."""
    if private_roots is None:
        return {}
    files.write(ACME_ROOTS, f"{private_roots.strip()}\n{SYSTEM_ROOTS.read_text()}", 0o644)
    files.directory(RENEWAL_OVERRIDE.parent, 0o755)
    if files.write(RENEWAL_OVERRIDE, f"[Service]\nEnvironment=REQUESTS_CA_BUNDLE={ACME_ROOTS}\n", 0o644):
        process.run(["systemctl", "daemon-reload"])
    return {"REQUESTS_CA_BUNDLE": str(ACME_ROOTS)}


def _install_plugin(provider: str) -> None:
    package = f"python3-certbot-dns-{provider}"
    if process.run(["dpkg-query", "--show", "--showformat=${db:Status-Status}", package], check=False).stdout == "installed":
        return
    apt = ["apt-get", "-qq", "-o", "DPkg::Lock::Timeout=240"]
    process.run([*apt, "update"], check=False)
    completed = process.run([*apt, "install", "-y", "--no-install-recommends", package], check=False, env={"DEBIAN_FRONTEND": "noninteractive"})
    if completed.returncode != 0:
        fix = "set dns01_provider to a certbot plugin that the host's distribution has, such as cloudflare, digitalocean or rfc2136"
        raise StepError("certificate_failed", f"cannot install {package}: {completed.stderr.strip()[-300:]}", fix)
