"""The PHP versions of a host. Each has its own PHP-FPM service, and an environment's pools are in one of them.

A request names the version that an environment should have. Until php_switch.py has changed it, the environment runs the recorded one.
"""

import re
from dataclasses import replace
from pathlib import Path

from vtsite import files, process, services
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env

# The same as in the Ansible role `packages`, which installs the default version.
PACKAGES = ("bcmath", "cli", "curl", "fpm", "gd", "intl", "mbstring", "mysql", "redis", "soap", "xml", "zip")
_APT = ("apt-get", "-qq", "-o", "DPkg::Lock::Timeout=240")
# Ubuntu's needrestart would restart the services of other sites.
_APT_VARIABLES = {"DEBIAN_FRONTEND": "noninteractive", "NEEDRESTART_SUSPEND": "1"}


def with_version(env: Env, version: str | None) -> Env:
    return replace(env, php=replace(env.php, version=version))


def recorded(env: Env) -> str | None:
    """The setting that was applied last. None means the host's default version."""
    return files.read(Layout(env).php_version) or None


def record(env: Env) -> None:
    files.write(Layout(env).php_version, env.php.version or "")


def normalized(env: Env) -> Env:
    """The default version has one name, because the names of its sockets do not contain it."""
    return with_version(env, None) if env.php.version and env.php.version == services.default_php_version() else env


def in_use(env: Env) -> Env:
    """Returns the environment with the version that it runs."""
    return normalized(with_version(env, recorded(env)))


def program(env: Env) -> str:
    return f"/usr/bin/php{recorded(env) or ''}"


def with_pools(env: Env) -> list[str]:
    """The versions that have a pool file of the environment."""
    return sorted(path.parents[2].name for path in services.PHP_CONFIG.glob(f"*/fpm/pool.d/{Layout(env).user}.conf"))


def is_installed(version: str) -> bool:
    return Path(f"/usr/sbin/php-fpm{version}").exists()


def pin_default() -> None:
    """Otherwise installing a newer version would make it the default."""
    version = services.default_php_version()
    for name in ("php", "phar", "phar.phar"):
        process.run(["update-alternatives", "--quiet", "--set", name, f"/usr/bin/{name}{version}"], check=name == "php")


def ensure(version: str) -> None:
    """Installs a version other than the default if it is missing, and gives it vt's configuration."""
    packages = [f"php{version}-{name}" for name in PACKAGES]
    if not _are_installed(packages):
        with files.lock("apt"):
            _install(version, packages)
    default, service = services.fpm(), services.fpm(version)
    settings = (default.directory.parent / "conf.d/90-vt.ini").read_text()
    replace(service, directory=service.directory.parent / "conf.d", suffix=".ini").install("90-vt", settings)
    service.install("www", (default.directory / "www.conf").read_text().replace("/unused.sock", f"/unused-{version}.sock"))


def _are_installed(packages: list[str]) -> bool:
    states = process.run(["dpkg-query", "--show", "--showformat=${db:Status-Status} ", *packages], check=False).stdout.split()
    return states == ["installed"] * len(packages)


def _install(version: str, packages: list[str]) -> None:
    pin_default()
    process.run(["dpkg", "--configure", "--pending", "--force-confold"], check=False, env=_APT_VARIABLES)
    process.run([*_APT, "update"], check=False)
    # apt would take an unknown name with a dot for a regular expression.
    known = process.run(["apt-cache", "pkgnames", "php"]).stdout.split()
    if missing := [package for package in packages if package not in known]:
        offered = ", ".join(sorted(match[1] for name in known if (match := re.fullmatch(r"php(\d+\.\d+)-fpm", name))))
        cause = f"offer PHP {offered}, but not {version}" if f"php{version}-fpm" in missing else f"lack {', '.join(missing)}"
        fix = f"add an apt source with PHP {version} on the host, or choose another version"
        raise StepError("php_unavailable", f"the host's package sources {cause}", fix)
    options = ["-y", "--no-install-recommends", "--no-remove", "-o", "Dpkg::Options::=--force-confold"]
    completed = process.run([*_APT, "install", *options, *packages], check=False, env=_APT_VARIABLES)
    if completed.returncode != 0:
        message = f"cannot install PHP {version}: {completed.stderr.strip()[-500:]}"
        raise StepError("php_unavailable", message, f"see the cause on the host: apt-get install --simulate {' '.join(packages)}")
