"""Firewall rules that keep a copy from acting on the outside world, also through libraries that open their own connections.

They guard against accidents. Code that sets out to evade them can use the source ports of the allowed requests.
"""

import pwd
from pathlib import Path

from vtsite import files, process
from vtsite.layout import CONFIG, Layout
from vtsite.model import Env, Kind

RULES = CONFIG / "outbound"
OVERRIDE = Path("/etc/systemd/system/nftables.service.d/vt.conf")
# For the requests that WordPress allows. The kernel assigns ports up to 60999 to other connections.
ALLOWED_SOURCE_PORTS = range(64000, 65000)

_SMTP = "tcp dport { 25, 465, 587, 2465, 2525, 2587 }"


def configure(env: Env) -> bool:
    return _install(Layout(env).user, _rules(env))


def remove(env: Env) -> None:
    _install(Layout(env).user, [])


def _rules(env: Env) -> list[str]:
    if env.kind is Kind.PRODUCTION:
        return []
    if env.outbound_http:
        return [] if env.mail else [f"{_SMTP} reject with tcp reset"]
    return [
        "ct direction reply accept",
        # MariaDB and Redis, but not nginx, which also serves production.
        "oif lo tcp dport { 3306, 6379 } accept",
        "meta l4proto { tcp, udp } th dport 53 accept",
        f"tcp sport {ALLOWED_SOURCE_PORTS[0]}-{ALLOWED_SOURCE_PORTS[-1]} accept",
        *([f"{_SMTP} accept"] if env.mail else []),
        "meta l4proto tcp reject with tcp reset",
        "reject",
    ]


def _install(user: str, rules: list[str]) -> bool:
    path, table = RULES / f"{user}.nft", f"table inet vt-{user}"
    script = f"# Managed by vt.\n{table}\ndelete {table}\n"
    if not rules:
        if not path.exists():
            return False
        process.run(["nft", "--file", "-"], input=script)
        path.unlink()
        return True
    body = "".join(f"        meta skuid {pwd.getpwnam(user).pw_uid} {rule}\n" for rule in rules)
    script += f"{table} {{\n    chain output {{\n        type filter hook output priority filter;\n{body}    }}\n}}\n"
    _load_at_boot()
    changed = files.write(path, script)
    process.run(["nft", "--file", path])
    return changed


def _load_at_boot() -> None:
    files.directory(RULES)
    files.write(CONFIG / "outbound.nft", f'include "{RULES}/*.nft"\n')
    files.directory(OVERRIDE.parent, 0o755)
    if files.write(OVERRIDE, f"# Managed by vt.\n[Service]\nExecStartPost=/usr/sbin/nft --file {CONFIG}/outbound.nft\n", 0o644):
        process.run(["systemctl", "daemon-reload"])
