"""The write pause: PHP requests get 503 with Retry-After and cron does not start, so that only the job writes to the database."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from vtsite import files, in_flight, journal, process
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.step import Context

DRAIN_SECONDS = 30


@contextmanager
def write_pause(ctx: Context, name: str = "change") -> Iterator[journal.Transaction]:
    """A transaction under a write pause. The block starts when every earlier request has ended.

        if not journal.committed(ctx):
            with write_pause(ctx) as changes:
                changes.save_database()
                ...
                health.require(ctx.env)

    The pause is lifted, and the caches are cleared, however the block or the process ends.
    """
    layout = Layout(ctx.env)
    with journal.transaction(ctx, name) as changes:
        files.write(layout.pause_flag, ctx.job.id, 0o644)
        ctx.log("started a write pause")
        drain(ctx.env, ctx.log)
        yield changes


def drain(env: Env, log: Callable[[str], None]) -> None:
    """Waits for the requests and the cron run that started before the pause flag was written."""
    if stopped := in_flight.drain(env, DRAIN_SECONDS):
        log(f"stopped {stopped} PHP processes that were still running after {DRAIN_SECONDS} seconds")
    # A cron run may have passed its start condition without having started PHP yet.
    process.run(["systemctl", "stop", Layout(env).cron_service], check=False)
