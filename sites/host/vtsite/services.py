"""Changes the configuration of nginx and PHP-FPM, which all environments of a host share."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from vtsite import files, process
from vtsite.errors import StepError
from vtsite.layout import RUNTIME

# Longer than PHP-FPM's process_control_timeout, for which a reload waits for running requests.
RELOAD_TIMEOUT_SECONDS = 120
PHP_CONFIG = Path("/etc/php")


@dataclass(frozen=True)
class Service:
    unit: str
    directory: Path
    test_command: tuple[str, ...]
    # Called before a reload. Returns a function that reports whether the reload has taken effect.
    watch_reload: Callable[[], Callable[[], bool]]
    suffix: str = ".conf"

    def install(self, name: str, content: str | None) -> bool:
        """Writes a configuration file, or deletes it for None, and reloads gracefully. Restores the previous file if the service rejects it."""
        path = self.directory / f"{name}{self.suffix}"
        with files.lock(self.unit):
            # Remains if the step is interrupted between the write and the reload.
            pending = RUNTIME / f"{self.unit}.reload-pending"
            previous = files.read(path)
            if previous == content and not pending.exists():
                return False
            pending.touch()
            _replace(path, content)
            try:
                process.run(self.test_command)
            except BaseException:
                _replace(path, previous)
                raise
            self.reload()
            pending.unlink()
            return True

    def reload(self) -> None:
        reloaded = self.watch_reload()
        process.run(["systemctl", "reload-or-restart", self.unit])
        deadline = time.monotonic() + RELOAD_TIMEOUT_SECONDS
        while not reloaded():
            if time.monotonic() > deadline:
                fix = f"check it on the host: journalctl -u {self.unit}"
                raise StepError("reload_failed", f"{self.unit} did not load its new configuration", fix, transient=True)
            time.sleep(0.05)


def nginx() -> Service:
    def watch() -> Callable[[], bool]:
        old_workers = _accepting_nginx_workers()
        return lambda: not old_workers & _accepting_nginx_workers()

    return Service("nginx", Path("/etc/nginx/conf.d"), ("nginx", "-t", "-q"), watch)


def fpm(version: str | None = None) -> Service:
    version = version or default_php_version()
    pid_file = Path(f"/run/php/php{version}-fpm.pid")

    def written_at() -> int | None:
        try:
            return pid_file.stat().st_mtime_ns
        except FileNotFoundError:
            return None

    def watch() -> Callable[[], bool]:
        # The master executes itself again, and writes the file once its sockets are open.
        before = written_at()
        return lambda: written_at() not in (before, None)

    return Service(f"php{version}-fpm", PHP_CONFIG / version / "fpm/pool.d", (f"php-fpm{version}", "--test"), watch)


def default_php_version() -> str:
    return Path("/usr/bin/php").resolve().name.removeprefix("php")


def await_old_nginx_workers(seconds: float) -> None:
    """After a reload they complete their requests with the previous configuration. A long download may outlast the wait."""
    deadline, old = time.monotonic() + seconds, _nginx_workers("is shutting down")
    while old & _nginx_workers("is shutting down") and time.monotonic() < deadline:
        time.sleep(0.2)


def _replace(path: Path, content: str | None) -> None:
    if content is None:
        path.unlink(missing_ok=True)
    else:
        files.write(path, content)


def _accepting_nginx_workers() -> set[str]:
    """A worker changes its title when it stops accepting connections."""
    return _nginx_workers("*$")


def _nginx_workers(state: str) -> set[str]:
    master = (files.read(Path("/run/nginx.pid")) or "").strip()
    if not master:
        return set()
    return set(process.run(["pgrep", "--parent", master, "--full", f"^nginx: worker process {state}"], check=False).stdout.split())
