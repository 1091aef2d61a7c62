"""Records the baseline of a copy, and compares with it. In these steps `ctx.env` is the copy and `ctx.source` is its origin."""

from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from vtsite import files, persistent
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.promotion import drift, observe
from vtsite.promotion.state import Baseline, Snapshot
from vtsite.step import Context, step


@step("observe_origin")
def observe_origin(ctx: Context) -> None:
    """Runs before the copy is made. An order that arrives during the copy then counts as new, whether or not the copy has it."""
    ctx.changed = False
    if not _origin_file(ctx).exists():
        files.save(_origin_file(ctx), observe.snapshot(ctx.source))


@step("record_baseline")
def record_baseline(ctx: Context) -> None:
    recorded, origin = files.load(_file(ctx.env), Baseline), files.load(_origin_file(ctx), Snapshot)
    assert origin, "the step observe_origin must run first"
    if recorded is None or recorded.job_id != ctx.job.id:
        save(ctx.env, Baseline(ctx.job.id, now(), observe.snapshot(ctx.env), origin))
    ctx.log(f"recorded the baseline for drift checks against {ctx.source.label}")


@step("drift_check")
def check(ctx: Context) -> drift.Drift:
    ctx.changed = False
    require_same_persistent_dirs(ctx.env, ctx.source)
    baseline = load(ctx.env)
    ctx.log(f"comparing {ctx.env.label} and {ctx.source.label} with their baseline of {baseline.recorded_at}")
    return drift.shortened(drift.compare(baseline, observe.snapshot(ctx.env), observe.snapshot(ctx.source)))


def load(copy: Env) -> Baseline:
    baseline = files.load(_file(copy), Baseline)
    if baseline is None:
        fix = f"a refresh records one, after it has backed up the current content: vt sites envs refresh {copy.label} --wait"
        raise StepError("baseline_missing", f"{copy.label} has no baseline to compare with", fix)
    # A directory may have become persistent since the baseline was recorded.
    shared = tuple(f"{path}/" for path in persistent.paths(copy))
    source, target = (
        replace(side, files={path: digest for path, digest in side.files.items() if not path.startswith(shared)})
        for side in (baseline.source, baseline.target)
    )
    return replace(baseline, source=source, target=target)


def require_same_persistent_dirs(copy: Env, origin: Env) -> None:
    """A promotion would otherwise treat one side's data as code, and replace or delete it."""
    wanted = sorted({*copy.persistent_dirs, *origin.persistent_dirs})
    if differing := sorted(set(persistent.paths(copy)) ^ set(persistent.paths(origin))):
        lacking = origin if set(wanted) == set(copy.persistent_dirs) else copy
        fix = f"vt sites configure {lacking.label} {' '.join(f'--persistent-dir {path}' for path in wanted)} --wait"
        raise StepError("promotion_blocked", f"{copy.label} and {origin.label} differ in their persistent directories: {', '.join(differing)}", fix)


def save(copy: Env, baseline: Baseline) -> None:
    files.save(_file(copy), baseline)


def now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _file(copy: Env) -> Path:
    return Layout(copy).state / "baseline.json"


def _origin_file(ctx: Context) -> Path:
    return ctx.work / "origin.json"
