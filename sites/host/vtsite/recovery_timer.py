"""The systemd timer that resolves the journal of a step that died. It is enabled only while an environment may have a journal."""

from pathlib import Path

from vtsite import files, process
from vtsite.layout import PACKAGE, checked_name

UNITS = Path("/etc/systemd/system")


def start(env_id: str) -> None:
    with files.lock("recovery-units"):
        sources = {f"vt-recover@.{kind}": PACKAGE / f"templates/recover.{kind}" for kind in ("service", "timer")}
        if any([files.write(UNITS / name, source.read_text(), 0o644) for name, source in sources.items()]):
            process.run(["systemctl", "daemon-reload"])
    # Enabled as well as started, so that it also runs after a restart of the host.
    process.run(["systemctl", "enable", "--no-reload", "--now", _timer(env_id)])
    # systemctl does not sync its link, and the journal may be on another file system.
    files.sync_directory(UNITS / "timers.target.wants")


def stop(env_id: str) -> None:
    process.run(["systemctl", "disable", "--no-reload", "--now", _timer(env_id)])


def _timer(env_id: str) -> str:
    return f"vt-recover@{checked_name(env_id)}.timer"
