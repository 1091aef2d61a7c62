"""Runs PHP commands inside WordPress, and fetches WordPress itself."""

import json
import secrets
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from urllib.parse import quote

from vtsite import downloads, php_versions, process
from vtsite.errors import StepError
from vtsite.layout import PACKAGE, Layout, checked_name
from vtsite.model import Env, Settings, to_json


def call(
    env: Env,
    command: str,
    args: Mapping[str, object] | None = None,
    release: str | None = None,
    *,
    timeout: float = 300,
    extensions: bool = True,
    installing: bool = False,
    admin: bool = False,
    rehearsal: bool = False,
) -> Any:
    """Runs php/commands/<command>.php as the environment's user, and returns its result.

    The file returns a function that takes the arguments as an array and returns a value for JSON. It reports an expected failure by
    throwing Vt\\CommandError(code, message, fix) or by returning a WP_Error. Any other failure is a StepError with the code wordpress_error.
    The site's code runs in the same process, so the result is untrusted.

    `extensions=False` skips plugins and the theme, `installing` defines WP_INSTALLING, and `admin` defines WP_ADMIN. `rehearsal` selects
    the copy of the database that rehearsal.py creates.
    """
    layout = Layout(env)
    root = layout.release(release) if release else layout.current.resolve()
    # Plugins print warnings and other text, so the answer is the line that follows this marker.
    marker = secrets.token_hex(16)
    request = {"command": checked_name(command), "args": to_json(dict(args or {})), "url": env.url, "marker": marker}
    options = {"extensions": extensions, "installing": installing, "admin": admin}
    argv = [*php(env), str(PACKAGE / "php/call.php")]
    variables = {"VT_REHEARSAL": "1"} if rehearsal else None
    completed = process.run(argv, layout.user, json.dumps(request | options), timeout, check=False, cwd=root, env=variables)
    _, found, answer = completed.stdout.rpartition(marker)
    if not found:
        output = (completed.stderr or completed.stdout).strip()[-process.MAX_ERROR_CHARACTERS :]
        raise StepError("wordpress_error", f"PHP exited with status {completed.returncode} during {command}: {output}")
    outcome = json.loads(answer.partition("\n")[0])
    if error := outcome.get("error"):
        raise StepError(str(error["code"]), str(error["message"]), error.get("fix") or f"see the PHP log: vt sites logs {env.label}")
    return outcome["result"]


def php_settings(env: Env) -> dict[str, str]:
    """The php.ini settings that apply to web requests, cron and commands alike."""
    layout = Layout(env)
    settings = {"memory_limit": f"{env.php.memory_mb}M", "log_errors": "1", "error_log": str(layout.php_log), "sys_temp_dir": str(layout.tmp)}
    return settings if env.mail else settings | {"sendmail_path": "/bin/true"}


def php(env: Env) -> list[str]:
    """The command line of the PHP CLI. Maintenance commands need more memory than a small site's requests."""
    settings = php_settings(env) | {"memory_limit": f"{max(env.php.memory_mb, 256)}M"}
    return [php_versions.program(env), *(f"-d{name}={value}" for name, value in settings.items())]


def latest_version(settings: Settings) -> str:
    offers = downloads.fetch_json(f"{settings.wordpress_api_url.rstrip('/')}/core/version-check/1.7/")["offers"]
    return str(offers[0]["version"])


def download_core(settings: Settings, version: str, target: Path) -> Path:
    """Downloads a release as a zip file whose top directory is `wordpress`."""
    return downloads.fetch(f"{settings.wordpress_downloads_url.rstrip('/')}/release/wordpress-{quote(version, safe='')}.zip", target)


def unpack_core(env: Env, archive: Path, release_dir: Path) -> None:
    """Extracts a file from `download_core` into an empty release directory."""
    user = Layout(env).user
    with open(archive, "rb") as file:
        process.run(["python3", "-I", PACKAGE / "unzip_core.py", release_dir], user, stdin=file)
