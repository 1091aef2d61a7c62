"""WP-CLI, for users. Jobs do not depend on it."""

import base64
import hashlib
import json
import os
import selectors
import subprocess
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO

from vtsite import downloads, process, releases, wordpress
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.step import Context, step, stream

PROGRAM = Path("/usr/local/bin/wp")
TIMEOUT_SECONDS = 3600
# An empty frame is written this often, so that the command is stopped when the client has disconnected.
HEARTBEAT_SECONDS = 5


@dataclass(frozen=True)
class Command:
    args: tuple[str, ...]
    # Base64.
    stdin: str = field(default="", repr=False)


@step("wp_cli_install")
def install(ctx: Context) -> None:
    url, checksum = ctx.settings.wp_cli_url, ctx.settings.wp_cli_sha256
    ctx.changed = False
    if url is None or (PROGRAM.exists() and _sha256(PROGRAM) == checksum):
        return
    partial = PROGRAM.with_name(".wp.partial")
    try:
        downloads.fetch(url, partial)
        if (actual := _sha256(partial)) != checksum:
            raise StepError("checksum_mismatch", f"{url} has the SHA-256 checksum {actual}, not {checksum}")
        partial.chmod(0o755)
        partial.replace(PROGRAM)
        ctx.changed = True
    except StepError as error:
        ctx.log(f"warning: WP-CLI was not installed, which affects only `vt sites wp`: {error.message}")
    finally:
        partial.unlink(missing_ok=True)


# The second name makes a host whose version would ignore the input refuse the command.
@stream("wp")
@stream("wp_with_input")
def run(ctx: Context, out: BinaryIO) -> None:
    """Writes one JSON object per line: `stdout` or `stderr` with base64 data, and finally `exit_code`."""
    env, layout = ctx.env, Layout(ctx.env)
    if not PROGRAM.exists():
        raise StepError("wp_cli_missing", f"WP-CLI is not installed on the host of {env.label}; provisioning downloads it")
    if layout.pause_flag.exists():
        raise StepError("write_pause", f"a job has paused writes to {env.label}", "try again when it has finished", transient=True)
    command = ctx.params(Command)
    argv = [*wordpress.php(env), str(PROGRAM), *command.args]
    release = layout.release(releases.require_current(env))
    _send(out, {})
    with open(os.memfd_create("input"), "w+b") as stdin:
        stdin.write(base64.b64decode(command.stdin))
        stdin.seek(0)
        pipe = subprocess.PIPE
        with process.spawn(argv, layout.user, cwd=release, env={"PAGER": "cat"}, stdin=stdin, stdout=pipe, stderr=pipe) as child:
            _relay(child, out)
    if child.returncode != 0 and (hint := config_hint(command.args, layout.custom_config)):
        _send(out, {"stderr": base64.b64encode(hint.encode()).decode()})
    _send(out, {"exit_code": child.returncode if child.returncode >= 0 else 128 - child.returncode})


def config_hint(args: tuple[str, ...], custom_config: Path) -> str | None:
    """Explains the failure of a command that tried to change wp-config.php."""
    match [arg for arg in args if not arg.startswith("-")]:
        case ["config", "set" | "delete" | "edit" as verb, *_] if not any(arg.startswith("--config-file") for arg in args):
            flags = f"--config-file={custom_config}{' --anchor=EOF' if verb == 'set' else ''}"
            return f"hint: vt manages wp-config.php. Your own constants are in {custom_config.name}; to change them, add {flags}\n"
        case ["config", "create" | "shuffle-salts", *_]:
            return "hint: vt manages wp-config.php and its salts. To end a user's sessions, run: wp user session destroy USER --all\n"
    return None


def _relay(child: "subprocess.Popen[bytes]", out: BinaryIO) -> None:
    assert child.stdout and child.stderr
    deadline = time.monotonic() + TIMEOUT_SECONDS
    with selectors.DefaultSelector() as selector:
        selector.register(child.stdout, selectors.EVENT_READ, "stdout")
        selector.register(child.stderr, selectors.EVENT_READ, "stderr")
        while selector.get_map():
            if time.monotonic() > deadline:
                raise StepError("command_timeout", f"WP-CLI did not finish within {TIMEOUT_SECONDS // 60} minutes", "run long commands over SSH")
            frame: dict[str, object] = {}
            for key, _ in selector.select(HEARTBEAT_SECONDS):
                if data := os.read(key.fd, 1 << 14):
                    frame[key.data] = base64.b64encode(data).decode()
                else:
                    selector.unregister(key.fileobj)
            _send(out, frame)


def _send(out: BinaryIO, frame: dict[str, object]) -> None:
    out.write(json.dumps(frame).encode() + b"\n")
    out.flush()


def _sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()
