"""Brings a provisioned host and all its environments to the configuration of this version.

The server runs this step on each host whose recorded revision is lower than the one in the file `revision`. Increase that number
with any change to a template that existing environments must receive.
"""

import os

from vtsite import environment, files, htaccess, php_versions, process_privacy, proxies, services
from vtsite.errors import StepError
from vtsite.layout import CONFIG, PACKAGE, Layout
from vtsite.model import Env
from vtsite.step import Context, step


@step("host_update")
def update(ctx: Context) -> None:
    ctx.changed = False
    revision, failures = (PACKAGE / "revision").read_text(), []
    if files.read(CONFIG / "revision") != revision:
        # PHP caches where the link to this package leads, and the new configuration relies on the new PHP code.
        for version in {None, *(php_versions.in_use(spec.env).php.version for spec in environment.all_saved())}:
            if version is None or php_versions.is_installed(version):
                with files.lock(services.fpm(version).unit):
                    services.fpm(version).reload()
        php_versions.pin_default()
    for env in (spec.env for spec in environment.all_saved()):
        # Without a server block, the environment is partly created or partly deleted.
        if not (services.nginx().directory / f"{Layout(env).user}.conf").exists():
            continue
        try:
            if environment.configure(env):
                ctx.changed = True
                ctx.log(f"updated the configuration of {env.label}")
                _report_rules(ctx, env)
        except StepError as error:
            ctx.log(f"warning: the configuration of {env.label} was not updated: {error.message}")
            failures.append(error)
    ctx.changed |= proxies.configure(ctx.settings.trusted_proxies)
    ctx.changed |= process_privacy.configure()
    if failures:
        raise failures[0]
    ctx.changed |= files.write(CONFIG / "revision", revision, 0o644)


def _report_rules(ctx: Context, env: Env) -> None:
    """These two files can close a whole site, or lock out its administrators."""
    present = {name: path for name in (".htaccess", "wp-admin/.htaccess") if os.path.isfile(path := Layout(env).current / name)}
    for problem in htaccess.problems(env, present) if present else ():
        ctx.log(f"warning: {env.label}: {problem}")
