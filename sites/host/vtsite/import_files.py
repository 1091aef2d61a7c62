"""Arranges the extracted files of an import as a standard web root, and names whatever it leaves out.

This runs as root, in a tree that only root can enter. Moving a directory changes where its relative links lead, so no path is used
unless it is free of links.
"""

import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from vtsite import custom_config, files, migration_tools
from vtsite.errors import StepError
from vtsite.import_source import Source, display

# These name the old host's services or paths.
_OF_THE_HOST = re.compile(
    r"wp-config\.php|\.env|\.user\.ini|php\.ini|\.maintenance|wp-content/((advanced-cache|db|object-cache|sunrise)\.php|cache|debug\.log"
    r"|mu-plugins/(wpengine-|wpe-|kinsta-mu-plugins|gd-system-plugin|endurance-|pantheon|mu-plugin\.php)[^/]*)"
)
_OF_MIGRATION_TOOLS = re.compile(migration_tools.PATTERN, re.I)
_USER_FILE = re.compile(rb"""(?im)^[ \t]*AuthUserFile[ \t]+["']?([^"'\r\n\0]{1,1000})""")
_MAX_RULE_BYTES = 1 << 20
_NAMES_PER_WARNING = 25
_MAX_NAMES = 1000
_COMPOSER_LOADER = "<?php\n\n// Loads the Composer packages of the imported site.\nrequire_once ABSPATH . '.composer/vendor/autoload.php';\n"

Warn = Callable[[str], None]


@dataclass(frozen=True)
class Arranged:
    web_root: Path
    # The new URL path of each directory that moved, by its old one. The innermost comes first.
    moved: dict[str, str]
    # Relative to the web root.
    htaccess_files: list[str]


def arrange(source: Source, upload_path: str, target: Path, warn: Warn, already_moved: Mapping[str, str] | None = None) -> Arranged:
    """Moves the site to `target`, beside the extracted tree. `upload_path` is the site's setting for the place of its uploads."""
    top, content = source.content.parent, source.content
    for dump in source.dumps:
        dump.unlink()
    name_all(warn, "left out other SQL dumps", (display(dump, source.tree) for dump in source.dumps if dump != source.dump.path))
    name_all(warn, "left out pipes, devices and links that lead out of the archive", source.skipped)
    if source.htaccess and source.htaccess.resolve() != top / ".htaccess":
        source.htaccess.resolve().replace(top / ".htaccess")
    for path in [path for path in _walk(top) if path.name == ".htaccess"]:
        _complete_rules(path, source.tree)
    moved = {**(already_moved or {}), **_gather_uploads(source, upload_path, warn)}
    if content.name != "wp-content" and top != source.tree and source.config_file:
        moved[content.name] = "wp-content"
    _move_site(source, target)
    if source.core and source.core != top:
        moved |= {f"{source.core.name}/{name}": name for name in ("wp-admin", "wp-includes", "wp-login.php")}
    if content.name in moved:
        _keep_composer_packages(source, target, warn)
    htaccess_files = _prune(target, warn)
    _redirect(target, moved, warn)
    name_all(warn, "left out what is not part of the site", (display(path, source.tree) for path in _remains(source, source.tree)))
    return Arranged(target, moved, htaccess_files)


def name_all(warn: Warn, subject: str, names: Iterable[str]) -> None:
    listed = list(names)
    if len(listed) > _MAX_NAMES:
        listed[_MAX_NAMES:] = [f"and {len(listed) - _MAX_NAMES} more"]
    for start in range(0, len(listed), _NAMES_PER_WARNING):
        warn(f"{subject}: {', '.join(listed[start : start + _NAMES_PER_WARNING])}")


def _walk(directory: Path) -> Iterator[Path]:
    """Lists parents first, so the caller may delete what it gets."""
    for path in sorted(directory.iterdir()):
        yield path
        if not path.is_symlink() and path.is_dir():
            yield from _walk(path)


def _is_directory(path: Path) -> bool:
    return os.path.isdir(path) and path.resolve() == path


def _is_small_file(path: Path, tree: Path) -> bool:
    return os.path.isfile(path) and path.resolve().is_relative_to(tree) and path.stat().st_size <= _MAX_RULE_BYTES


def _remove(path: Path) -> None:
    if _is_directory(path):
        files.remove_tree(path)
    else:
        path.unlink(missing_ok=True)


def _suffixes(path: str) -> list[str]:
    """The ways in which a path of the old host can continue from a directory of the archive, longest first."""
    parts = [part for part in re.split(r"[/\\]", path.strip()[:1000]) if part not in ("", ".", "..")]
    return ["/".join(parts[start:]) for start in range(len(parts))]


def _complete_rules(htaccess: Path, tree: Path) -> None:
    """Makes an .htaccess file independent of the rest of the archive: it is no link, and its password file is beside it."""
    if not _is_small_file(htaccess, tree):
        return
    rules = htaccess.read_bytes()
    if htaccess.is_symlink():
        htaccess.unlink()
        htaccess.write_bytes(rules)
    # With several password files, one stand-in would admit the users of one section to the others.
    if len(stated := list(set(_USER_FILE.findall(rules)))) == 1:
        places = (parent / suffix for suffix in _suffixes(os.fsdecode(stated[0])) for parent in htaccess.parents if parent.is_relative_to(tree))
        if passwords := next((place.read_bytes() for place in places if _is_small_file(place, tree)), None):
            _remove(htaccess.with_name(".htpasswd"))
            htaccess.with_name(".htpasswd").write_bytes(passwords)


def _gather_uploads(source: Source, upload_path: str, warn: Warn) -> dict[str, str]:
    top, uploads, moved = source.content.parent, source.content / "uploads", {}
    if uploads.is_symlink() and uploads.is_dir():
        # Deployment tools link to a directory beside their releases.
        shared = uploads.resolve()
        if shared.is_relative_to(source.tree) and shared not in uploads.parents:
            uploads.unlink()
            shared.rename(uploads)
    custom = next((top / suffix for suffix in _suffixes(upload_path) if _is_directory(top / suffix)), uploads)
    if custom != uploads and (custom in uploads.parents or uploads in custom.parents or custom == source.core):
        fix = "move the media files to wp-content/uploads on the old site, and remove its setting upload_path or UPLOADS"
        raise StepError("archive_unsupported", f"the site stores its uploads in {custom.relative_to(top)}, which cannot be converted", fix)
    if not _is_directory(uploads):
        _remove(uploads)
        files.directory(uploads, 0o755)
        if custom == uploads:
            warn("the archive has no directory wp-content/uploads")
    if custom != uploads:
        replaced = _merge(custom, uploads)
        name_all(warn, f"replaced by the files in {custom.relative_to(top)}", (str(path.relative_to(top)) for path in replaced))
        moved[str(custom.relative_to(top))] = "wp-content/uploads"
    return moved


def _merge(source: Path, target: Path) -> list[Path]:
    """Moves a directory's content into another. Returns the paths that it replaced."""
    replaced = []
    for entry in sorted(source.iterdir()):
        place = target / entry.name
        if _is_directory(entry) and _is_directory(place):
            replaced += _merge(entry, place)
        else:
            replaced += [place] if os.path.lexists(place) else []
            _remove(place)
            entry.rename(place)
    source.rmdir()
    return replaced


def _move_site(source: Source, target: Path) -> None:
    top = source.content.parent
    content = source.content.rename(target.with_name("site-content"))
    if source.core:
        source.core.rename(target)
        if source.core != top:
            # This one loads WordPress from the directory that it has just left.
            _remove(top / "index.php")
            _merge(top, target)
    else:
        files.directory(target, 0o755)
        for name in (".htaccess", ".htpasswd"):
            if os.path.lexists(top / name):
                (top / name).rename(target / name)
    if not _is_directory(target / "wp-content"):
        _remove(target / "wp-content")
    _merge(content, files.directory(target / "wp-content", 0o755))


def _keep_composer_packages(source: Source, target: Path, warn: Warn) -> None:
    """Bedrock's wp-config.php loads vendor/ from beside the web root. Composer finds plugins by their paths relative to that."""
    top, project, mu_plugins = source.content.parent, target / ".composer", target / "wp-content/mu-plugins"
    vendor = top.parent / "vendor"
    if not _is_directory(vendor) or not os.path.lexists(vendor / "autoload.php") or os.path.lexists(project) or mu_plugins.is_symlink():
        return
    vendor.rename(files.directory(project, 0o755) / "vendor")
    (files.directory(project / top.name, 0o755) / source.content.name).symlink_to("../../wp-content")
    loader = files.directory(mu_plugins, 0o755) / "0-composer.php"
    _remove(loader)
    files.write(loader, _COMPOSER_LOADER, 0o644)
    warn("converted the Bedrock layout: vendor is now .composer/vendor, and wp-content/mu-plugins/0-composer.php loads it")


def _prune(web_root: Path, warn: Warn) -> list[str]:
    """Deletes what must not go live. Returns the .htaccess files that remain."""
    left_out: dict[str, list[str]] = {}
    htaccess_files = []
    for path in _walk(web_root):
        name = str(path.relative_to(web_root))
        if _OF_THE_HOST.fullmatch(name):
            reason = "files of the old host"
        elif _OF_MIGRATION_TOOLS.fullmatch(name):
            reason = "installers and backups of migration tools"
        elif path.is_symlink() and not (os.path.exists(path) and path.resolve().is_relative_to(web_root)):
            reason = "links that lead out of the web root or to no file"
        else:
            htaccess_files += [name] if path.name == ".htaccess" else []
            continue
        _remove(path)
        # The import reports on the content of wp-config.php instead.
        left_out.setdefault(reason, []).extend([name] if name != "wp-config.php" else [])
    for reason, names in left_out.items():
        name_all(warn, f"left out {reason}", names)
    return htaccess_files


def _redirect(web_root: Path, moved: dict[str, str], warn: Warn) -> None:
    """Other sites, style sheets and relative links still use the old paths."""
    htaccess = web_root / ".htaccess"
    if moved and not htaccess.is_symlink() and not htaccess.is_dir():
        with open(htaccess, "a", encoding="utf-8") as file:
            file.write("\n# The import moved these directories.\n")
            file.writelines(f'Redirect 301 "/{old}" /{new}\n' for old, new in moved.items() if re.fullmatch(r"[\w ./-]+", old))
    name_all(warn, "moved to the standard places, with redirects in .htaccess", (f"/{old} to /{new}" for old, new in moved.items()))


def _remains(source: Source, directory: Path) -> Iterator[Path]:
    for path in sorted(directory.iterdir()):
        if _is_directory(path) and (directory == source.tree or path in (*source.content.parents, *source.dump.path.parents)):
            yield from _remains(source, path)
        elif path != source.config_file and not (path.name == custom_config.NAME and source.custom_config is not None):
            yield path
