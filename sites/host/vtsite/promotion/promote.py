"""Promotes `ctx.source` to `ctx.env`. The server's guards have accepted the drift check; this step makes sure that it still holds."""

from dataclasses import dataclass, replace
from enum import StrEnum
from pathlib import Path
from typing import Any

import pymysql

from vtsite import caches, content, database, disk_space, environment, files, network, persistent, process, releases, rollout, scratch
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.promotion import baseline, components, drift, observe, settings
from vtsite.promotion.drift import Drift
from vtsite.promotion.settings import changed_since_check
from vtsite.promotion.state import Baseline, Snapshot
from vtsite.rehearsal import Change, Target
from vtsite.rollout import Outcome
from vtsite.step import Context, step


class Mode(StrEnum):
    CODE = "code"
    SETTINGS = "settings"
    REPLACE = "replace"


@dataclass(frozen=True)
class Params:
    release_id: str
    mode: Mode
    checked: Drift
    options: tuple[str, ...] = ()
    keep: tuple[str, ...] = ()


@dataclass(frozen=True)
class Result:
    moved: tuple[str, ...]
    activated: tuple[str, ...] = ()
    options: tuple[str, ...] = ()
    rollout: Outcome | None = None


@dataclass(frozen=True)
class _Plan:
    """Saved before the switch, so that a later attempt can finish a promotion that is already live."""

    result: Result
    baseline: Baseline


@dataclass(frozen=True)
class _Observed:
    baseline: Baseline
    source: Snapshot
    target: Snapshot
    # The files of the new release.
    files: dict[str, str]


@step("env_promote")
def promote(ctx: Context) -> Result:
    params, outcome = ctx.params(Params), None
    if params.options:
        _refuse_network(ctx)
    if params.mode is Mode.REPLACE:
        _replace(ctx, params)
    else:
        change = None
        if rollout.needs_candidate(ctx):
            with rollout.building(ctx.env, params.release_id):
                observed = _recheck(ctx, params)
                _build(ctx, params, observed)
                change = _plan_change(ctx, params, observed)
        outcome = rollout.roll_out(ctx, params.release_id, change).rollout
    plan = files.load(_plan_file(ctx), _Plan)
    assert plan
    baseline.save(ctx.source, plan.baseline)
    return replace(plan.result, rollout=outcome)


def _refuse_network(ctx: Context) -> None:
    """An option of the main site can depend on the options and addresses of the other sites, which would stay behind."""
    for env in (ctx.source, ctx.env):
        if (spec := environment.saved(env.id)) and spec.network:
            fix = f"promote only the code, and change the settings in wp-admin: vt sites promote {ctx.source.label} --backup --wait"
            raise StepError("promotion_blocked", f"{env.label} is a multisite network, whose settings cannot be promoted", fix)


def _recheck(ctx: Context, params: Params) -> _Observed:
    ctx.log("comparing the environments again")
    baseline.require_same_persistent_dirs(ctx.source, ctx.env)
    recorded, source, target = baseline.load(ctx.source), observe.snapshot(ctx.source), observe.snapshot(ctx.env)
    if changed := drift.outdated(params.checked, drift.compare(recorded, source, target), params.options, params.keep):
        raise changed_since_check(ctx.source, changed)
    return _Observed(recorded, source, target, components.merge(source.files, target.files, params.keep))


def _build(ctx: Context, params: Params, observed: _Observed) -> None:
    """Copies the source's release, with the kept components from the target's."""
    layout, origin = Layout(ctx.env), Layout(ctx.source).release(observed.source.release_id)
    disk_space.require(layout.releases, disk_space.of_tree(origin), "copy the release")
    ctx.log(f"building the release from {ctx.source.label}: {', '.join(_moved(params)) or 'no component differs'}")
    release = releases.copy(ctx.env, params.release_id, ctx.source, observed.source.release_id)
    data = () if params.mode is Mode.REPLACE else persistent.paths(ctx.env)
    removed = (*components.IGNORED, *data, *components.roots(observed.source.files, params.keep))
    process.run(["rm", "-rf", "--", *(release / path for path in removed)], layout.user)
    if kept := components.roots(observed.target.files, params.keep):
        releases.copy_tree(layout.release(observed.target.release_id), layout.user, release, layout.user, kept)
    releases.link_shared(ctx.env, release)
    _require_files(ctx, params.release_id, observed.files)


def _require_files(ctx: Context, release_id: str, expected: dict[str, str]) -> None:
    differences = observe.code(ctx.env, release_id).items() ^ expected.items()
    if differences:
        raise changed_since_check(ctx.source, sorted({components.locate(path)[0] for path, _ in differences}))


def _plan_change(ctx: Context, params: Params, observed: _Observed) -> Change:
    source, before = observed.source, observed.target
    activate = tuple(plugin for plugin in params.checked.activates if drift.has_plugin(observed.files, plugin))
    deactivate = tuple(plugin for plugin in params.checked.deactivates if not drift.has_plugin(observed.files, plugin))
    transfer = settings.Transfer(ctx.source, ctx.env, params.options, source.options, before.options)

    def apply(target: Target) -> None:
        if not target.rehearsal:
            # An update in wp-admin during the rehearsal would otherwise be lost.
            _require_files(ctx, before.release_id, before.files)
        if params.options:
            transfer.apply(target)
            if not target.rehearsal:
                caches.clear(ctx.env)
        if activate or deactivate:
            target.call("switch-plugins", {"activate": activate, "deactivate": deactivate}, admin=True)
        if activate or deactivate or params.options:
            target.call("flush-rewrite-rules")

    options = {name: digest for name, digest in before.options.items() if name not in params.options}
    options |= {name: digest for name, digest in source.options.items() if name in params.options}
    after = replace(before, files=observed.files, options=options, active_plugins=before.active_plugins.union(activate).difference(deactivate))
    files.save(_plan_file(ctx), _Plan(Result(_moved(params), activate, params.options), drift.advance(observed.baseline, source, after)))
    return Change(apply, (*params.options, "active_plugins", "rewrite_rules"))


def _replace(ctx: Context, params: Params) -> None:
    def prepare(stage: content.Stage) -> None:
        observed = _recheck(ctx, params)
        _require_confirmed(ctx, params, observed.baseline, observed.target)
        stage.copy_data(ctx.source)
        _build(ctx, params, observed)
        # The target's new baseline is taken before visitors can write to it.
        with scratch.connect(ctx.env) as connection:
            prefix = environment.table_prefix(ctx.source)
            _retain_visibility(connection, ctx.env, prefix)
            uploads = observed.source.content.items[observe.UPLOAD]
            target = observe.of_database(connection, ctx.env, prefix, params.release_id, observed.files, uploads)
        # A kept component remains a change of the target, so that the next promotion does not overwrite it silently.
        target = replace(target, files=components.merge(target.files, observed.baseline.target.files, params.keep))
        files.save(_plan_file(ctx), _Plan(Result(_moved(params)), Baseline(ctx.job.id, baseline.now(), observed.source, target)))

    def check_under_pause() -> None:
        observed = _recheck(ctx, params)
        _require_confirmed(ctx, params, observed.baseline, observed.target)

    content.replace(ctx, prepare, params.release_id, check_under_pause)


def _retain_visibility(connection: "pymysql.Connection[Any]", env: Env, prefix: str) -> None:
    """Each site stays as visible to search engines as it is in the target."""
    name, live_prefix = Layout(env).database, environment.table_prefix(env)
    existing = scratch.tables(connection, name)
    for table in ("options", *(f"{blog.id}_options" for blog in network.blogs(connection, prefix)[1:] if blog.table_prefix)):
        if live_prefix + table in existing:
            live = f"{database.quote(name)}.{database.quote(live_prefix + table)}"
            visibility = f"""UPDATE {database.quote(prefix + table)} incoming JOIN {live} live USING (option_name)
                             SET incoming.option_value = live.option_value WHERE option_name = 'blog_public'"""
            database.execute(connection, visibility)


def _require_confirmed(ctx: Context, params: Params, recorded: Baseline, target: Snapshot) -> None:
    if further := drift.unconfirmed(params.checked.target_changes, drift.losses(recorded, target)):
        raise changed_since_check(ctx.source, [f"{change.summary} in {ctx.env.label}" for change in further])


def _moved(params: Params) -> tuple[str, ...]:
    return tuple(component.name for component in params.checked.code if component.name not in params.keep)


def _plan_file(ctx: Context) -> Path:
    return ctx.work / "promotion.json"
