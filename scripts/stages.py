"""Reads the table of test stages.

stages.py plan MINUTES ROTATION   prints the further stages that fit, given the changed paths on standard input
stages.py contributing            rewrites the table in CONTRIBUTING.md
stages.py slowest SINCE           prints the slowest test classes of the reports written since that Unix time
"""

import re
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parent.parent
CONTRIBUTING = ROOT / "CONTRIBUTING.md"
SLOWEST_SHOWN = 10


class StageSet(Enum):
    DEFAULT = "default"
    EXTENDED = "extended"
    FURTHER = "further"
    MANUAL = "manual"


@dataclass(frozen=True)
class Stage:
    name: str
    set: StageSet
    minutes: int
    tag: str
    paths: tuple[str, ...]
    description: str


def read() -> list[Stage]:
    stages = []
    for line in (ROOT / "scripts/stages.txt").read_text().splitlines():
        if not line.startswith("#"):
            name, stage_set, minutes, tag, paths, description = (field.strip() for field in line.split("|"))
            stages.append(Stage(name, StageSet(stage_set), int(minutes), tag, tuple(paths.split()), description))
    return stages


def plan(stages: Sequence[Stage], changed: Sequence[str], minutes: int, rotation: int) -> list[Stage]:
    """The stage whose turn it is comes first, so that changes elsewhere never starve it; then the affected stages, then the rest."""
    further = [stage for stage in stages if stage.set is StageSet.FURTHER]
    start = rotation % len(further)
    due, *rest = further[start:] + further[:start]
    rest.sort(key=lambda stage: not any(path.startswith(stage.paths) for path in changed))
    chosen = []
    for stage in [due, *rest]:
        if stage.minutes <= minutes:
            chosen.append(stage)
            minutes -= stage.minutes
    return chosen


def with_table(page: str, stages: Sequence[Stage]) -> str:
    rows = ["| stage | set | minutes | what it tests |", "| --- | --- | --- | --- |"]
    rows += [f"| `{stage.name}` | {stage.set.value} | {stage.minutes} | {stage.description} |" for stage in stages]
    result, count = re.subn(r"(?m)^\| stage \|.*\n(\|.*\n)*", lambda _: "\n".join(rows) + "\n", page)
    if count != 1:
        raise ValueError(f"the page has {count} tables of stages, not one")
    return result


def slowest(root: Path, since: float) -> list[tuple[float, str]]:
    reports = [path for path in root.glob("*/target/surefire-reports/TEST-*.xml") if path.stat().st_mtime >= since]
    suites = (ElementTree.parse(path).getroot() for path in reports)
    return sorted(((float(suite.attrib["time"]), suite.attrib["name"]) for suite in suites), reverse=True)[:SLOWEST_SHOWN]


def main(arguments: list[str]) -> None:
    match arguments:
        case ["plan", minutes, rotation]:
            for stage in plan(read(), sys.stdin.read().splitlines(), int(minutes), int(rotation)):
                print(stage.name)
        case ["contributing"]:
            CONTRIBUTING.write_text(with_table(CONTRIBUTING.read_text(), read()))
        case ["slowest", since]:
            for seconds, name in slowest(ROOT, float(since)):
                print(f"{seconds:6.0f} s  {name}")
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
