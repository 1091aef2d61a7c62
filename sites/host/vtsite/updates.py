"""Lists the available updates of WordPress, its plugins and its themes, and selects those that a job asks for."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import StrEnum

from vtsite import wordpress
from vtsite.errors import StepError
from vtsite.model import Env, Settings, from_json
from vtsite.step import Context, query


class Kind(StrEnum):
    CORE = "core"
    PLUGIN = "plugin"
    THEME = "theme"


@dataclass(frozen=True)
class Update:
    kind: Kind
    name: str
    version: str
    new_version: str


@dataclass(frozen=True)
class Component:
    """An installed plugin or theme. The site's code reports it, so every field is untrusted."""

    kind: Kind
    name: str
    version: str
    new_version: str | None = None
    # The URL may contain a license key.
    package: str | None = field(default=None, repr=False)
    active: bool = False

    @property
    def update(self) -> Update:
        return Update(self.kind, self.name, self.version, self.new_version or self.version)


@dataclass(frozen=True)
class Inventory:
    wordpress_version: str
    components: tuple[Component, ...]
    php_version: str = ""


@dataclass(frozen=True)
class Selection:
    all: bool = False
    core: bool = False
    core_version: str | None = None
    plugins: tuple[str, ...] = ()
    themes: tuple[str, ...] = ()
    all_plugins: bool = False
    all_themes: bool = False

    def includes_every(self, kind: Kind) -> bool:
        return self.all or (self.all_plugins if kind is Kind.PLUGIN else self.all_themes)


@dataclass(frozen=True)
class Installed:
    """A component without the URL of its download."""

    kind: Kind
    name: str
    version: str
    active: bool


@dataclass(frozen=True)
class Available:
    items: tuple[Update, ...]
    wordpress_version: str
    php_version: str
    components: tuple[Installed, ...]


@query("updates")
def available(ctx: Context) -> Available:
    installed, everything = inventory(ctx.env, ctx.settings), Selection(all=True)
    core = select_core(ctx.settings, installed, everything)
    items = (*([core] if core else []), *(component.update for component in select(ctx.env, installed.components, everything)))
    components = tuple(Installed(item.kind, item.name, item.version, item.active) for item in installed.components)
    return Available(items, installed.wordpress_version, installed.php_version, components)


def inventory(env: Env, settings: Settings) -> Inventory:
    """Asks WordPress, because commercial plugins announce their updates through its filters."""
    arguments = {"api": settings.wordpress_api_url.rstrip("/"), "downloads": settings.wordpress_downloads_url.rstrip("/")}
    try:
        answer = wordpress.call(env, "updates", arguments, admin=True)
    except StepError as error:
        if error.code != "wordpress_error":
            raise
        # An update may be the cure for a plugin that does not load.
        answer = wordpress.call(env, "updates", arguments, admin=True, extensions=False)
    return from_json(Inventory, answer)


def select_core(settings: Settings, installed: Inventory, selection: Selection) -> Update | None:
    if not (selection.all or selection.core or selection.core_version):
        return None
    current, wanted = installed.wordpress_version, selection.core_version or wordpress.latest_version(settings)
    if selection.core_version and version_key(wanted) < version_key(current):
        fix = "to return to an earlier version, roll back the release or restore a backup"
        raise StepError("update_invalid", f"WordPress {current} is installed, which is newer than {wanted}", fix)
    return Update(Kind.CORE, "wordpress", current, wanted) if version_key(wanted) > version_key(current) else None


def select(env: Env, components: Sequence[Component], selection: Selection, missing_ok: bool = False) -> list[Component]:
    """Returns the selected components that have an update. Raises StepError for a name that is not installed, unless `missing_ok`."""
    wanted = {(Kind.PLUGIN, name) for name in selection.plugins} | {(Kind.THEME, name) for name in selection.themes}
    if not missing_ok and (missing := sorted(wanted - {(component.kind, component.name) for component in components})):
        kind, name = missing[0]
        installed = ", ".join(sorted(component.name for component in components if component.kind is kind)) or "none"
        raise StepError("update_invalid", f"{env.label} has no {kind} named {name}; installed: {installed}", f"vt sites updates list {env.label}")
    return [item for item in components if item.new_version and (selection.includes_every(item.kind) or (item.kind, item.name) in wanted)]


def version_key(version: str) -> tuple[list[int], bool]:
    """Orders 6.8-RC1 before 6.8, and 6.8 like 6.8.0."""
    number, _, prerelease = version.partition("-")
    return [int(part) for part in re.findall(r"\d+", re.sub(r"(\.0)+$", "", number))], not prerelease
