"""Renders an environment's configuration files. Pure, except for reading the templates."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

import jinja2

from vtsite import migration_tools, outbound, php_source, rules
from vtsite.credentials import Credentials
from vtsite.errors import StepError
from vtsite.layout import INSTALLED_PACKAGE, PACKAGE, Layout
from vtsite.model import Env, Hostname
from vtsite.network import Network
from vtsite.wordpress import php_settings

_HOSTNAME = r"[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?"


@dataclass(frozen=True)
class Spec:
    """Everything that an environment's configuration is rendered from, except secrets."""

    env: Env
    table_prefix: str = "wp_"
    charset: str = "utf8mb4"
    network: Network | None = None


def validate(spec: Spec) -> None:
    """Refuses any value that could change the structure of a configuration file."""
    checks = [
        ("URL", spec.env.url, rf"https?://{_HOSTNAME}(:[0-9]+)?/?"),
        ("table prefix", spec.table_prefix, r"[A-Za-z0-9_]{0,64}"),
        ("character set", spec.charset, r"[a-z0-9]+"),
        ("PHP version", spec.env.php.version or "0.0", r"[0-9]{1,2}\.[0-9]{1,2}"),
        *(("host name", hostname.name, _HOSTNAME) for hostname in spec.env.hostnames),
        *(("SSH key", key, r"(ssh|ecdsa|sk)-[a-z0-9@.-]+ [A-Za-z0-9+/=]+( [^\r\n]*)?") for key in spec.env.ssh_keys),
    ]
    for name, value, pattern in checks:
        if not re.fullmatch(pattern, value):
            raise StepError("invalid_request", f"{value!r} is not a valid {name}")
    rules.validate(spec.env.rules)


def hostnames(env: Env) -> list[Hostname]:
    """The environment's host names, always including the one in its URL."""
    url = urlsplit(env.url)
    own = Hostname(url.hostname or "", primary=True, tls=url.scheme == "https")
    return [own, *(hostname for hostname in env.hostnames if hostname.name != own.name)]


def nginx(
    env: Env, bypass_token: str, certificates: Mapping[str, Path], ipv6: bool, network: Network | None = None, trial_socket: Path | None = None
) -> str:
    """`certificates` has certbot's directory for each host name that is served over HTTPS. `trial_socket` gets the health checks."""
    values = {"hostnames": hostnames(env), "migration_files": migration_tools.PATTERN, "network": network, "rules": rules.for_nginx(env)}
    return _render("nginx.conf", env, bypass_token=bypass_token, certificates=certificates, ipv6=ipv6, trial_socket=trial_socket, **values)


def forwarder(env: Env, hostname: str, upstream: str, certificate: Path | None, roots: Path | None, ipv6: bool) -> str:
    """`roots` has the CAs with which the upstream is verified."""
    return _render("nginx-forwarder.conf", env, hostname=hostname, upstream=upstream, certificate=certificate, roots=roots, ipv6=ipv6)


def fpm_pool(env: Env) -> str:
    return _render("fpm-pool.conf", env, settings=php_settings(env))


def wp_config(spec: Spec, credentials: Credentials) -> str:
    ports = outbound.ALLOWED_SOURCE_PORTS
    denied = [rules.path_pattern(path) for path in spec.env.rules.denied_paths]
    return _render("wp-config.php", spec.env, spec=spec, credentials=credentials, allowed_ports=ports, denied=denied, literal=php_source.literal)


def cron_service(env: Env, network: Network | None = None) -> str:
    return _render("cron.service", env, network=network, settings=php_settings(env))


def cron_timer(env: Env) -> str:
    return _render("cron.timer", env)


def _render(template: str, env: Env, **values: object) -> str:
    loader = jinja2.FileSystemLoader(PACKAGE / "templates")
    templates = jinja2.Environment(loader=loader, undefined=jinja2.StrictUndefined, trim_blocks=True, lstrip_blocks=True, keep_trailing_newline=True)
    common = {"env": env, "layout": Layout(env), "url": urlsplit(env.url), "runtime": INSTALLED_PACKAGE / "php/runtime"}
    return templates.get_template(f"{template}.j2").render(common | values)
