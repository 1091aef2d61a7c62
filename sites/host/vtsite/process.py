"""Runs programs by argument list, with a clean environment, as root or as an environment's user."""

import os
import pwd
import signal
import subprocess
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

from vtsite.errors import StepError, disk_full, mentions_full_disk

Argv = Sequence[str | Path]
Stream = IO[bytes] | int

MAX_ERROR_CHARACTERS = 1500


@dataclass(frozen=True)
class Completed:
    returncode: int
    stdout: str
    stderr: str


def run(
    argv: Argv,
    user: str | None = None,
    input: str | bytes | None = None,
    timeout: float | None = 600,
    *,
    check: bool = True,
    cwd: Path | None = None,
    env: Mapping[str, str] | None = None,
    stdin: Stream = subprocess.DEVNULL,
    stdout: Stream = subprocess.PIPE,
) -> Completed:
    """Runs a program to its end. Raises StepError (command_timeout; with `check` also command_failed or disk_full)."""
    data = input.encode() if isinstance(input, str) else input
    with spawn(argv, user, cwd=cwd, env=env, stdin=stdin if data is None else subprocess.PIPE, stdout=stdout, stderr=subprocess.PIPE) as child:
        try:
            output, errors = child.communicate(data, timeout)
        except subprocess.TimeoutExpired as expired:
            raise _timed_out(argv, expired) from None
    completed = Completed(child.returncode, (output or b"").decode(errors="replace"), errors.decode(errors="replace"))
    if check and completed.returncode != 0:
        raise failure(argv, completed.returncode, completed.stderr or completed.stdout)
    return completed


@contextmanager
def background(
    argv: Argv,
    user: str,
    timeout: float,
    *,
    accepted: Collection[int] = (0,),
    stdin: Stream = subprocess.DEVNULL,
    stdout: Stream = subprocess.DEVNULL,
) -> Iterator[None]:
    """Runs a program concurrently with the block. Leaving the block waits for it and raises as `run` does; an exception kills it."""
    # Not a pipe, which would block the program once it is full.
    with open(os.memfd_create("errors"), "w+b") as errors:
        with spawn(argv, user, stdin=stdin, stdout=stdout, stderr=errors) as child:
            yield
            try:
                child.wait(timeout)
            except subprocess.TimeoutExpired as expired:
                raise _timed_out(argv, expired) from None
        if child.returncode not in accepted:
            errors.seek(0)
            raise failure(argv, child.returncode, errors.read().decode(errors="replace"))


@contextmanager
def spawn(
    argv: Argv,
    user: str | None = None,
    *,
    cwd: Path | None = None,
    env: Mapping[str, str] | None = None,
    stdin: Stream = subprocess.DEVNULL,
    stdout: Stream = subprocess.DEVNULL,
    stderr: Stream = subprocess.DEVNULL,
) -> Iterator["subprocess.Popen[bytes]"]:
    """Starts a program for streaming. Leaving the block closes its pipes and waits for it; an exception kills its process group first."""
    variables = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", "LC_ALL": "C.UTF-8", "HOME": "/root"}
    identity: dict[str, Any] = {}
    if user is not None:
        account = pwd.getpwnam(user)
        variables |= {"HOME": account.pw_dir, "USER": user}
        identity = {"user": account.pw_uid, "group": account.pw_gid, "extra_groups": os.getgrouplist(user, account.pw_gid)}
    variables |= env or {}
    with subprocess.Popen(
        argv, stdin=stdin, stdout=stdout, stderr=stderr, cwd=cwd or "/", env=variables, umask=0o022, start_new_session=True, **identity
    ) as child:
        try:
            yield child
        except BaseException:
            with suppress(ProcessLookupError):
                os.killpg(child.pid, signal.SIGKILL)
            raise


def failure(argv: Argv, returncode: int, output: str) -> StepError:
    if mentions_full_disk(output):
        return disk_full()
    return StepError("command_failed", f"{Path(argv[0]).name} exited with status {returncode}: {output.strip()[-MAX_ERROR_CHARACTERS:]}")


def _timed_out(argv: Argv, expired: subprocess.TimeoutExpired) -> StepError:
    return StepError("command_timeout", f"{Path(argv[0]).name} did not finish within {expired.timeout:g} seconds")
