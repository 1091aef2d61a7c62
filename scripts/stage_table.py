"""The table of test stages. The header of stages.txt explains its columns."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path


class When(Enum):
    DEFAULT = "default"
    ALWAYS = "always"
    MANUAL = "manual"


class Cpu(Enum):
    SHARED = "shared"
    ALONE = "alone"


@dataclass(frozen=True)
class Stage:
    name: str
    when: When | int
    lab: str | None
    cpu: Cpu
    minutes: int
    needs: tuple[str, ...]
    command: str
    paths: tuple[str, ...]


def parse(line: str) -> Stage:
    name, when, lab, cpu, minutes, needs, command, paths, _ = (field.strip() for field in line.split("|"))
    turn: When | int = int(when) if when.isdigit() else When(when)
    return Stage(name, turn, lab or None, Cpu(cpu), int(minutes), tuple(needs.split()), command, tuple(paths.split()))


def read(path: Path) -> list[Stage]:
    return [parse(line) for line in path.read_text().splitlines() if not line.startswith("#")]


def select(table: Sequence[Stage], names: Sequence[str]) -> list[Stage]:
    """Returns the stages in the order of the table, on which the stages of a lab rely."""
    selected = {stage for name in names for stage in named(table, name)}
    return [stage for stage in table if stage in selected]


def named(table: Sequence[Stage], name: str) -> list[Stage]:
    automatic = [stage for stage in table if stage.when is not When.MANUAL]
    if name == "release":
        return automatic
    if name == "default":
        return [stage for stage in table if stage.when is When.DEFAULT]
    exact = [stage for stage in table if stage.name == name]
    group = [stage for stage in automatic if stage.lab == name or stage.name.startswith(f"{name}_")]
    if not exact and not group:
        raise LookupError(f"'{name}' is not a test stage or lab")
    return exact or group


def by_lab(stages: Sequence[Stage]) -> dict[str, list[Stage]]:
    """Returns the labs in the order in which they start. A stage without a lab counts as its own."""
    labs: dict[str, list[Stage]] = {}
    for stage in stages:
        labs.setdefault(stage.lab or stage.name, []).append(stage)
    return dict(sorted(labs.items(), key=lambda lab: start_order(lab[1])))


def start_order(lab: Sequence[Stage]) -> tuple[bool, int]:
    """A stage that runs alone blocks its lane while it waits, so it starts late. Long labs start before short ones."""
    return lab[0].cpu is Cpu.ALONE, -sum(stage.minutes for stage in lab)
