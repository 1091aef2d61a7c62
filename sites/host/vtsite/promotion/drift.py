"""Compares two environments with their baseline. The server's guards decide from the result; see Drift.java for the fields."""

import hashlib
import json
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum

from vtsite.errors import StepError
from vtsite.model import to_json
from vtsite.promotion import components, options
from vtsite.promotion.state import Baseline, Snapshot, Table

ORDER = "order"
MAX_FILES = 5
MAX_OPTIONS = 100
# The result is stored in an event of at most 64 KiB, as a JSON string.
MAX_REPORT_BYTES = 56_000
POST_ID_WARNING = "its value looks like the id of a post or menu, which may be another one in the target"


class Side(StrEnum):
    SOURCE = "source"
    TARGET = "target"
    BOTH = "both"


class Effect(StrEnum):
    ADD = "add"
    UPDATE = "update"
    REMOVE = "remove"


@dataclass(frozen=True)
class Component:
    name: str
    changed_in: Side
    effect: Effect
    file_count: int
    files: tuple[str, ...]
    digest: str


@dataclass(frozen=True)
class Option:
    name: str
    conflict: bool
    effect: Effect
    digest: str
    warning: str | None = None


@dataclass(frozen=True)
class Change:
    what: str
    summary: str
    added: int = 0
    changed: int = 0
    deleted: int = 0

    def exceeds(self, other: "Change") -> bool:
        return self.added > other.added or self.changed > other.changed or self.deleted > other.deleted


@dataclass(frozen=True)
class Drift:
    baseline_at: str
    source_release_id: str
    target_release_id: str
    code: tuple[Component, ...]
    activates: tuple[str, ...]
    deactivates: tuple[str, ...]
    options: tuple[Option, ...]
    stays_behind: tuple[Change, ...]
    target_changes: tuple[Change, ...]
    new_orders: int
    omitted_options: int = 0


def compare(baseline: Baseline, source: Snapshot, target: Snapshot) -> Drift:
    activated = source.active_plugins - baseline.source.active_plugins - target.active_plugins
    # A plugin that was only deactivated stays active in the target: payment and mail plugins are often switched off on staging.
    removed = {plugin for plugin in target.active_plugins if has_plugin(target.files, plugin) and not has_plugin(source.files, plugin)}
    switched_off = (baseline.source.active_plugins - source.active_plugins) & target.active_plugins - removed
    return Drift(
        baseline.recorded_at,
        source.release_id,
        target.release_id,
        tuple(_code(baseline, source, target)),
        tuple(sorted(plugin for plugin in activated if has_plugin(source.files, plugin))),
        tuple(sorted(removed)),
        tuple(_options(baseline, source, target)),
        (*content_changes(baseline.source, source), *(Change(name, f"deactivation of {name}", changed=1) for name in sorted(switched_off))),
        losses(baseline, target),
        len(target.content.items.get(ORDER, {}).keys() - baseline.target.content.items.get(ORDER, {}).keys()),
    )


def has_plugin(files: Mapping[str, str], plugin: str) -> bool:
    return f"wp-content/plugins/{plugin}" in files


def content_changes(before: Snapshot, after: Snapshot) -> Iterator[Change]:
    old, new = before.content, after.content
    for kind in sorted(old.items.keys() | new.items.keys()):
        yield from _item_changes(kind, old.items.get(kind, {}), new.items.get(kind, {}))
    for name in sorted(old.tables.keys() | new.tables.keys()):
        was, now = (tables.get(name, Table(0, 0)) for tables in (old.tables, new.tables))
        if was != now:
            added, deleted = max(now.rows - was.rows, 0), max(was.rows - now.rows, 0)
            rows = f" ({_count(added or deleted, 'row')} {'more' if added else 'fewer'})" if added or deleted else ""
            yield Change(f"table {name}", f"table {name} changed{rows}", added, 1, deleted)


def losses(baseline: Baseline, target: Snapshot) -> tuple[Change, ...]:
    """What replacing the target's database and uploads discards."""
    return (*content_changes(baseline.target, target), *_item_changes("option", baseline.target.options, target.options))


def outdated(checked: Drift, current: Drift, selected: Collection[str], kept: Collection[str] = ()) -> list[str]:
    """The components, plugins and selected options that are no longer as the user saw them. A kept component stays as it is by then."""

    def relevant(drift: Drift) -> set[tuple[str, object]]:
        code = {(each.name, (each.changed_in, each.digest)) for each in drift.code if each.name not in kept}
        chosen = {(f"option/{each.name}", (each.conflict, each.digest)) for each in drift.options if each.name in selected}
        return {*code, *chosen, *((f"the activation of {plugin}", None) for plugin in (*drift.activates, *drift.deactivates))}

    return sorted({name for name, _ in relevant(checked) ^ relevant(current)})


def unconfirmed(confirmed: Collection[Change], current: Collection[Change]) -> list[Change]:
    limits = {change.what: change for change in confirmed}
    return [change for change in current if change.exceeds(limits.get(change.what, Change(change.what, "")))]


def advance(baseline: Baseline, source: Snapshot, target: Snapshot) -> Baseline:
    """Returns the baseline after a promotion of code or settings. Whatever is equal on both sides is no longer a change of either."""
    ours, theirs = components.split(source.files), components.split(target.files)
    names = {*ours, *theirs, *components.split(baseline.source.files), *components.split(baseline.target.files)}
    equal_code = {name for name in names if ours[name] == theirs[name]}
    equal_plugins = source.active_plugins & target.active_plugins

    def advanced(old: Snapshot) -> Snapshot:
        differing = _differences(source.options, target.options)
        kept = {name: digest for name, digest in old.options.items() if name in differing}
        return replace(
            old,
            files=components.merge(old.files, source.files, equal_code),
            options=kept | {name: digest for name, digest in source.options.items() if name not in differing},
            active_plugins=old.active_plugins & (source.active_plugins | target.active_plugins) | equal_plugins,
        )

    return replace(baseline, source=advanced(baseline.source), target=advanced(baseline.target))


def shortened(drift: Drift) -> Drift:
    """Omits options, and then file names, until the server can store the report. What blocks a promotion is never omitted."""
    short = replace(drift, options=drift.options[:MAX_OPTIONS], omitted_options=max(len(drift.options) - MAX_OPTIONS, 0))
    for candidate in (short, replace(short, code=tuple(replace(component, files=()) for component in short.code))):
        if len(json.dumps(json.dumps(to_json(candidate), separators=(",", ":")))) <= MAX_REPORT_BYTES:
            return candidate
    message = f"the environments differ in too many places to list: {len(drift.code)} components and {len(drift.target_changes)} kinds of content"
    raise StepError("drift_too_large", message, "remove stray files from the web roots, or deploy the code with vt sites deploy")


def _code(baseline: Baseline, source: Snapshot, target: Snapshot) -> Iterator[Component]:
    ours, theirs, our_base, their_base = (components.split(side.files) for side in (source, target, baseline.source, baseline.target))
    for name in sorted(ours.keys() | theirs.keys()):
        if ours[name] == theirs[name]:
            continue
        drifted = _differences(their_base[name], theirs[name])
        side = Side.SOURCE if not drifted else Side.TARGET if ours[name] == our_base[name] else Side.BOTH
        paths = sorted(drifted or _differences(ours[name], theirs[name]))
        effect = _effect(bool(ours[name]), bool(theirs[name]))
        yield Component(name, side, effect, len(paths), tuple(paths[:MAX_FILES]), _digest(ours[name], theirs[name]))


def _options(baseline: Baseline, source: Snapshot, target: Snapshot) -> Iterator[Option]:
    for name in sorted(_differences(baseline.source.options, source.options) & _differences(source.options, target.options)):
        if options.is_offered(name):
            ours, theirs = source.options.get(name), target.options.get(name)
            warning = POST_ID_WARNING if name in source.post_id_options else None
            yield Option(name, theirs != baseline.target.options.get(name), _effect(bool(ours), bool(theirs)), _digest(ours, theirs), warning)


def _item_changes(kind: str, old: Mapping[str, object], new: Mapping[str, object]) -> Iterator[Change]:
    counts = {
        "added": len(new.keys() - old.keys()),
        "changed": sum(1 for key, digest in new.items() if old.get(key, digest) != digest),
        "deleted": len(old.keys() - new.keys()),
    }
    if summary := ", ".join(f"{_count(count, kind)} {verb}" for verb, count in counts.items() if count):
        yield Change(f"{kind}s", summary, **counts)


def _differences(old: Mapping[str, str], new: Mapping[str, str]) -> set[str]:
    return {key for key in old.keys() | new.keys() if old.get(key) != new.get(key)}


def _effect(in_source: bool, in_target: bool) -> Effect:
    return Effect.REMOVE if not in_source else Effect.UPDATE if in_target else Effect.ADD


def _count(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"


def _digest(*values: object) -> str:
    return hashlib.sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()[:16]
