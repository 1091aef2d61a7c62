"""Directories of the web root, besides the uploads, in which a site stores data. All releases share them.

A directory moves to shared/persistent at the first `sync` after the site has created it, and each release gets a link in its place.
A backup holds it at its path in the web root.
"""

import os
import re

from vtsite import files, process
from vtsite.errors import StepError
from vtsite.layout import PACKAGE, Layout
from vtsite.model import Env

_FIREWALLS = ("wflogs", "nfwlog")
_BACKUPS = ("updraft", "ai1wm-backups", "backups-dup-lite", "backups-dup-pro", "duplicator-backups", "wpvividbackups", "aiowps_backups")
_GENERATED = ("et-cache", "litespeed", "wphb-cache", "wphb-logs", "uploads-webpc", "webp-express", "smush-webp")
# Plugins write to these all the time, so a drift check does not count their files as content.
WORKING_DATA = tuple(f"wp-content/{name}" for name in (*_FIREWALLS, *_BACKUPS, *_GENERATED))
DEFAULTS = (*WORKING_DATA, "wp-content/gallery")

_PATH = re.compile(r"\w[\w.-]*(/\w[\w.-]*)*", re.A)


def paths(env: Env) -> list[str]:
    """The directories relative to the web root, without those that are inside another."""
    for path in env.persistent_dirs:
        if not _PATH.fullmatch(path):
            raise StepError("invalid_request", f"{path!r} is not a valid persistent directory")
    wanted = {*DEFAULTS, *env.persistent_dirs}
    return sorted(path for path in wanted if not any(path.startswith(f"{other}/") for other in wanted))


def stored(env: Env) -> dict[str, str]:
    """The names in shared/persistent, by their paths in the web root."""
    store = Layout(env).persistent
    names = sorted(entry.name for entry in os.scandir(store) if entry.is_dir(follow_symlinks=False)) if store.exists() else []
    return {path: name for name in names if _PATH.fullmatch(path := name.replace("+", "/"))}


def sync(env: Env, only_current: bool = False) -> None:
    """Takes new directories from the current release, returns those that are no longer persistent to it, and updates the links."""
    layout = Layout(env)
    if not layout.current.exists():
        return
    files.directory(layout.persistent, 0o755, layout.user)
    current = layout.current.resolve()
    others = [] if only_current else [str(release) for release in layout.releases.iterdir() if release != current]
    argv = ["python3", "-I", str(PACKAGE / "link_persistent.py"), str(layout.persistent), ",".join(paths(env)), str(current), *others]
    process.run(argv, layout.user)
