"""The health check. Its requests go through nginx's private bypass, so they skip the page cache, basic auth and a write pause."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from urllib.parse import urlsplit

import pymysql

from vtsite import database, environment, network, php_errors, probes, releases
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.probes import Expect, Probe
from vtsite.step import Context, step

MAX_FINDINGS = 5


@dataclass(frozen=True)
class Finding:
    check: str
    message: str


@dataclass(frozen=True)
class Report:
    release_id: str
    findings: tuple[Finding, ...] = ()
    timed_out: bool = False
    slowest_seconds: float = 0
    # Queries for missing tables or columns. Some working sites have them, so only new ones count against a change.
    schema_errors: tuple[str, ...] = ()

    @property
    def healthy(self) -> bool:
        return not self.findings

    @property
    def summary(self) -> str:
        return "; ".join(f"{finding.check}: {finding.message}" for finding in self.findings) or "healthy"


def check(env: Env, release: str | None = None, *, rehearsal: bool = False, timeout: float | None = None, subsites: bool = True) -> Report:
    """Checks a release, by default the current one, and stops at the first probe that fails. `rehearsal` selects the database's copy."""
    release = release or releases.require_current(env)
    offset = php_errors.end(env)
    # A fatal error that visitors or bots were already causing is not a finding, unless a probe fails too.
    known = () if rehearsal else php_errors.since(env, release, 0).fatal
    headers = {"X-Vt-Bypass": Layout(env).bypass_token, "X-Vt-Release": release} | ({"X-Vt-Rehearsal": "1"} if rehearsal else {})
    findings, timed_out, slowest = [] if rehearsal else _check_database(env), False, 0.0
    try:
        of_network = [] if findings or not subsites else _network_probes(env, rehearsal)
    except StepError as error:
        of_network, findings = [], [Finding("database", error.message)]
    for probe in (*probes.STANDARD, *of_network, *(Probe(path, path, Expect.PAGE) for path in env.health_paths)):
        if findings:
            break
        started = time.monotonic()
        identity = {"X-Vt-Administrator": "1"} if probe.as_administrator else {}
        # nginx may not serve a subsite's hostname yet, so the request names it only to WordPress.
        identity |= {"Host": urlsplit(env.url).netloc, "X-Vt-Origin": probe.origin} if probe.origin else {}
        try:
            response = probes.fetch(probe.origin or env.url, probe.path, headers | identity, timeout or env.php.max_execution_seconds + 10)
            problem = probes.problem(probe.expect, response)
            known = () if response.ended_during_shutdown else known
        except probes.NoResponse as error:
            problem, timed_out = str(error), error.timed_out
        slowest = max(slowest, time.monotonic() - started)
        findings += [Finding(probe.name, problem)] if problem else []
    errors = php_errors.since(env, release, offset)
    findings += [Finding("PHP log", message) for message in errors.fatal if message not in known or findings]
    return Report(release, tuple(findings[:MAX_FINDINGS]), timed_out, round(slowest, 3), errors.schema)


@dataclass(frozen=True)
class Health:
    release_id: str
    healthy: bool
    findings: tuple[Finding, ...]

    @staticmethod
    def of(report: Report) -> "Health":
        return Health(report.release_id, report.healthy, report.findings)


@dataclass(frozen=True)
class Result:
    health: Health


def require(env: Env, warn: Callable[[str], None] | None = None) -> Report:
    """Checks the current release. Raises StepError with the code health_check_failed. With `warn`, only a network's main site must pass."""
    report = check(env)
    if not report.healthy and warn and (spec := environment.saved(env.id)) and spec.network:
        of_network, report = report, check(env, subsites=False)
        if report.healthy:
            warn(f"the main site works, but the network fails its health check: {of_network.summary}")
    if not report.healthy:
        message = f"{env.label} failed its health check: {report.summary}"
        raise StepError("health_check_failed", message, f"see the PHP log: vt sites logs {env.label}", result=Result(Health.of(report)))
    return report


@step("health_check")
def health_check(ctx: Context) -> Result:
    """Reports without failing: the job has done its work whatever it finds."""
    report = check(ctx.env)
    ctx.log(f"release {report.release_id}: {report.summary}")
    ctx.changed = False
    return Result(Health.of(report))


def _network_probes(env: Env, rehearsal: bool) -> list[Probe]:
    spec = environment.saved(env.id)
    if not spec or not spec.network:
        return []
    return probes.of_network(network.subsites(env, spec.table_prefix, database.scratch_name(env, "rehearsal") if rehearsal else None))


def _check_database(env: Env) -> list[Finding]:
    options = database.quote(environment.table_prefix(env) + "options")
    try:
        with database.as_env(env) as connection:
            installed = database.execute(connection, f"SELECT 1 FROM {options} WHERE option_name = 'siteurl'")
    except StepError as error:
        return [Finding("database", error.message)]
    except pymysql.MySQLError as error:
        return [Finding("database", str(error.args[-1]))]
    return [] if installed else [Finding("database", "the option siteurl is missing")]
