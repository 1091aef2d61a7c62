"""Switches back to an earlier release. It changes a link and runs SQL, so it works when PHP cannot start."""

from dataclasses import dataclass

from vtsite import caches, files, health, in_flight, journal, option_changes, persistent, releases, rollout
from vtsite.errors import StepError
from vtsite.health import Health, Report, Result
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.option_changes import OptionChange
from vtsite.step import Context, step


@dataclass(frozen=True)
class Params:
    release_id: str


@step("release_rollback")
def roll_back(ctx: Context) -> Result:
    """Switches first, because a rollback is urgent. It is undone only if it replaces a healthy release with one that is not."""
    env, target = ctx.env, ctx.params(Params).release_id
    if journal.committed(ctx, "rollback") or releases.current(env) == target:
        ctx.changed = False
        return Result(Health.of(health.check(env)))
    previous = releases.current(env)
    try:
        persistent.sync(env)
    except StepError as error:
        ctx.log(f"warning: the release may lack persistent directories: {error.message}")
    with journal.transaction(ctx, "rollback") as changes:
        changes.switch_release(target)
        ctx.log(f"switched to release {target}")
        if previous:
            _restore_options(ctx, changes, _option_changes_between(env, previous, target))
        caches.clear(env)
        report = _check(env, previous)
        if not report.healthy and previous and health.check(env, previous, timeout=rollout.LIVE_PROBE_SECONDS).healthy:
            message = f"release {target} failed its health check, so {env.label} stays on release {previous}: {report.summary}"
            fix = f"choose another release or restore a backup: vt sites releases {env.label}"
            raise StepError("release_unhealthy", message, fix, result=Result(Health.of(report)))
    ctx.log(f"release {target}: {report.summary}")
    return Result(Health.of(report))


def _check(env: Env, previous: str | None) -> Report:
    report = health.check(env, timeout=rollout.LIVE_PROBE_SECONDS)
    if report.timed_out and previous:
        # Requests that hang in the previous release may occupy every worker.
        in_flight.withdraw(env, previous)
        report = health.check(env)
    return report


def _restore_options(ctx: Context, changes: journal.Transaction, undo: list[OptionChange]) -> None:
    try:
        restored = changes.change_options([change.name for change in undo], lambda: option_changes.undo(ctx.env, undo))
    except StepError as error:
        ctx.log(f"warning: the options of the release were not restored: {error.message}")
        return
    if restored:
        ctx.log(f"restored the options {', '.join(change.name for change in restored)}")


def _option_changes_between(env: Env, current: str, target: str) -> list[OptionChange]:
    """What to undo, in order, to get the options of `target`. Release ids sort by age, and `target` may be the newer release."""
    older, newer = sorted((current, target))
    paths = sorted(path for path in (Layout(env).state / "option-changes").glob("*.json") if older < path.stem <= newer)
    changes = [change for path in paths for change in (files.load(path, rollout.OptionRecord) or rollout.OptionRecord()).changes]
    return changes[::-1] if target == older else [change.reversed() for change in changes]
