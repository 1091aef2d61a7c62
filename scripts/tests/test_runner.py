"""Runs scripts/runner.sh on journeys whose hosts are only a directory."""

import os
import re
import subprocess
import time

import pytest
import stage_results
from stages import ROOT

TABLE = """\
a | 0 | lab | shared | 1 | | | |
b | 0 | lab | shared | 1 | | | |
c | 0 | lab | shared | 1 | | | |
other | 0 | | shared | 1 | | | |
timed | 0 | | alone | 1 | | | |
"""

JOURNEY = """\
#!/usr/bin/env bash
set -euo pipefail
source scripts/common.sh
source e2e/lib/steps.sh
cd "$(dirname "$0")"
act() { echo "$1" >>events; [ ! -f "$1" ] || source "./$1"; }
trap 'status=$?; keeps_hosts $status || { act down; rm -r "$VT_E2E_HOME"; }; exit $status' EXIT
[ -f "$VT_E2E_HOME/.hosts" ] || { touch "$VT_E2E_HOME/.hosts"; act up; }
run_step first act "${1}1"
run_step second act "${1}2"
"""


class Runner:
    def __init__(self, directory):
        self.directory = directory
        (directory / "table").write_text(TABLE)
        (directory / "journey").write_text(JOURNEY)
        (directory / "journey").chmod(0o755)

    def on(self, event, script):
        (self.directory / event).write_text(script)

    def start(self, stages, settings=""):
        (self.directory / "events").write_text("")
        script = f"set -euo pipefail; source scripts/common.sh; source scripts/runner.sh; stage_script=$0 {settings}; run_stages {stages}"
        environment = {"PATH": os.environ["PATH"], "VT_TEST_TABLE": self.directory / "table", "VT_TEST_RESULTS": self.directory / "results"}
        return subprocess.Popen(["bash", "-c", script, self.directory / "journey"], cwd=ROOT, env=environment, text=True, stdout=subprocess.PIPE)

    def run(self, stages, settings=""):
        process = self.start(stages, settings)
        self.output, _ = process.communicate(timeout=60)
        return process.returncode, self.events()

    def events(self):
        return " ".join((self.directory / "events").read_text().split())


@pytest.fixture
def runner(tmp_path):
    return Runner(tmp_path)


def test_stages_share_their_lab_and_record_their_steps(runner, tmp_path):
    runner.on("b2", "sleep 1")
    assert runner.run("b a") == (0, "up a1 a2 b1 b2 down")
    first, second = stage_results.read(tmp_path / "results", "b").steps
    assert (first.name, second.name) == ("first", "second")
    assert second.seconds >= 1


def test_run_continues_in_a_new_lab_after_a_failure_and_resumes_with_the_failed_stage(runner, tmp_path):
    runner.on("b1", "echo the cause; false")
    assert runner.run("a b c") == (1, "up a1 a2 b1 down up c1 c2 down")
    assert re.search(rf"(?m)^b +failed .* step first: {tmp_path}/results/b.log$", runner.output)
    assert runner.output.endswith("stages: 2 passed, 1 failed\n")
    assert "the cause" in (tmp_path / "results/b.log").read_text()

    runner.on("b1", "true")
    assert runner.run("a b c", "resume=yes") == (0, "up b1 b2 down")
    assert runner.run("a b c", "resume=yes") == (0, "")
    assert runner.run("a") == (0, "up a1 a2 down")


def test_kept_lab_continues_at_the_failed_step(runner):
    runner.on("a2", "false")
    assert runner.run("a b", "keep=yes") == (1, "up a1 a2")
    assert runner.output.endswith("stages: 0 passed, 1 failed, 1 skipped\n")
    runner.on("a2", "true")
    assert runner.run("a b", "resume=yes") == (0, "a2 b1 b2 down")


def test_kept_lab_is_removed_by_a_new_run(runner):
    runner.on("a1", "false")
    runner.run("a", "keep=yes")
    assert runner.run("b") == (0, "down up b1 b2 down")


def test_journey_that_exits_in_the_middle_of_a_step_has_failed(runner):
    runner.on("a1", "exit 0")
    assert runner.run("a b") == (1, "up a1 down up b1 b2 down")


def test_interrupted_run_removes_its_lab_and_resumes(runner):
    runner.on("b1", "while :; do sleep 0.1; done")
    process = runner.start("a b c")
    deadline = time.monotonic() + 60
    while "b1" not in runner.events() and time.monotonic() < deadline:
        time.sleep(0.05)
    process.terminate()
    assert (process.wait(60), runner.events()) == (130, "up a1 a2 b1 down")
    runner.on("b1", "true")
    assert runner.run("a b c", "resume=yes") == (0, "up b1 b2 c1 c2 down")


def test_lab_is_not_kept_after_the_time_limit(runner):
    runner.on("a1", "exit 124")
    assert runner.run("a b", "keep=yes") == (1, "up a1 down up b1 b2 down")


def test_second_signal_does_not_end_the_clean_up(runner):
    runner.on("a1", "kill $$")
    runner.on("down", "kill $$; act cleaned")
    assert runner.run("a") == (1, "up a1 down cleaned")


def test_labs_run_concurrently(runner):
    runner.on("a1", "await 30 grep -q other1 events")
    runner.on("other1", "await 30 grep -q a1 events")
    assert runner.run("a other")[0] == 0


def test_stage_that_needs_the_machine_runs_alone(runner):
    runner.on("a1", "sleep 0.5")
    runner.on("timed1", "sleep 0.5")
    status, events = runner.run("a timed")
    assert status == 0
    assert "up a1 a2 down" in events and "up timed1 timed2 down" in events


@pytest.mark.parametrize(
    "check, passes",
    [
        ("expect_refusal 3 denied sh -c 'echo denied >&2; exit 3'", True),
        ("expect_refusal 3 denied sh -c 'echo denied >&2; exit 4'", False),
        ("expect_refusal 3 denied sh -c 'echo no network >&2; exit 3'", False),
        ("expect_no_text dev absent-text", True),
        ("expect_no_text dev usage", False),
        ("expect_no_match absent-text dev missing-file", False),
    ],
)
def test_negative_check_passes_only_on_the_expected_failure(check, passes, tmp_path):
    script = f"set -e; export TMPDIR=$0; source scripts/common.sh; source e2e/lib/assert.sh; {check}"
    assert subprocess.run(["bash", "-c", script, tmp_path], cwd=ROOT).returncode == (0 if passes else 1)


def test_slowest_classes_ignore_reports_of_earlier_runs(tmp_path):
    reports = tmp_path / "module/target/surefire-reports"
    reports.mkdir(parents=True)
    for name, seconds, written in [("Quick", 2.5, 200), ("Slow", 30, 200), ("Old", 99, 50)]:
        report = reports / f"TEST-{name}.xml"
        report.write_text(f'<testsuite name="{name}" time="{seconds}"/>')
        os.utime(report, (written, written))
    assert stage_results.slowest_classes(tmp_path, 100) == [(30, "Slow"), (2.5, "Quick")]
