"""Chooses the stages that CI runs after the default ones."""

import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from stage_table import Cpu, Stage, When, by_lab

TURNS = 27
LANES = 2
LAB_START_MINUTES = 2
COUNTER = ".ci/landing"
STALE_AFTER_SECONDS = 4 * 3600


@dataclass(frozen=True)
class Landing:
    number: int
    changed: Sequence[str]


def current_landing(root: Path) -> Landing:
    """Git does not record landings and CI stores nothing, so a committed file counts them."""

    def git(*arguments: str) -> list[str]:
        return subprocess.run(["git", *arguments], cwd=root, check=True, text=True, stdout=subprocess.PIPE).stdout.splitlines()

    def authored(commit: str) -> int:
        return int(git("log", "-1", "--no-merges", "--format=%at", commit)[0])

    counted = git("log", "-2", "--format=%H", "--", COUNTER) or ["HEAD"]
    missed = max(0, authored("HEAD") - authored(counted[0])) // STALE_AFTER_SECONDS
    if missed:
        print(f"warning: the rotation continues by time and may skip turns; add 1 to {COUNTER} in each landing", file=sys.stderr)
    return Landing(int((root / COUNTER).read_text()) + missed, git("diff", "--name-only", counted[0 if missed else -1]))


def due(table: Sequence[Stage], landing: int) -> list[Stage]:
    return [stage for stage in table if stage.when in (When.ALWAYS, landing % TURNS)]


def minutes(stages: Sequence[Stage]) -> float:
    """Estimates a run as the runner schedules it."""
    lanes = [0] * LANES
    for lab in by_lab(stages).values():
        lanes.sort()
        lanes[0] += sum(stage.minutes for stage in lab if stage.cpu is Cpu.SHARED) + (LAB_START_MINUTES if lab[0].lab else 0)
    return max(lanes) + sum(stage.minutes for stage in stages if stage.cpu is Cpu.ALONE)


def plan(table: Sequence[Stage], landing: Landing, available_minutes: int) -> list[Stage]:
    """The stages that are due always run. Affected stages fill the remaining time, first those whose turn is furthest away."""
    chosen = due(table, landing.number)
    for ahead in range(TURNS - 1, 0, -1):
        for stage in due(table, landing.number + ahead):
            affected = any(path.startswith(stage.paths) for path in landing.changed)
            if affected and stage not in chosen and minutes([*chosen, stage]) <= available_minutes:
                chosen.append(stage)
    return [stage for stage in table if stage in chosen]
