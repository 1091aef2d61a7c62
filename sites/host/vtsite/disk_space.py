"""Checks for free space before large writes. A full disk would stop MariaDB, and with it every site on the host."""

import shutil
from dataclasses import dataclass
from pathlib import Path

from vtsite import database, process
from vtsite.archive import DEFAULT_LIMITS
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.step import Context, query

DATABASES = Path("/var/lib/mysql")


def require(directory: Path, size: int, purpose: str) -> None:
    free, needed = shutil.disk_usage(directory).free, size + DEFAULT_LIMITS.reserved_bytes
    if free < needed:
        message = f"the site host's disk is too full to {purpose}: {directory} has {free >> 20} MiB free, and {needed >> 20} MiB are needed"
        raise StepError("disk_full", message, "free disk space on the host or enlarge its disk, then try again")


def holds_databases(directory: Path) -> bool:
    """Whether the directory is on MariaDB's file system."""
    return directory.stat().st_dev == DATABASES.stat().st_dev


def of_tree(directory: Path) -> int:
    # du fails when a file is deleted meanwhile, but still prints the total.
    total = process.run(["du", "--summarize", "--block-size=1", directory], check=False).stdout.split()
    return int(total[0]) if total else 0


def of_database(env: Env) -> int:
    with database.as_env(env) as connection:
        total = "SELECT COALESCE(SUM(data_length + index_length), 0) FROM information_schema.tables WHERE table_schema = DATABASE()"
        return int(database.execute(connection, total)[0][0])


@dataclass(frozen=True)
class DataSize:
    size_bytes: int


@query("data_size")
def data_size(ctx: Context) -> DataSize:
    """The server extends a job's time limits by this size."""
    layout = Layout(ctx.env)
    return DataSize(of_database(ctx.env) + of_tree(layout.uploads) + of_tree(layout.current.resolve()))
