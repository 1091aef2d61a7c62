"""Brings a provisioned host and all its environments to the configuration of this version.

The server runs this step on each host whose recorded revision is lower than the one in the file `revision`. Increase that number
with any change to a template that existing environments must receive.
"""

from vtsite import environment, files, process_privacy, proxies, services
from vtsite.errors import StepError
from vtsite.layout import CONFIG, PACKAGE, Layout
from vtsite.step import Context, step


@step("host_update")
def update(ctx: Context) -> None:
    ctx.changed = False
    failures = []
    for env in (spec.env for spec in environment.all_saved()):
        # Without a server block, the environment is partly created or partly deleted.
        if not (services.nginx().directory / f"{Layout(env).user}.conf").exists():
            continue
        try:
            if environment.configure(env):
                ctx.changed = True
                ctx.log(f"updated the configuration of {env.label}")
        except StepError as error:
            ctx.log(f"warning: the configuration of {env.label} was not updated: {error.message}")
            failures.append(error)
    ctx.changed |= proxies.configure(ctx.settings.trusted_proxies)
    ctx.changed |= process_privacy.configure()
    if failures:
        raise failures[0]
    ctx.changed |= files.write(CONFIG / "revision", (PACKAGE / "revision").read_text(), 0o644)
