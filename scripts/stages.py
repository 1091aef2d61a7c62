"""Answers the runner's questions about the table of test stages.

stages.py select NAME...            prints the stages with these names, labs or prefixes; "default" and "release" are sets
stages.py labs STAGE...             prints a line for each lab, with its stages, in the order in which the labs should start
stages.py ci MINUTES                prints the stages that CI runs after the default ones
stages.py turns                     prints the stages and minutes of each turn of the rotation
stages.py report RESULTS STAGE...   prints the table of results, and fails unless all stages passed
stages.py steps RESULTS STAGE...    prints the time of each step
stages.py slowest SINCE             prints the slowest test classes of the reports written since that Unix time
"""

import os
import sys
from pathlib import Path

import rotation
import stage_results
import stage_table

ROOT = Path(__file__).resolve().parent.parent


def main(arguments: list[str]) -> None:
    table = stage_table.read(Path(os.environ.get("VT_TEST_TABLE", ROOT / "scripts/stages.txt")))
    match arguments:
        case ["select", *names]:
            try:
                print(*(stage.name for stage in stage_table.select(table, names)))
            except LookupError as error:
                sys.exit(f"error: {error}; to list them: ./dev test --help")
        case ["labs", *names]:
            for lab, stages in stage_table.by_lab([stage for stage in table if stage.name in names]).items():
                print(lab, *(stage.name for stage in stages))
        case ["ci", minutes]:
            landing = rotation.current_landing(ROOT)
            planned = [stage.name for stage in rotation.plan(table, landing, int(minutes))]
            print(f"landing {landing.number} runs:", *planned, file=sys.stderr)
            print(*planned)
        case ["turns"]:
            for turn in range(rotation.TURNS):
                due = rotation.due(table, turn)
                print(f"{turn}  {rotation.minutes(due):3.0f} min ", *(stage.name for stage in due))
        case ["report", directory, *names]:
            results = [stage_results.read(Path(directory), name) for name in names]
            print(stage_results.report(results))
            sys.exit(any(result.outcome is not stage_results.Outcome.PASSED for result in results))
        case ["steps", directory, *names]:
            print(stage_results.step_times([stage_results.read(Path(directory), name) for name in names]), end="\n\n")
        case ["slowest", since]:
            for seconds, name in stage_results.slowest_classes(ROOT, float(since)):
                print(f"{seconds:6.0f} s  {name}")
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
