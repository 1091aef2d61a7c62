import pytest
from fake_host import PRODUCTION
from vtsite import caches, in_flight, journal, option_changes, releases
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.pause import write_pause


class Failure(Exception):
    pass


def rename_blog(host, changes, name):
    changes.change_options(["blogname", "added"], lambda: host.rows("wp_options").update(blogname=name, added=name))


def test_a_request_that_ends_during_the_drain_survives_the_undo(host, monkeypatch):
    def drain(env, grace_seconds):
        assert host.paused
        if grace_seconds:
            host.rows("wp_orders")["in flight"] = "paid"

    monkeypatch.setattr(in_flight, "drain", drain)
    with pytest.raises(Failure), write_pause(host.context()) as changes:
        changes.save_database()
        assert not host.visit("during the pause")
        host.rows("wp_orders").clear()
        raise Failure
    assert set(host.rows("wp_orders")) == {"first", "in flight"}


def test_an_undo_keeps_an_option_that_a_user_changed_afterwards(host):
    with pytest.raises(Failure), journal.transaction(host.context()) as changes:
        rename_blog(host, changes, "by the job")
        host.rows("wp_options")["blogname"] = "by a user"
        raise Failure
    assert host.rows("wp_options") == {"blogname": "by a user", "rewrite_rules": "old"}


def test_a_refused_option_change_is_not_undone(host):
    def conflict():
        host.rows("wp_options")["blogname"] = "by a user"
        raise option_changes.Refused("promotion_blocked", "changed since the check")

    with pytest.raises(option_changes.Refused), journal.transaction(host.context()) as changes:
        changes.change_options(["blogname"], conflict)
    assert host.rows("wp_options")["blogname"] == "by a user"


def test_repeated_changes_are_undone_to_the_first_state(host):
    before = host.site()
    with pytest.raises(Failure), journal.transaction(host.context()) as changes:
        for release in ("rel_2", "rel_3"):
            host.add_release(PRODUCTION, release, release)
            changes.switch_release(release)
            rename_blog(host, changes, release)
        raise Failure
    assert host.site() == before


def test_the_database_cannot_be_saved_without_a_pause(host):
    with pytest.raises(AssertionError, match="write pause"), journal.transaction(host.context()) as changes:
        changes.save_database()


def test_an_unreachable_cache_does_not_keep_the_site_paused(host, monkeypatch):
    def clear(env):
        raise StepError("command_failed", "Redis is down")

    monkeypatch.setattr(caches, "clear", clear)
    with write_pause(host.context()):
        assert host.paused
    assert not host.paused


def test_a_commit_counts_only_for_its_job_and_transaction(host):
    with journal.transaction(host.context(), "first"):
        pass
    assert journal.committed(host.context(), "first")
    assert not journal.committed(host.context(), "second")
    assert not journal.committed(host.context(job="job_2"), "first")


def test_another_job_first_undoes_the_transaction_of_a_killed_one(host):
    host.add_release(PRODUCTION, "rel_2", "new")
    with write_pause(host.context()) as changes:
        changes.switch_release("rel_2")
        killed = host.image()
    host.restore(killed)
    with journal.transaction(host.context(job="job_2")):
        assert releases.current(PRODUCTION) == "rel_1"
        assert not Layout(PRODUCTION).pause_flag.exists()
