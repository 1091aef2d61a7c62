"""The part of provisioning that follows the Ansible roles: directories that all environments share, and running services.

The roles have no handlers, because Ansible forgets a pending handler when a run fails. This step compares each service's files
with those that it last loaded.
"""

import hashlib
from dataclasses import dataclass
from pathlib import Path

from vtsite import certificates, files, process, services
from vtsite.errors import StepError
from vtsite.layout import CONFIG, NGINX_USER, PAGE_CACHES, SITES, STATE
from vtsite.step import Context, step


@dataclass(frozen=True)
class Unit:
    name: str
    load: str
    configuration: tuple[str, ...] = ()
    test_command: tuple[str, ...] = ()


@step("host_services")
def start_services(ctx: Context) -> None:
    for path in (SITES, PAGE_CACHES, CONFIG / "ssh"):
        files.directory(path, 0o711)
    files.directory(CONFIG / "htpasswd", 0o710, group=NGINX_USER)
    files.directory(certificates.WEBROOT, 0o755)
    files.directory(STATE / "loaded")
    ctx.changed = False
    for unit in _units():
        with files.lock(unit.name):
            ctx.changed |= _converge(ctx, unit)
    ctx.changed |= files.write(CONFIG / "provisioned", "", 0o644)


def _units() -> list[Unit]:
    fpm, nginx = services.fpm(), services.nginx()
    return [
        Unit("ssh", "reload-or-restart", ("/etc/ssh/sshd_config.d/00-vt.conf",)),
        Unit("nftables", "reload-or-restart", ("/etc/nftables.conf",)),
        Unit("fail2ban", "restart", ("/etc/fail2ban/jail.d/vt.conf",)),
        Unit("mariadb", "restart", ("/etc/mysql/mariadb.conf.d/90-vt.cnf",)),
        Unit("redis-server", "restart", ("/etc/redis/redis.conf",)),
        Unit(fpm.unit, "reload-or-restart", (f"{fpm.directory}/www.conf", f"{fpm.directory.parent}/conf.d/90-vt.ini"), fpm.test_command),
        Unit(nginx.unit, "reload-or-restart", ("/etc/nginx/conf.d/00-vt.conf",), nginx.test_command),
        Unit("vt-purge.socket", "restart", ("/etc/systemd/system/vt-purge.socket", "/etc/systemd/system/vt-purge.service")),
        Unit("certbot.timer", "start"),
    ]


def _converge(ctx: Context, unit: Unit) -> bool:
    digest = hashlib.sha256(b"".join(Path(path).read_bytes() for path in unit.configuration)).hexdigest()
    loaded = STATE / "loaded" / unit.name
    state = process.run(["systemctl", "show", "--property=ActiveState,UnitFileState,NeedDaemonReload", unit.name]).stdout.split()
    if files.read(loaded) == digest and {"ActiveState=active", "UnitFileState=enabled"} <= set(state):
        return False
    ctx.log(f"loading the configuration of {unit.name}")
    if unit.test_command:
        process.run(unit.test_command)
    if "UnitFileState=enabled" not in state or "NeedDaemonReload=yes" in state:
        process.run(["systemctl", "enable", unit.name])
    if process.run(["systemctl", unit.load, unit.name], check=False).returncode != 0:
        journal = process.run(["journalctl", "--unit", unit.name, "--lines=5", "--output=cat"], check=False).stdout.strip()
        raise StepError("service_failed", f"{unit.name} does not start: {journal}", f"see its log on the host: journalctl -u {unit.name}")
    files.write(loaded, digest)
    return True
