"""A script that runs as an environment's user: `link_persistent.py STORE PATH,... CURRENT_RELEASE OTHER_RELEASE...`. See persistent.py."""

import ctypes
import os
import shutil
import sys
from pathlib import Path

_AT_FDCWD, _RENAME_EXCHANGE = -100, 2


def exchange(first: Path, second: Path) -> None:
    """Swaps a directory and a link atomically, so that a running request always finds the directory."""
    if ctypes.CDLL(None, use_errno=True).renameat2(_AT_FDCWD, bytes(first), _AT_FDCWD, bytes(second), _RENAME_EXCHANGE) != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), str(first))


def is_directory(path: Path) -> bool:
    """Whether it is a directory that is reached without a link."""
    return os.path.isdir(path) and path.resolve() == path


def links_to_a_store(place: Path, shared: Path) -> bool:
    """A release that was copied from another environment links to that one's store."""
    return os.path.islink(place) and place.readlink().parts[-2:] == shared.parts[-2:]


def adopt(place: Path, shared: Path) -> None:
    if not is_directory(place):
        return
    if shared.exists():
        # The site has replaced the link with a directory.
        merge(place, shared)
    else:
        shared.symlink_to(shared)
        exchange(place, shared)


def merge(source: Path, target: Path) -> None:
    for entry in list(source.iterdir()):
        if is_directory(entry) and is_directory(target / entry.name):
            merge(entry, target / entry.name)
        else:
            entry.replace(target / entry.name)


def link(place: Path, shared: Path) -> None:
    if not is_directory(place.parent):
        return
    if links_to_a_store(place, shared) and not (shared.exists() and place.readlink() == shared):
        place.unlink()
    if shared.exists() and is_directory(place):
        shutil.rmtree(place)
    if shared.exists() and not os.path.lexists(place):
        place.symlink_to(shared)


def give_back(place: Path, shared: Path) -> None:
    if links_to_a_store(place, shared):
        exchange(place, shared)
        shared.unlink()


def main(store: Path, wanted: list[str], current: Path, others: list[Path]) -> None:
    for entry in list(store.iterdir()):
        if entry.is_symlink():
            # Left by a run that was interrupted next to an exchange.
            entry.unlink()
        elif (path := entry.name.replace("+", "/")) not in wanted:
            give_back(current / path, entry)
            for release in others:
                if links_to_a_store(release / path, entry):
                    (release / path).unlink()
    for path in wanted:
        shared = store / path.replace("/", "+")
        adopt(current / path, shared)
        for release in (current, *others):
            link(release / path, shared)


if __name__ == "__main__":
    releases = [Path(release).resolve() for release in sys.argv[3:]]
    main(Path(sys.argv[1]).resolve(), sys.argv[2].split(","), releases[0], releases[1:])
