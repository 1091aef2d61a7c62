"""Reports what php/htaccess cannot apply. The files are parsed by that code, as the environment's user."""

import json
from collections.abc import Mapping
from pathlib import Path

from vtsite import php_versions, process
from vtsite.layout import PACKAGE, Layout
from vtsite.model import Env


def problems(env: Env, files: Mapping[str, Path]) -> list[str]:
    """Returns one message for each file that has any. `files` has the paths by their names in messages."""
    paths = b"".join(bytes(path) + b"\0" for path in files.values())
    argv = [php_versions.program(env), str(PACKAGE / "php/htaccess/report.php")]
    report = json.loads(process.run(argv, Layout(env).user, paths, timeout=120).stdout)
    return [f"{name}: {'; '.join(found)}" for name, found in zip(files, report, strict=True) if found]
