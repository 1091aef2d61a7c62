"""The passes of a move with real find and tar, and the hold that pauses the previous host."""

import os
import tempfile
from dataclasses import replace

import pytest
from fake_host import PRODUCTION, STAGING, FakeHost
from vtsite import environment, process
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Job
from vtsite.move import copies, forwarding, hold, tree
from vtsite.render import Spec


def listing(root):
    return tree.parse(tree.scan(root, ["site"], None))


def copy_pass(source, target, before):
    now = listing(source)
    with tempfile.TemporaryFile() as archive:
        tree.pack(source, tree.changed(before, now), None, archive)
        archive.seek(0)
        tree.unpack(target, tree.removed(before, now), None, archive)
    return now


def contents(root):
    def describe(path):
        status = path.lstat()
        return os.readlink(path) if path.is_symlink() else (status.st_mode, status.st_mtime_ns, path.is_file() and path.read_bytes())

    return {path.relative_to(root): describe(path) for path in root.rglob("*")}


def test_the_second_pass_carries_every_kind_of_change_and_nothing_else(tmp_path):
    source, target = tmp_path / "source", tmp_path / "target"
    site = source / "site"
    for directory in (site / "renamed/deep", site / "becomes a file", site / "read-only", target):
        directory.mkdir(parents=True)
    names = ["same", "edited", "deleted", "becomes a link", "renamed/deep/a", "becomes a file/a", "read-only/a", "-rf\n\\n", os.fsdecode(b"caf\xe9")]
    for name in names:
        (site / name).write_text("one")
    (site / "read-only").chmod(0o555)
    first = copy_pass(source, target, {})
    assert contents(target) == contents(source)

    times = (site / "edited").stat()
    (site / "edited").write_text("two")
    os.utime(site / "edited", ns=(times.st_atime_ns, times.st_mtime_ns))
    (site / "read-only/a").write_text("longer")
    (site / "renamed").rename(site / "new name")
    for name in ("deleted", "becomes a link", "becomes a file/a", "-rf\n\\n"):
        (site / name).unlink()
    (site / "becomes a link").symlink_to("/missing")
    (site / "becomes a file").rmdir()
    (site / "becomes a file").write_text("file")
    assert tree.digest(listing(source)) != tree.digest(listing(target))
    assert b"site/same" not in tree.changed(first, listing(source))

    second = copy_pass(source, target, first)

    assert contents(target) == contents(source)
    assert tree.digest(listing(target)) == tree.digest(second)


@pytest.fixture
def host(tmp_path, monkeypatch):
    host = FakeHost(tmp_path, monkeypatch)
    host.add_site(PRODUCTION, "r1", "shop")
    host.add_site(STAGING, "r2", "staging")
    host.removed = []
    fake_run = process.run
    monkeypatch.setattr(process, "run", lambda argv, **options: None if argv[0] == "systemd-run" else fake_run(argv, **options))
    monkeypatch.setattr(hold, "HOLDS", tmp_path / "run/holds")
    monkeypatch.setattr(environment, "all_saved", lambda: [Spec(STAGING), Spec(PRODUCTION)])
    monkeypatch.setattr(environment, "remove", lambda env: host.removed.append(env.id))
    monkeypatch.setattr(forwarding, "forwards", lambda hostname: True)
    monkeypatch.setattr(forwarding, "withdraw_probe", lambda ctx: None)
    return host


def end_holds():
    """What the timer or a restart of the host does."""
    for file in hold.HOLDS.iterdir():
        file.unlink()


def test_a_hold_ends_without_the_server_and_can_then_not_be_sealed(host):
    hold.begin(host.context(), 600)
    assert not host.visit("refused")

    end_holds()

    assert host.visit("accepted")
    with pytest.raises(StepError, match="ended before the copy was complete"):
        hold.seal_held(host.context(), PRODUCTION)


def test_a_seal_outlasts_the_hold(host):
    hold.begin(host.context(), 600)
    hold.seal_held(host.context(), PRODUCTION)

    end_holds()

    assert host.paused
    hold.lift(PRODUCTION)
    assert not host.paused


def test_an_attempt_cannot_seal_the_hold_of_another(host):
    hold.begin(host.context(), 600)
    later = host.context()
    later.request = replace(later.request, job=Job("job_1", attempt=2, sequence=7))

    with pytest.raises(StepError, match="ended before"):
        hold.seal_held(later, PRODUCTION)


def test_only_sealed_copies_are_deleted(host):
    hold.seal(STAGING)
    hold.begin(host.context(), 600)
    with pytest.raises(StepError, match="a copy of shop that is not paused"):
        copies.discard(host.context())
    assert host.removed == []

    hold.seal(PRODUCTION)
    copies.discard(host.context())

    assert host.removed == [PRODUCTION.id, STAGING.id]


def test_a_fence_pauses_only_the_named_sites_and_deletes_nothing(host):
    copies.fence(host.context({"site_ids": ["another"]}))
    assert host.visit("newer than the backup")

    copies.fence(host.context({"site_ids": [PRODUCTION.site_id]}))

    assert host.paused and Layout(STAGING).pause_flag.exists()
    assert "newer than the backup" in host.rows("wp_orders")
