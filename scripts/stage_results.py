"""Reads and prints what the runner, the journeys and Surefire recorded."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree

SLOWEST_SHOWN = 10


class Outcome(Enum):
    PASSED = "passed"
    FAILED = "failed"
    NOT_RUN = "not run"


@dataclass(frozen=True)
class Step:
    name: str
    seconds: int
    cpu_seconds: int


@dataclass(frozen=True)
class Result:
    stage: str
    outcome: Outcome
    seconds: int
    commit: str
    steps: Sequence[Step]
    unfinished_step: str | None
    log: Path


def fields(path: Path) -> list[list[str]]:
    return [line.split() for line in path.read_text().splitlines()] if path.exists() else []


def read(directory: Path, stage: str) -> Result:
    records = fields(directory / f"{stage}.steps")
    steps = [
        Step(name, int(ended) - int(began), int(cpu_after) - int(cpu_before))
        for (name, _, began, cpu_before), (_, event, ended, cpu_after) in pairwise(records)
        if event == "passed"
    ]
    unfinished = records[-1][0] if records and records[-1][1] == "started" else None
    [[outcome, seconds, commit]] = fields(directory / f"{stage}.result") or [[Outcome.NOT_RUN.value, "0", ""]]
    return Result(stage, Outcome(outcome), int(seconds), commit, steps, unfinished, directory / f"{stage}.log")


def clock(seconds: int) -> str:
    return f"{seconds // 60}:{seconds % 60:02}"


def remark(result: Result) -> str:
    if result.outcome is Outcome.FAILED:
        return (f"step {result.unfinished_step}: " if result.unfinished_step else "") + str(result.log)
    if result.outcome is Outcome.NOT_RUN:
        return f"has not finished step {result.unfinished_step}" if result.unfinished_step else ""
    slowest = max(result.steps, key=lambda step: step.seconds, default=None)
    return f"{slowest.name} {clock(slowest.seconds)}" if slowest else ""


def report(results: Sequence[Result]) -> str:
    row = "{:20} {:8} {:>7}  {:11} {}".format
    lines = [row("STAGE", "RESULT", "TIME", "COMMIT", "SLOWEST STEP, OR LOG")]
    lines += [row(result.stage, result.outcome.value, clock(result.seconds), result.commit, remark(result)) for result in results]
    lines.append(row("sum", "", clock(sum(result.seconds for result in results)), "", ""))
    passed, failed, not_run = (sum(result.outcome is outcome for result in results) for outcome in Outcome)
    lines.append(f"stages: {passed} passed, {failed} failed" + (f", {not_run} skipped" if not_run else ""))
    return "\n".join(line.rstrip() for line in lines)


def step_times(results: Sequence[Result]) -> str:
    row = "{:20} {:28} {:>6} {:>12}".format
    lines = [row(result.stage, step.name, clock(step.seconds), clock(step.cpu_seconds)) for result in results for step in result.steps]
    return "\n".join([row("STAGE", "STEP", "TIME", "MACHINE CPU"), *lines])


def slowest_classes(root: Path, since: float) -> list[tuple[float, str]]:
    reports = [path for path in root.glob("*/target/surefire-reports/TEST-*.xml") if path.stat().st_mtime >= since]
    suites = (ElementTree.parse(path).getroot() for path in reports)
    return sorted(((float(suite.attrib["time"]), suite.attrib["name"]) for suite in suites), reverse=True)[:SLOWEST_SHOWN]
