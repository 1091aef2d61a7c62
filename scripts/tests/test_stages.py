"""Checks of the real table of stages, and of the journeys that it names."""

import os
import re

import pytest
import rotation
import stage_table
from stage_table import When
from stages import ROOT

TABLE = stage_table.read(ROOT / "scripts/stages.txt")
ROTATING = [stage for stage in TABLE if isinstance(stage.when, int)]
CALLS = [call for stage in TABLE if stage.when is not When.MANUAL for call in re.findall(r"(e2e/[\w-]+\.sh)(.*)", stage.command)]

# Installing the Debian packages and building the program.
SET_UP_MINUTES = 7


def test_names_are_unique():
    names = [stage.name for stage in TABLE] + list({stage.lab for stage in TABLE if stage.lab})
    assert sorted(names) == sorted(set(names))


def test_every_junit_tag_has_a_stage_that_runs_it():
    used = {tag for path in ROOT.glob("*/src/test/java/**/*.java") for tag in re.findall(r'@Tag\("(\w+)"\)', path.read_text())}
    excluded_from_fast = re.search("<vt.excludedGroups>(.*)<", (ROOT / "pom.xml").read_text())[1].split(",")
    commands = "\n".join(stage.command for stage in TABLE) + (ROOT / "scripts/stage.sh").read_text()
    assert used == set(re.findall(r"tagged_tests ([a-z]+)", commands)) == set(excluded_from_fast)


def test_every_journey_belongs_to_a_stage():
    assert {f"e2e/{path.name}" for path in ROOT.glob("e2e/*.sh") if os.access(path, os.X_OK)} == {journey for journey, _ in CALLS}


def test_stages_that_share_a_journey_run_all_of_its_steps():
    whole = {journey for journey, arguments in CALLS if not arguments}
    # Its arguments are not steps.
    split = {journey for journey, _ in CALLS} - whole - {"e2e/upgrade.sh"}
    assert split
    for journey in split:
        listed = re.search(r"all_steps(?:=\(|\(\) \{\s+printf '%s\\n')([\w\s\\]+)", (ROOT / journey).read_text())[1]
        run = {step for called, arguments in CALLS if called == journey for step in arguments.split()}
        assert run == set(re.findall(r"\w+", listed)), journey


def test_journeys_use_the_lab_that_the_table_names():
    labs = {path.stem for path in ROOT.glob("e2e/labs/*.sh")}
    assert labs | {"maven", "dev", None} == {stage.lab for stage in TABLE}
    for stage in TABLE:
        for journey in re.findall(r"e2e/[\w-]+\.sh", stage.command):
            assert set(re.findall(r"(?m)^use_lab (\w+)", (ROOT / journey).read_text())) == labs & {stage.lab}, stage.name


def test_no_check_passes_on_any_error():
    negated = re.compile(r"(?m)(?:^|[;{]|\bdo|\bthen) *! .*\|\|\s*(?:\{.*)?\b(?:fail|die) ")
    assert negated.search('  ! curl "$url" ||\n    fail "it answers"')
    found = [f"{path.name}: {check}" for path in ROOT.glob("e2e/**/*.sh") for check in negated.findall(path.read_text().replace("\\\n", ""))]
    assert found == [], "use expect_refusal, expect_exit or expect_no_match"


def test_one_rotation_reaches_every_stage_that_is_not_manual():
    reached = {stage for number in range(37, 37 + rotation.TURNS) for stage in rotation.plan(TABLE, rotation.Landing(number, []), 0)}
    assert {stage.name for stage in TABLE if stage not in reached and stage.when is not When.DEFAULT} == {"kvm"}


@pytest.mark.parametrize("turn", range(rotation.TURNS))
def test_turn_fits_into_ci(turn):
    limit = int(re.search(r"(?m)^limit_minutes=(\d+)", (ROOT / ".ci/run").read_text())[1])
    default = sum(stage.minutes for stage in TABLE if stage.when is When.DEFAULT)
    assert SET_UP_MINUTES + default + rotation.minutes(rotation.due(TABLE, turn)) <= limit, "see: python3 scripts/stages.py turns"


@pytest.mark.parametrize("stage", ROTATING, ids=lambda stage: stage.name)
def test_stage_names_paths_that_exist(stage):
    assert stage.paths
    assert [prefix for prefix in stage.paths if not list(ROOT.glob(prefix + "*"))] == []
