from dataclasses import replace

import pytest
from fake_host import PRODUCTION, STAGING
from vtsite import link_persistent
from vtsite.errors import StepError
from vtsite.promotion import baseline

DATA = "wp-content/data"


@pytest.fixture
def sync(tmp_path):
    for directory in ("persistent", f"current/{DATA}", "next/wp-content"):
        (tmp_path / directory).mkdir(parents=True)
    (tmp_path / f"current/{DATA}/a").write_text("live")
    return lambda *paths: link_persistent.main(tmp_path / "persistent", list(paths), tmp_path / "current", [tmp_path / "next"])


def test_the_releases_share_the_directory_of_the_current_one(sync, tmp_path):
    (tmp_path / f"next/{DATA}").mkdir()
    (tmp_path / f"next/{DATA}/a").write_text("stale")
    for _ in range(2):
        sync(DATA, "wp-content/absent")
        assert (tmp_path / f"next/{DATA}/a").read_text() == "live"
        assert (tmp_path / f"next/{DATA}").samefile(tmp_path / f"current/{DATA}")
    assert [path.name for path in (tmp_path / "next/wp-content").iterdir()] == ["data"]


def test_a_link_from_another_environment_or_an_interrupted_run_is_replaced(sync, tmp_path):
    (tmp_path / f"next/{DATA}").symlink_to(tmp_path / "other/persistent/wp-content+data")
    (tmp_path / "persistent/wp-content+data").symlink_to(tmp_path / "persistent/wp-content+data")
    sync(DATA)
    assert (tmp_path / f"next/{DATA}/a").read_text() == "live"


def test_files_survive_when_the_site_replaces_the_link(sync, tmp_path):
    sync(DATA)
    (tmp_path / f"current/{DATA}").unlink()
    (tmp_path / f"current/{DATA}/b").mkdir(parents=True)
    sync(DATA)
    assert sorted(path.name for path in (tmp_path / f"next/{DATA}").iterdir()) == ["a", "b"]


def test_a_directory_that_is_no_longer_persistent_returns_to_the_current_release(sync, tmp_path):
    sync(DATA)
    sync()
    assert (tmp_path / f"current/{DATA}/a").read_text() == "live"
    assert not [*(tmp_path / "persistent").iterdir(), *(tmp_path / "next/wp-content").iterdir()]


def test_a_promotion_needs_the_same_directories_on_both_sides():
    with pytest.raises(StepError) as refused:
        baseline.require_same_persistent_dirs(replace(STAGING, persistent_dirs=(DATA,)), PRODUCTION)
    assert refused.value.fix == f"vt sites configure shop --persistent-dir {DATA} --wait"
