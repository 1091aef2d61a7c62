import os
import re

import pytest
import stages
from stages import ROOT, Stage, StageSet

TABLE = stages.read()
RUNNER = (ROOT / "scripts/test.sh").read_text()
JAVA_TESTS = {path.relative_to(ROOT): path.read_text() for path in ROOT.glob("*/src/test/java/**/*.java")}
FUNCTIONS = dict(re.findall(r"(?ms)^stage_(\w+)\(\) \{( [^\n]*|\n.*?^)\}$", RUNNER))

# What CI has left after the default and extended stages.
MAX_FURTHER_MINUTES = 20


def further(name, minutes):
    return Stage(name, StageSet.FURTHER, minutes, "", (f"{name}/",), "")


def planned(changed, minutes, rotation):
    table = [Stage("fast", StageSet.DEFAULT, 1, "", (), ""), further("a", 10), further("b", 10), further("c", 10), further("d", 3)]
    return [stage.name for stage in stages.plan(table, changed, minutes, rotation)]


def test_table_and_runner_have_the_same_stages():
    assert sorted(FUNCTIONS) == sorted(stage.name for stage in TABLE)


def test_every_junit_tag_has_a_stage_that_runs_it():
    used = {tag for source in JAVA_TESTS.values() for tag in re.findall(r'@Tag\("(\w+)"\)', source)}
    excluded_from_fast = re.search("<vt.excludedGroups>(.*)<", (ROOT / "pom.xml").read_text())[1].split(",")
    assert used == {stage.tag for stage in TABLE if stage.tag} == set(excluded_from_fast)
    for stage in TABLE:
        assert re.findall(r"-Dvt\.groups=(\w+)", FUNCTIONS[stage.name]) == stage.tag.split()


def test_stage_limited_to_modules_includes_every_module_with_its_tag():
    for stage in TABLE:
        if stage.tag and (listed := re.search(r"-pl (\S+)", FUNCTIONS[stage.name])):
            tagged = {path.parts[0] for path, source in JAVA_TESTS.items() if f'@Tag("{stage.tag}")' in source}
            assert tagged <= set(listed[1].split(",")), stage.name


def test_every_journey_belongs_to_a_stage():
    journeys = {f"e2e/{path.name}" for path in ROOT.glob("e2e/*.sh") if os.access(path, os.X_OK)}
    assert journeys == set(re.findall(r"e2e/[\w-]+\.sh", "".join(FUNCTIONS.values())))


def test_stages_that_share_a_journey_run_all_of_its_steps():
    calls = re.findall(r"(e2e/[\w-]+\.sh)([^;\n]*)", "".join(FUNCTIONS.values()).replace("\\\n", ""))
    whole = {journey for journey, arguments in calls if arguments.strip() in ("", '"$@"')}
    # Its arguments are a release and a mode.
    split = {journey for journey, _ in calls} - whole - {"e2e/upgrade.sh"}
    assert split
    for journey in split:
        listed = re.search(r"all_steps(?:=\(|\(\) \{\s+printf '%s\\n')([\w\s\\]+)", (ROOT / journey).read_text())[1]
        run = {step for called, arguments in calls if called == journey for step in arguments.split()}
        assert run == set(re.findall(r"\w+", listed)), journey


def test_default_stages_leave_time_for_the_set_up_within_40_minutes():
    assert sum(stage.minutes for stage in TABLE if stage.set is StageSet.DEFAULT) <= 35


def test_ci_has_time_for_every_further_stage_but_rented():
    assert {stage.name for stage in TABLE if stage.set is StageSet.FURTHER and stage.minutes > MAX_FURTHER_MINUTES} == {"rented"}


@pytest.mark.parametrize("stage", [stage for stage in TABLE if stage.set is StageSet.FURTHER], ids=lambda stage: stage.name)
def test_further_stage_names_paths_that_exist(stage):
    assert stage.paths
    assert [prefix for prefix in stage.paths if not list(ROOT.glob(prefix + "*"))] == []


def test_contributing_shows_the_table():
    page = stages.CONTRIBUTING.read_text()
    assert page == stages.with_table(page, TABLE), "run: python3 scripts/stages.py contributing"


def test_plan_prefers_affected_stages_after_the_one_that_is_due():
    assert planned(["c/File.java"], 20, 0) == ["a", "c"]


def test_plan_fills_the_remaining_time_with_stages_that_fit():
    assert planned([], 14, 1) == ["b", "d"]
    assert planned(["a/File.java"], 2, 0) == []


def test_rotation_reaches_every_further_stage_whatever_changed():
    assert [planned(["a/File.java"], 10, rotation)[0] for rotation in range(5)] == ["a", "b", "c", "d", "a"]


def test_slowest_ignores_reports_of_earlier_runs(tmp_path):
    reports = tmp_path / "module/target/surefire-reports"
    reports.mkdir(parents=True)
    for name, seconds, written in [("Quick", 2.5, 200), ("Slow", 30, 200), ("Old", 99, 50)]:
        report = reports / f"TEST-{name}.xml"
        report.write_text(f'<testsuite name="{name}" time="{seconds}"/>')
        os.utime(report, (written, written))
    assert stages.slowest(tmp_path, 100) == [(30, "Slow"), (2.5, "Quick")]
