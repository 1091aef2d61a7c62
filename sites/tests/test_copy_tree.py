"""Copies with the real tar, as the user who runs the tests."""

import os
import signal
from pathlib import Path

import pytest
from vtsite import releases
from vtsite.errors import Cancelled, StepError

# Larger than the pipe between the two programs, and not a whole number of records.
PHOTO = os.urandom((3 << 20) + 1)


@pytest.fixture
def source(tmp_path):
    (tmp_path / "source/2030").mkdir(parents=True)
    (tmp_path / "source/2030/photo.jpg").write_bytes(PHOTO)
    return tmp_path / "source"


@pytest.fixture
def target(tmp_path):
    (tmp_path / "target").mkdir()
    return tmp_path / "target"


def children():
    return set(Path(f"/proc/self/task/{os.getpid()}/children").read_text().split())


def test_the_copy_is_complete_after_the_block_and_retains_modes_and_links(source, target):
    (source / "2030/photo.jpg").chmod(0o600)
    (source / "link").symlink_to("../elsewhere")
    with releases.copying_tree(source, None, target, None):
        pass
    assert (target / "2030/photo.jpg").read_bytes() == PHOTO
    assert (target / "2030/photo.jpg").stat().st_mode & 0o777 == 0o600
    assert os.readlink(target / "link") == "../elsewhere"


def test_a_file_that_cannot_be_read_fails_the_copy(source, target):
    with pytest.raises(StepError, match="missing: Cannot stat"):
        releases.copy_tree(source, None, target, None, ("2030", "missing"))


def test_a_target_that_cannot_be_written_fails_the_copy(source, target):
    with pytest.raises(StepError, match="missing: Cannot open"):
        releases.copy_tree(source, None, target / "missing", None)


def test_cancelling_stops_a_copy_that_is_blocked(source, target):
    before = children()
    with pytest.raises(Cancelled), releases.copying_tree(source, None, target, None):
        started = children() - before
        for pid in started:
            os.kill(int(pid), signal.SIGSTOP)
        raise Cancelled
    assert len(started) == 2
    assert children() == before
