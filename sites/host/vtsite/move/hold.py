"""The write pause of a move. Unlike that of a transaction, it outlasts the step that starts it.

A hold is temporary: the pause flag is a link to a file that a timer or a restart of the host deletes, so the site resumes if the server dies.
A seal is permanent. It marks a copy that may no longer be the site, and only the server can tell whether it is.
"""

from pathlib import Path

from vtsite import files, journal, pause, process
from vtsite.errors import StepError
from vtsite.layout import Layout, checked_name
from vtsite.model import Env
from vtsite.step import Context

HOLDS = Path("/run/vt-site-holds")
_SEALED = "sealed"


def begin(ctx: Context, seconds: int) -> None:
    """Returns when every earlier request has ended."""
    journal.resolve(ctx.env, ctx.log)
    hold = _hold_file(ctx, ctx.env)
    files.directory(HOLDS, 0o755)
    files.write(hold, ctx.job.id, 0o644)
    process.run(["systemd-run", "--quiet", "--collect", f"--on-active={seconds}", "--timer-property=AccuracySec=1s", "rm", "-f", hold])
    files.link(Layout(ctx.env).pause_flag, str(hold))
    ctx.log(f"started a write pause on {ctx.env.label}")
    pause.drain(ctx.env, ctx.log)


def seal_held(ctx: Context, env: Env) -> None:
    """Makes the hold of this attempt permanent. Fails if it has ended, because the site may then have writes that were not copied."""
    flag, hold = Layout(env).pause_flag, _hold_file(ctx, env)
    if flag.is_symlink() and flag.readlink() == hold:
        seal(env)
        # Checked after the seal, so that the timer cannot end the hold between the two.
        if hold.exists():
            return
    raise StepError("pause_expired", f"the write pause of {env.label} ended before the copy was complete", transient=True)


def seal(env: Env) -> None:
    files.write(Layout(env).pause_flag, _SEALED, 0o644)


def is_sealed(env: Env) -> bool:
    return files.read(Layout(env).pause_flag) == _SEALED


def is_held_or_sealed(env: Env) -> bool:
    return Layout(env).pause_flag.is_symlink() or is_sealed(env)


def lift(env: Env) -> None:
    layout = Layout(env)
    layout.pause_flag.unlink()
    files.sync_directory(layout.root)


def _hold_file(ctx: Context, env: Env) -> Path:
    return HOLDS / f"{checked_name(env.id)}-{ctx.job.sequence}"
