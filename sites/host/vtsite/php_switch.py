"""Changes the PHP version of a live environment.

The new pools start beside the old ones, and get only the health check's requests. Visitors follow if it passes.
"""

from dataclasses import dataclass

from vtsite import environment, health, php_versions, services
from vtsite.errors import StepError
from vtsite.step import Context


@dataclass(frozen=True)
class Retained:
    """The server returns the setting to this value, so that later jobs do not try the version again."""

    php_version: str | None


def switch(ctx: Context) -> bool:
    """Call it after environment.configure. Returns whether the version has changed."""
    env = ctx.env
    old, new = php_versions.in_use(env).php.version, php_versions.normalized(env).php.version
    if old == new:
        php_versions.record(env)
        return False
    before, after = (version or services.default_php_version() for version in (old, new))
    try:
        _check(ctx, after)
        php_versions.record(env)
    except StepError as error:
        if error.transient:
            raise
        message = f"{env.label} stays on PHP {before}: {error.message}"
        raise StepError("php_switch_failed", message, error.fix, result=Retained(php_versions.recorded(env))) from None
    finally:
        environment.configure(env)
    ctx.log(f"switched {env.label} from PHP {before} to {after}")
    return True


def _check(ctx: Context, version: str) -> None:
    if not php_versions.is_installed(version):
        ctx.log(f"installing PHP {version}")
    environment.start_php_trial(ctx.env)
    ctx.log(f"checking {ctx.env.label} on PHP {version}")
    report = health.check(ctx.env)
    if not report.healthy:
        fix = f"update or deactivate the code that fails, and try again; see the PHP log: vt sites logs {ctx.env.label}"
        raise StepError("health_check_failed", f"the health check failed on PHP {version}: {report.summary}", fix)
