"""The fixture cache and `need`, as scripts/common.sh provides them."""

import os
import shutil
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

COMMON = Path(__file__).resolve().parents[1] / "common.sh"
BUILD = 'build() { echo built | tee -a builds > "$1/result"; echo noise; }; '


@pytest.fixture
def shell(tmp_path):
    def run(script, status=0, cwd=tmp_path):
        result = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", f'source "{COMMON}"; {script}'],
            cwd=cwd,
            env={**os.environ, "VT_TEST_CACHE": str(tmp_path / "cache")},
            capture_output=True,
            text=True,
            timeout=60,
            start_new_session=True,
        )
        assert result.returncode == status, result.stderr
        return result.stderr if status else result.stdout.strip()

    return run


def age(path, days):
    then = time.time() - days * 86400
    os.utime(path, (then, then))


def test_concurrent_callers_share_one_complete_build(shell, tmp_path):
    script = BUILD + 'slow() { sleep 0.3; build "$1"; }; cat "$(fixture a slow)/result"'
    with ThreadPoolExecutor() as pool:
        assert list(pool.map(shell, [script] * 3)) == ["built"] * 3
    assert (tmp_path / "builds").read_text() == "built\n"


@pytest.mark.parametrize("change", ["echo b > in/a", "mv in/a in/b", "chmod +x in/a", "echo b > file", "word=two", "build() { :; }"])
def test_a_changed_input_is_built_again(shell, change):
    call = "fixture a build in file $word"
    before, after = shell(BUILD + f"mkdir in; touch in/a file; word=one; {call}; {change}; {call}").split()
    assert before != after


def test_another_checkout_reuses_the_fixture(shell, tmp_path):
    shell("mkdir -p one/in; echo a > one/in/a; cp -r one two; touch -d yesterday two/in/a")
    script = BUILD + 'fixture a build "$PWD/in"'
    assert shell(script, cwd=tmp_path / "one") == shell(script, cwd=tmp_path / "two")
    assert not (tmp_path / "two/builds").exists()


@pytest.mark.parametrize("failure", ["false", "false | cat", "x=$(false; true)"])
def test_a_failing_command_fails_the_build_when_the_caller_tests_the_result(shell, failure):
    assert "could not be built" in shell(f"build() {{ {failure}; true; }}; dir=$(fixture a build) || exit 7", status=7)


def test_the_builder_sees_the_callers_variables(shell):
    assert shell('build() { echo "${dir[1]}" > "$1/a"; }; f() { local dir=(a "b c"); fixture a build; }; cat "$(f)/a"') == "b c"


def test_an_interrupted_build_is_discarded(shell):
    script = 'build() { touch "$1/$run"; [ $run = second ] || kill -9 0; }; fixture a build'
    shell("run=first; " + script, status=-9)
    assert os.listdir(shell("run=second; " + script)) == ["second"]


def test_a_deleted_fixture_is_built_again(shell):
    shutil.rmtree(shell(BUILD + "fixture a build"))
    assert os.listdir(shell(BUILD + "fixture a build")) == ["result"]


def test_other_users_can_traverse_the_cache(shell):
    directory = Path(shell(BUILD + "umask 077; fixture a build"))
    assert {path.stat().st_mode & 0o777 for path in (directory, directory.parent)} == {0o755}


def test_only_fixtures_unused_for_30_days_are_removed(shell):
    paths = shell(BUILD + "for name in old recent reused; do fixture $name build; done").split()
    for path, days in zip(paths, (31, 29, 31), strict=True):
        age(path + ".lock", days)
    shell(BUILD + "fixture reused build; fixture new build")
    assert [os.path.isdir(path) for path in paths] == [False, True, True]


def test_a_generation_expires_although_it_is_used(shell, tmp_path):
    first = shell("renewed_every 30")
    age(tmp_path / "cache/generation-30", 29)
    assert shell("renewed_every 30") == first
    age(tmp_path / "cache/generation-30", 31)
    assert shell("renewed_every 30") != first


def test_publish_replaces_only_an_outdated_target(shell, tmp_path):
    shell("mkdir in; touch in/a; publish in out/copy; ln out/copy/a held; publish in out/copy")
    assert (tmp_path / "held").samefile(tmp_path / "out/copy/a")
    shell("mv in/a in/b; publish in out/copy")
    assert os.listdir(tmp_path / "out/copy") == ["b"]


def test_need_rejects_an_unknown_word(shell):
    assert "'browsr' is not a group" in shell("need browsr", status=1)


def test_need_explains_how_to_get_micromamba(shell):
    assert "micromamba is missing. Install it" in shell("PATH=$PWD; need micromamba", status=1)


def test_need_installs_only_missing_packages(shell, tmp_path):
    shell("""
        dpkg-query() { echo ' chromium=installed  libnss3-tools=config-files '; }
        apt-get() { :; }
        as_root() { echo "$*" > command; }
        need browser""")
    assert (tmp_path / "command").read_text().endswith("--no-install-recommends libnss3-tools\n")


def test_need_exports_the_programs_from_conda_forge(shell):
    script = """
        type() { false; }
        micromamba() { :; }
        conda_create() { install -D /bin/true "$1/bin/$conda_name"; }
        need seaweedfs mailpit
        sh -ec '"$weed"; command -v mailpit'"""
    assert shell(script).endswith("/mailpit")
