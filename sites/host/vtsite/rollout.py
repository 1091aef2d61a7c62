"""Takes a candidate release live, or leaves the site as it was.

1. The candidate is rehearsed on a copy of the database. If it fails there, no visitor sees it.
2. Without a schema change, the `current` link is switched and no request fails. With one, the migration runs under a write pause, and a
   failure restores the database before the pause is lifted.
3. The live release is watched briefly. A failure then rolls back only the code, because visitors may have written since.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial
from pathlib import Path

from vtsite import caches, files, health, in_flight, journal, persistent, php_errors, process, rehearsal, releases
from vtsite.errors import StepError
from vtsite.health import Finding, Report
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.option_changes import OptionChange
from vtsite.pause import DRAIN_SECONDS, write_pause
from vtsite.rehearsal import Change, Rehearsal, Target, Trial
from vtsite.step import Context

WATCH_SECONDS = 4
WATCH_INTERVAL_SECONDS = 0.5
# Leaves time to switch back within 15 seconds. A site that was slow before the change gets longer.
LIVE_PROBE_SECONDS = 8
SLOWDOWN_FACTOR = 3

_TRANSACTION = "rollout"


class Verdict(StrEnum):
    LIVE = "live"
    # No visitor got the release.
    REJECTED = "rejected"
    ROLLED_BACK = "rolled_back"


@dataclass(frozen=True)
class Outcome:
    release_id: str
    previous_release_id: str
    previous_healthy: bool
    verdict: Verdict = Verdict.LIVE
    findings: tuple[Finding, ...] = ()
    # The schema changes that needed a write pause.
    migrations: tuple[str, ...] = ()
    database_restored: bool = False
    # The releases that remain on the host after a release went live.
    retained_release_ids: tuple[str, ...] = ()


@dataclass(frozen=True)
class Result:
    rollout: Outcome


@dataclass(frozen=True)
class OptionRecord:
    """The options that a release changed, for a later rollback."""

    changes: tuple[OptionChange, ...] = ()


@dataclass(frozen=True)
class _Plan:
    """Saved before the switch, so that a later attempt can finish the rollout."""

    outcome: Outcome
    before: Report
    timeout: float
    # The end of the PHP log after the rehearsal.
    log_offset: int


class _Unhealthy(Exception):
    def __init__(self, report: Report) -> None:
        self.report = report


def needs_candidate(ctx: Context) -> bool:
    """Returns False if an earlier attempt of the job switched or rejected the release. Skip building it then, but do call `roll_out`."""
    return not journal.committed(ctx, _TRANSACTION) and not _outcome_file(ctx).exists()


@contextmanager
def building(env: Env, release_id: str) -> Iterator[None]:
    """Deletes the candidate if the block that builds it fails."""
    try:
        yield
    except BaseException:
        releases.remove(env, release_id)
        raise


def roll_out(ctx: Context, release_id: str, change: Change | None = None, repair: Callable[[Rehearsal, Trial], Trial] | None = None) -> Result:
    """Rolls out a release directory. Raises StepError (release_unhealthy, with a Result) after undoing a release that fails.

    If the rehearsal fails, `repair` may alter the directory and run more trials. It returns the trial of the state in which it leaves it.
    """
    outcome = files.load(_outcome_file(ctx), Outcome)
    if outcome is None:
        try:
            outcome = _attempt(ctx, release_id, change, repair)
        finally:
            _discard_unless_current(ctx.env, release_id)
        files.save(_outcome_file(ctx), outcome)
    if outcome.verdict is not Verdict.LIVE:
        raise _failure(ctx.env, outcome)
    return Result(outcome)


def option_record_file(env: Env, release_id: str) -> Path:
    return files.directory(Layout(env).state / "option-changes") / f"{release_id}.json"


def _attempt(ctx: Context, release_id: str, change: Change | None, repair: Callable[[Rehearsal, Trial], Trial] | None) -> Outcome:
    env, plan_file = ctx.env, ctx.work / "rollout-plan.json"
    plan = files.load(plan_file, _Plan) if journal.committed(ctx, _TRANSACTION) else None
    resumed = plan is not None
    if plan is None:
        persistent.sync(env)
        plan = _rehearse(ctx, release_id, change, repair)
        if plan.outcome.verdict is Verdict.REJECTED:
            return plan.outcome
        # The site may have created a directory meanwhile, and a repair may have removed a link.
        persistent.sync(env)
        # The link must not survive a power failure that the release's files do not.
        process.run(["sync", "--file-system", Layout(env).releases], timeout=releases.COPY_TIMEOUT_SECONDS)
        files.save(plan_file, plan)
    target, migrates = Target(env, release_id, False, plan.timeout), bool(plan.outcome.migrations)
    try:
        if not resumed:
            (_switch_under_pause if migrates else _switch_online)(ctx, target, change, plan)
    except _Unhealthy as failure:
        return _undone(ctx, plan, failure.report, Verdict.REJECTED if migrates else Verdict.ROLLED_BACK)
    if migrates and not (report := _watch_migrated(target, plan)).healthy:
        _switch_back(ctx, plan.outcome)
        return _undone(ctx, plan, report, Verdict.ROLLED_BACK)
    ctx.log(f"release {release_id} is live and healthy")
    last_healthy = plan.outcome.previous_release_id if plan.outcome.previous_healthy else None
    return replace(plan.outcome, retained_release_ids=releases.prune(env, last_healthy))


def _rehearse(ctx: Context, release_id: str, change: Change | None, repair: Callable[[Rehearsal, Trial], Trial] | None) -> _Plan:
    before = health.check(ctx.env)
    ctx.log(f"current release {before.release_id}: {before.summary}")
    ctx.log(f"checking release {release_id} on a copy of the database")
    with rehearsal.rehearse(ctx, release_id, change, before) as stage:
        trial = stage.run()
        if not trial.report.healthy and repair:
            trial = repair(stage, trial)
    outcome = Outcome(release_id, before.release_id, before.healthy)
    if trial.report.healthy:
        ctx.log(f"the release changes {', '.join(trial.migrations)}" if trial.migrations else "the release needs no write pause")
        outcome = replace(outcome, migrations=trial.migrations)
    else:
        outcome = replace(outcome, verdict=Verdict.REJECTED, findings=trial.report.findings)
    return _Plan(outcome, before, stage.timeout, php_errors.end(ctx.env))


def _switch_online(ctx: Context, target: Target, change: Change | None, plan: _Plan) -> None:
    with journal.transaction(ctx, _TRANSACTION) as changes:
        changes.switch_release(target.release)
        ctx.log(f"switched to release {target.release}")
        _require(_apply(changes, target, change, migrate=False))
        caches.clear(ctx.env)
        _require(_watch(target, plan))


def _switch_under_pause(ctx: Context, target: Target, change: Change | None, plan: _Plan) -> None:
    with write_pause(ctx, _TRANSACTION) as changes:
        changes.save_database()
        changes.switch_release(target.release)
        ctx.log(f"switched to release {target.release}; migrating the database")
        _require(_apply(changes, target, change, migrate=True))
        _require(rehearsal.verify(target, plan.before))


def _apply(changes: journal.Transaction, target: Target, change: Change | None, migrate: bool) -> Report:
    try:
        if migrate:
            rehearsal.migrate(target)
        if change:
            record = OptionRecord(changes.change_options(change.options, partial(change.apply, target)))
            files.save(option_record_file(target.env, target.release), record)
    except StepError as error:
        return rehearsal.as_report(target, error)
    return Report(target.release)


def _require(report: Report) -> None:
    if not report.healthy:
        raise _Unhealthy(report)


def _watch(target: Target, plan: _Plan) -> Report:
    """Repeats the health check, and also counts fatal errors that visitors get on other pages, unless the earlier release had them too."""
    env, before, deadline = target.env, plan.before, time.monotonic() + WATCH_SECONDS
    known = php_errors.since(env, before.release_id, 0).fatal
    timeout = max(LIVE_PROBE_SECONDS, SLOWDOWN_FACTOR * before.slowest_seconds if before.healthy else 0)
    while True:
        report = rehearsal.verify(target, before, timeout)
        if report.healthy:
            fatal = [message for message in php_errors.since(env, target.release, plan.log_offset).fatal if message not in known]
            report = replace(report, findings=tuple(Finding("PHP log", message) for message in fatal[: health.MAX_FINDINGS]))
        if not report.healthy or time.monotonic() > deadline:
            return report
        time.sleep(WATCH_INTERVAL_SECONDS)


def _watch_migrated(target: Target, plan: _Plan) -> Report:
    if releases.current(target.env) != target.release:
        return Report(target.release, (Finding("rollout", "an interrupted attempt of this job had rolled the release back"),))
    return _watch(target, plan)


def _switch_back(ctx: Context, outcome: Outcome) -> None:
    record = files.load(option_record_file(ctx.env, outcome.release_id), OptionRecord) or OptionRecord()
    journal.revert(ctx, outcome.previous_release_id, record.changes)
    ctx.log("the database keeps its new schema, because visitors have used it")


def _undone(ctx: Context, plan: _Plan, report: Report, verdict: Verdict) -> Outcome:
    if report.timed_out:
        in_flight.withdraw(ctx.env, report.release_id)
    # A request that is still running in the failed release may yet put a broken page in the cache.
    in_flight.drain(ctx.env, DRAIN_SECONDS, report.release_id)
    caches.clear(ctx.env)
    after = health.check(ctx.env)
    ctx.log(f"current release {after.release_id}: {after.summary}")
    restored = verdict is Verdict.REJECTED
    return replace(plan.outcome, verdict=verdict, findings=report.findings, database_restored=restored, previous_healthy=after.healthy)


def _discard_unless_current(env: Env, release_id: str) -> None:
    if releases.current(env) != release_id:
        in_flight.drain(env, DRAIN_SECONDS, release_id)
        releases.remove(env, release_id)
        files.sync_directory(Layout(env).releases)
        option_record_file(env, release_id).unlink(missing_ok=True)


def _failure(env: Env, outcome: Outcome) -> StepError:
    summary = Report(outcome.release_id, outcome.findings).summary
    if outcome.verdict is Verdict.ROLLED_BACK:
        effect = "failed its health check and was rolled back"
    elif outcome.database_restored:
        effect = "failed under the write pause, so its code and database changes were undone"
    else:
        effect = "failed its health check before visitors got it"
    fix = f"correct the fault and try again; the PHP log has the details: vt sites logs {env.label}"
    if not outcome.previous_healthy:
        fix = f"the current release is not healthy either; see why: vt sites health {env.label}"
    return StepError("release_unhealthy", f"the new release {effect}: {summary}", fix, result=Result(outcome))


def _outcome_file(ctx: Context) -> Path:
    return ctx.work / "rollout.json"
