"""Release directories, and the `current` link that selects the one that visitors get."""

import fcntl
import os
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from vtsite import files, opcache, process
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env

RETAINED_RELEASES = 5
COPY_TIMEOUT_SECONDS = 6 * 3600
# Larger than the defaults of 10 KiB and 64 KiB, to save system calls and context switches.
_TAR_RECORD = "--record-size=256K"
_PIPE_BYTES = 1 << 20


def current(env: Env) -> str | None:
    link = Layout(env).current
    return link.readlink().name if link.is_symlink() else None


def create(env: Env, release_id: str) -> Path:
    """Returns an empty release directory that the environment's user owns. Deletes what an earlier attempt left there."""
    layout = Layout(env)
    remove(env, release_id)
    return files.directory(layout.release(release_id), 0o755, layout.user)


def link_shared(env: Env, release_dir: Path) -> None:
    """Replaces the release's wp-config.php and wp-content/uploads with links to the shared ones."""
    layout = Layout(env)
    links = {release_dir / "wp-config.php": layout.wp_config, release_dir / "wp-content/uploads": layout.uploads}
    process.run(["mkdir", "-p", release_dir / "wp-content"], layout.user)
    process.run(["rm", "-rf", "--", *links], layout.user)
    for link, target in links.items():
        process.run(["ln", "-sT", target, link], layout.user)


def copy(env: Env, release_id: str, source: Env | None = None, source_release: str | None = None) -> Path:
    """Creates a release as a copy of another: by default the current one of `source`, which defaults to `env`."""
    source = source or env
    origin = Layout(source).release(source_release or require_current(source))
    target = create(env, release_id)
    copy_tree(origin, Layout(source).user, target, Layout(env).user)
    link_shared(env, target)
    return target


def copy_tree(source: Path, source_user: str, target: Path, target_user: str, paths: Collection[str] = (".",)) -> None:
    """Copies a directory's content into another. Each side runs as its own user, so neither can reach the other's files through a link."""
    with copying_tree(source, source_user, target, target_user, paths):
        pass


@contextmanager
def copying_tree(source: Path, source_user: str, target: Path, target_user: str, paths: Collection[str] = (".",)) -> Iterator[None]:
    """Runs `copy_tree` concurrently with the block. Leaving the block waits for the copy; an exception stops it."""
    pack = ["tar", "--create", _TAR_RECORD, "--warning=no-file-changed", "--warning=no-file-removed", "--directory", str(source), "--", *paths]
    unpack = ["tar", "--extract", _TAR_RECORD, "--read-full-records", "--no-overwrite-dir", "--directory", str(target)]
    read_end, write_end = os.pipe()
    with open(read_end, "rb") as reader, open(write_end, "wb") as writer:
        # A host may limit the size of pipes.
        with suppress(PermissionError):
            fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, _PIPE_BYTES)
        # Status 1 means that a file changed while it was read, which is normal on a live site.
        with process.background(pack, source_user, COPY_TIMEOUT_SECONDS, accepted=(0, 1), stdout=writer):
            writer.close()
            with process.background(unpack, target_user, COPY_TIMEOUT_SECONDS, stdin=reader):
                yield
            reader.read()


def activate(env: Env, release_id: str) -> None:
    """Switches visitors to a release. nginx resolves the link for each request, so no service is reloaded."""
    layout = Layout(env)
    if not layout.release(release_id).is_dir():
        raise StepError("release_missing", f"release {release_id} is no longer on the host", f"choose another: vt sites releases {env.label}")
    layout.withdrawn_flag(release_id).unlink(missing_ok=True)
    files.link(layout.current, f"releases/{release_id}")
    history = [entry for entry in _history(env) if entry != release_id]
    files.write(layout.state / "releases", "\n".join([*history, release_id]))


def require_current(env: Env) -> str:
    release_id = current(env)
    if release_id is None:
        raise StepError("release_missing", f"{env.label} has no release on its host", f"see why: vt sites jobs list --site {env.site_slug}")
    return release_id


def remove(env: Env, release_id: str) -> None:
    if release_id == current(env):
        raise StepError("release_in_use", f"release {release_id} is the current release of {env.label}")
    if Layout(env).release(release_id).exists():
        opcache.forget(env, release_id)
    files.remove_tree(Layout(env).release(release_id))
    Layout(env).withdrawn_flag(release_id).unlink(missing_ok=True)


def prune(env: Env, last_healthy: str | None = None) -> tuple[str, ...]:
    """Deletes all releases except the most recently activated ones and the last that was healthy when it was replaced. Returns those that remain."""
    layout = Layout(env)
    fallback = layout.state / "healthy-release"
    if last_healthy:
        files.write(fallback, last_healthy)
    existing = [entry for entry in _history(env) if layout.release(entry).exists()]
    retained = {*existing[-RETAINED_RELEASES:], files.read(fallback), current(env)}
    for path in list(layout.releases.iterdir()):
        if path.name not in retained:
            remove(env, path.name)
    return tuple(sorted(path.name for path in layout.releases.iterdir()))


def _history(env: Env) -> list[str]:
    return (files.read(Layout(env).state / "releases") or "").split()
