"""Interrupts each kind of change before every step, and checks the site after the recovery timer and after the job's next attempt."""

import itertools
import signal
from collections.abc import Callable
from contextlib import contextmanager
from dataclasses import dataclass

import pytest
from fake_host import PRODUCTION, STAGING
from vtsite import journal, releases, rollback, rollout
from vtsite.errors import Cancelled, StepError
from vtsite.layout import Layout
from vtsite.model import to_json
from vtsite.pause import write_pause
from vtsite.promotion import baseline, drift, observe, promote
from vtsite.promotion.state import Baseline

OLD = {
    "code": "old",
    "uploads": "old",
    "salt": "production",
    "data": "production",
    "schema": {"wp_options": "name, value", "wp_orders": "id"},
    "options": {"blogname": "old", "rewrite_rules": "old"},
    "first order": "old",
}
MIGRATED = {"schema": {"wp_options": "name, value", "wp_orders": "id, total"}, "options": {"blogname": "old", "rewrite_rules": "migrated"}}
PROMOTED = {"options": {"blogname": "new", "rewrite_rules": "flushed"}}


@dataclass(frozen=True)
class Scenario:
    # Prepares the host, and returns one attempt of the job.
    prepare: Callable
    # The site after the job, and the code of the job's error.
    final: dict
    error: str | None = None
    # Further consistent states that visitors may see on the way.
    intermediate: tuple[dict, ...] = ()
    # Steps whose failure the job only logs.
    optional_steps: tuple[str, ...] = ()
    advances_baseline: bool = False


def paused_change(host):
    host.add_release(PRODUCTION, "rel_2", "new")

    def attempt():
        ctx = host.context()
        if not journal.committed(ctx):
            with write_pause(ctx) as changes:
                changes.save_database()
                host.rows("wp_orders")["first"] += ", changed once"
                changes.switch_release("rel_2")

    return attempt


def deploy(code, broken=lambda host, rehearsal: False):
    def prepare(host):
        host.is_broken = lambda release, rehearsal: release == "rel_2" and broken(host, rehearsal)

        def attempt():
            ctx = host.context()
            if rollout.needs_candidate(ctx):
                with rollout.building(ctx.env, "rel_2"):
                    host.add_release(ctx.env, "rel_2", code)
            assert rollout.roll_out(ctx, "rel_2").rollout.previous_release_id == "rel_1"

        return attempt

    return prepare


def promotion(mode, code, broken=lambda host, rehearsal: False):
    def prepare(host):
        host.is_broken = lambda release, rehearsal: release == "rel_2" and broken(host, rehearsal)
        host.add_site(STAGING, "rel_1", "old")
        recorded = Baseline("job_0", "2030-01-01T00:00:00Z", observe.snapshot(STAGING), observe.snapshot(PRODUCTION))
        baseline.save(STAGING, recorded)
        (Layout(STAGING).current / "index.php").write_text(code)
        (Layout(STAGING).uploads / "logo.png").write_text("new")
        host.rows("wp_options", STAGING)["blogname"] = host.rows("wp_orders", STAGING)["first"] = "new"
        checked = drift.compare(recorded, observe.snapshot(STAGING), observe.snapshot(PRODUCTION))
        params = to_json(promote.Params("rel_2", mode, checked, ("blogname",) if mode is promote.Mode.SETTINGS else ()))
        return lambda: promote.promote(host.context(params))

    return prepare


def rollback_of_promotion(host):
    promotion(promote.Mode.SETTINGS, "new")(host)()
    return lambda: rollback.roll_back(host.context({"release_id": "rel_1"}, job="job_2"))


def when_live(host, rehearsal):
    return not rehearsal


def after_the_pause(host, rehearsal):
    return not rehearsal and not host.paused


SETTINGS, REPLACE = promote.Mode.SETTINGS, promote.Mode.REPLACE
NEW_CODE = OLD | {"code": "new"}
NEW_SCHEMA = OLD | MIGRATED | {"code": "migration"}
REPLACED = NEW_CODE | {"uploads": "new", "options": {"blogname": "new", "rewrite_rules": "old"}, "first order": "new"}
REPLACED |= {"salt": "staging", "data": "staging"}
SCENARIOS = {
    "change under a pause": Scenario(paused_change, NEW_CODE | {"first order": "old, changed once"}),
    "deploy": Scenario(deploy("new"), NEW_CODE),
    "deploy that fails its rehearsal": Scenario(deploy("new", lambda *_: True), OLD, "release_unhealthy"),
    "deploy whose migration fails": Scenario(deploy("migration", when_live), OLD, "release_unhealthy"),
    "promotion": Scenario(promotion(SETTINGS, "new"), NEW_CODE | PROMOTED, advances_baseline=True),
    "promotion that fails when live": Scenario(promotion(SETTINGS, "new", when_live), OLD, "release_unhealthy"),
    "promotion with a migration": Scenario(promotion(SETTINGS, "migration"), NEW_SCHEMA | PROMOTED, advances_baseline=True),
    # The new schema stays, because visitors may have used it.
    "promotion that fails after its pause": Scenario(
        promotion(SETTINGS, "migration", after_the_pause), OLD | MIGRATED, "release_unhealthy", (NEW_SCHEMA | PROMOTED,)
    ),
    "replacement": Scenario(promotion(REPLACE, "new"), REPLACED, advances_baseline=True),
    "replacement that fails when live": Scenario(promotion(REPLACE, "new", when_live), OLD, "health_check_failed"),
    # A rollback is urgent, so it switches the code even if MariaDB is down.
    "rollback": Scenario(rollback_of_promotion, OLD, optional_steps=("commit options",)),
}


class Job:
    def __init__(self, host, scenario):
        self.host, self.scenario = host, scenario
        self.attempt = scenario.prepare(host)
        self.initial, self.start = host.site(), host.image()
        self._checked, self._retried = set(), set()

    def run(self):
        """Returns the code of the error, or None."""
        try:
            self.attempt()
        except StepError as error:
            return error.code
        return None

    def crash_images(self, action, power_failures=False):
        """Runs `action` once. Returns each distinct state that a crash can leave, with the step that it precedes."""
        images = {}

        def record(step, error=None):
            images.setdefault(self.host.image(), f"killed before {step}")
            if power_failures:
                images.setdefault(self.host.image_after_power_failure(), f"power failure before {step}")

        with self.host.running(record, track_syncs=power_failures):
            action()
            record("the end")
        return images

    def check_recovery(self, image, where):
        if image in self._checked:
            return
        self._checked.add(image)
        host = self.host
        with explained(where):
            host.restore(image)
            ordered = host.visit("before recovery")
            host.fire_timer()
            assert not host.paused
            assert not host.timer_enabled
            assert host.site() in (self.initial, self.scenario.final, *self.scenario.intermediate)
            assert host.cached_page in (None, host.page())
            assert not ordered or "before recovery" in host.rows("wp_orders")
            assert not list(Layout(PRODUCTION).state.glob("journal*"))

    def check_retry(self, image, where):
        """The next attempt may start before the timer fires."""
        if image in self._retried:
            return
        self._retried.add(image)
        host = self.host
        with explained(where + ", then retried"):
            host.restore(image)
            # An order before the switch would rightly block a replacement.
            ordered = host.site() == self.scenario.final != self.initial and host.visit("before the retry")
            assert self.run() == self.scenario.error
            assert host.site() == self.scenario.final
            assert not host.paused
            assert not ordered or "before the retry" in host.rows("wp_orders")
            assert not (Layout(PRODUCTION).root / "incoming").exists()
            assert set(host.mariadb.databases) <= {Layout(env).database for env in (PRODUCTION, STAGING)}
            if self.scenario.error:
                assert [path.name for path in Layout(PRODUCTION).releases.iterdir()] == [releases.current(PRODUCTION)]
            elif self.scenario.advances_baseline:
                assert baseline.load(STAGING).target.files == observe.snapshot(PRODUCTION).files


@contextmanager
def explained(where):
    try:
        yield
    except Exception as error:
        error.add_note(where)
        raise


@pytest.mark.parametrize("scenario", SCENARIOS)
def test_an_interruption_at_any_step_leaves_a_consistent_site(host, scenario):
    # One test for all kinds of interruption, because they lead to many of the same states, and each is checked once.
    job = Job(host, SCENARIOS[scenario])
    crash_at_every_step(job)
    interrupt_at_every_step(job, cancel)
    interrupt_at_every_step(job, fail)


def crash_at_every_step(job):
    images = job.crash_images(job.run, power_failures=True)
    assert job.host.site() == job.scenario.final
    assert len(images) > 10
    for image, where in images.items():
        job.check_recovery(image, where)
        job.check_retry(image, where)
        job.host.restore(image)
        if job.host.timer_enabled:
            for again, later in job.crash_images(job.host.fire_timer).items():
                job.check_recovery(again, f"{where}, and recovery was {later}")


def cancel(error):
    signal.raise_signal(signal.SIGTERM)


def fail(error):
    if error:
        raise error


def interrupt_at_every_step(job, interrupt):
    for number in itertools.count(1):
        steps = []

        def on_step(step, error, steps=steps, number=number):
            steps.append(step)
            if len(steps) == number and not (interrupt is fail and step.startswith(job.scenario.optional_steps)):
                interrupt(error)

        job.host.restore(job.start)
        with job.host.running(on_step):
            try:
                job.run()
                cancelled = False
            except (Cancelled, OSError) as error:
                cancelled = isinstance(error, Cancelled)
        if len(steps) < number:
            break
        image, where = job.host.image(), f"{interrupt.__name__} at {steps[number - 1]}"
        with explained(where):
            # A cancelled step cleans up without the timer, and never reports a committed change as cancelled.
            assert interrupt is fail or not job.host.paused
            assert not cancelled or job.host.site() == job.initial
        job.check_recovery(image, where)
        job.check_retry(image, where)
    assert number > 10
