import os
import subprocess

import pytest
import rotation
from rotation import Landing
from stage_table import parse


def stage(name, when=0, minutes=10, cpu="shared", lab=""):
    return parse(f"{name} | {when} | {lab} | {cpu} | {minutes} | | true | {name}/ |")


def planned(number, changed, minutes):
    table = [stage("fast", "default"), stage("lint", "always", 0), stage("a", 0), stage("b", 1), stage("c", 9), stage("kvm", "manual")]
    return [chosen.name for chosen in rotation.plan(table, Landing(number, changed), minutes)]


def test_turn_runs_even_without_time():
    assert planned(rotation.TURNS + 1, ["a/File.java"], 0) == ["lint", "b"]


def test_only_affected_stages_fill_the_remaining_time():
    assert planned(0, ["b/File.java", "kvm/File.java"], 60) == ["lint", "a", "b"]


def test_affected_stage_that_would_wait_longest_comes_first():
    assert planned(0, ["b/File.java", "c/File.java"], 10) == ["lint", "a", "c"]


def test_estimate_overlaps_only_what_the_runner_overlaps():
    assert rotation.minutes([stage("a"), stage("b")]) == 10
    assert rotation.minutes([stage("a"), stage("b"), stage("c")]) == 20
    assert rotation.minutes([stage("a"), stage("b", cpu="alone")]) == 20
    assert rotation.minutes([stage("a", lab="x"), stage("b", lab="x")]) == 20 + rotation.LAB_START_MINUTES


@pytest.fixture
def commit(tmp_path):
    def run(hour, name, content):
        (tmp_path / name).write_text(content)
        environment = os.environ | {"GIT_AUTHOR_DATE": f"@{1_700_000_000 + hour * 3600} +0000"}
        for arguments in (["init"], ["add", "."], ["-c", "user.name=test", "-c", "user.email=test@example.test", "commit", "-m", name]):
            subprocess.run(["git", *arguments], cwd=tmp_path, env=environment, check=True, capture_output=True)

    (tmp_path / ".ci").mkdir()
    run(0, "old", "")
    run(1, ".ci/landing", "6\n")
    return run


def test_landing_has_the_changes_since_the_one_before(tmp_path, commit):
    commit(20, "new", "")
    commit(21, ".ci/landing", "7\n")
    commit(22, "fix", "")
    assert rotation.current_landing(tmp_path) == Landing(7, [".ci/landing", "fix", "new"])


def test_forgotten_counter_does_not_stop_the_rotation(tmp_path, commit, capsys):
    commit(6, "new", "")
    assert rotation.current_landing(tmp_path) == Landing(7, ["new"])
    assert "add 1 to .ci/landing" in capsys.readouterr().err
