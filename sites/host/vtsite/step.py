"""Declares what the server can call: steps of a job, short queries, and streams."""

import importlib
import re
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO, TypeVar

from vtsite import files
from vtsite.errors import StepError
from vtsite.layout import PACKAGE, job_directory
from vtsite.model import Env, Job, Request, from_json

T = TypeVar("T")


class Context:
    """The request, and the job's log and directories."""

    def __init__(self, request: Request, log: Callable[[str], None]) -> None:
        self.request = request
        self.settings = request.settings
        self.log = log
        # A step that found nothing to do sets this to False, and the job's timeline shows it as "ok" instead of "changed".
        self.changed = True

    @property
    def job(self) -> Job:
        return _required(self.request.job, "job")

    @property
    def env(self) -> Env:
        return _required(self.request.env, "env")

    @property
    def source(self) -> Env:
        return _required(self.request.source, "source")

    @property
    def inbox(self) -> Path:
        """Files that the server sent for this job. Only root can read them: pass an open file to a process of the site's user."""
        return files.directory(job_directory(self.job.id) / "inbox")

    @property
    def work(self) -> Path:
        """A root-only directory that is retained across the job's attempts."""
        return files.directory(job_directory(self.job.id) / "work")

    def params(self, kind: type[T]) -> T:
        try:
            return from_json(kind, self.request.params)
        except ValueError as error:
            raise StepError("invalid_request", f"invalid parameters: {error}") from None


Handler = Callable[[Context], object]
StreamHandler = Callable[[Context, BinaryIO], None]
H = TypeVar("H", bound=Handler)
S = TypeVar("S", bound=StreamHandler)
F = TypeVar("F", bound=Callable[..., object])

_handlers: dict[tuple[str, str], Callable[..., object]] = {}


def step(name: str) -> Callable[[H], H]:
    """Declares a step of a job. It runs detached from the SSH connection, and must converge when it is run again."""
    return lambda handler: _register("step", name, handler)


def query(name: str) -> Callable[[H], H]:
    """Declares a short request that runs outside the job queue."""
    return lambda handler: _register("query", name, handler)


def stream(name: str) -> Callable[[S], S]:
    """Declares a request that answers with bytes: `def f(ctx, out)`."""
    return lambda handler: _register("stream", name, handler)


def find(kind: str, name: str) -> Callable[..., object]:
    """Imports only the module that declares the handler, because start-up time is most of the cost of a query."""
    declaration = re.compile(rf'^@{kind}\("{re.escape(name)}"\)$', re.MULTILINE)
    for source in sorted(PACKAGE.rglob("*.py")):
        if declaration.search(source.read_text(encoding="utf-8")):
            importlib.import_module(".".join(source.relative_to(PACKAGE.parent).with_suffix("").parts))
            return _handlers[kind, name]
    raise StepError("host_outdated", f"vt-site on this host has no {kind} named {name}", "update the host: vt sites hosts provision HOST --wait")


def _register(kind: str, name: str, handler: F) -> F:
    _handlers[kind, name] = handler
    return handler


def _required(value: T | None, name: str) -> T:
    if value is None:
        raise StepError("invalid_request", f"the request has no {name}")
    return value
