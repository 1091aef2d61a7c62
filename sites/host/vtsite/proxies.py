"""CDNs and load balancers in front of a host. nginx takes the visitor's address from their header, and fail2ban never bans them."""

import ipaddress
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from vtsite import files, process, services
from vtsite.errors import StepError
from vtsite.layout import STATE

FAIL2BAN = Path("/etc/fail2ban")
# The firewall sees only the proxy, so nginx refuses the visitors whose addresses have a file here.
BANNED = Path("/run/vt-banned")

_ACTION = f"""# Managed by vt.
[Definition]
actionban = install -d -m 755 {BANNED} && install -m 644 /dev/null {BANNED}/<ip>
actionunban = rm -f {BANNED}/<ip>
"""


def configure(proxies: Sequence[str]) -> bool:
    networks = _networks(proxies)
    changed = replace(services.nginx(), directory=Path("/etc/nginx/snippets")).install("vt-proxies", _nginx(networks) if networks else None)
    jail, loaded = _jail(networks) if networks else "", STATE / "loaded/proxies"
    if (files.read(loaded) or "") == jail:
        return changed
    files.write(FAIL2BAN / "action.d/vt-nginx.conf", _ACTION, 0o644)
    files.write(FAIL2BAN / "jail.d/vt-proxies.local", jail, 0o644)
    process.run(["systemctl", "restart", "fail2ban"])
    files.write(loaded, jail)
    return True


def _networks(proxies: Sequence[str]) -> list[str]:
    try:
        # The scope of an IPv6 address may be any text.
        return [str(ipaddress.ip_network(proxy.partition("%")[0], strict=False)) for proxy in proxies]
    except ValueError as error:
        raise StepError("invalid_request", f"invalid trusted proxy: {error}", "vt sites settings set --trusted-proxy NETWORK") from None


def _nginx(networks: Sequence[str]) -> str:
    trusted = "".join(f"set_real_ip_from {network};\n" for network in networks)
    return f"# Managed by vt.\n{trusted}real_ip_header X-Forwarded-For;\nreal_ip_recursive on;\nif (-f {BANNED}/$remote_addr) {{ return 429; }}\n"


def _jail(networks: Sequence[str]) -> str:
    return f"# Managed by vt.\n[vt-wordpress]\nignoreip = {' '.join(networks)}\naction = %(action_)s\n         vt-nginx\n"
