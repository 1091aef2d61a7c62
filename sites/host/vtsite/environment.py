"""Creates, configures and removes an environment: its Linux user, directories, database, FPM pool, server block and cron timer."""

import base64
import hashlib
import pwd
from dataclasses import replace
from pathlib import Path

from vtsite import (
    certificates,
    credentials,
    custom_config,
    database,
    files,
    mail,
    network,
    object_cache,
    outbound,
    page_cache,
    php_versions,
    process,
    render,
    services,
)
from vtsite.layout import NGINX_USER, SITE_USERS_GROUP, STATE, Layout, checked_name
from vtsite.model import Env
from vtsite.render import Spec

UNITS = Path("/etc/systemd/system")
# How long the pools of the previous PHP version remain for the requests that nginx accepted before a switch.
MAX_DRAIN_SECONDS = 120


def configure(env: Env, table_prefix: str | None = None, charset: str | None = None) -> bool:
    """Converges the host to `env`, and returns whether anything differed. The table prefix and character set default to their last values.

    An environment that has a release retains its PHP version; php_switch.py changes that.
    """
    render.validate(Spec(env))
    if not Layout(env).current.is_symlink():
        files.directory(Layout(env).state)
        php_versions.record(env)
    env = php_versions.in_use(env)
    layout = Layout(env)
    previous = saved(env.id)
    defaults = previous or Spec(env)
    spec = Spec(env, defaults.table_prefix if table_prefix is None else table_prefix, charset or defaults.charset)
    render.validate(spec)
    secrets = credentials.ensure(env)
    if previous is None:
        # Saved first, so that deleting the site also finds an environment that was only partly created.
        files.save(layout.state / "spec.json", spec)
    _create_user(layout)
    _create_directories(layout)
    database.ensure(env)
    spec = replace(spec, network=network.of(env, spec.table_prefix))
    if env.object_cache:
        object_cache.enable(env)
    changes = [
        outbound.configure(env),
        mail.block(layout.user, not env.mail),
        files.write(layout.shared / "my.cnf", f"[client]\nuser={layout.user}\npassword={secrets.database_password}\n", 0o640, group=layout.user),
        files.write(layout.wp_config, render.wp_config(spec, secrets), 0o640, group=layout.user),
        files.write(layout.authorized_keys, "".join(f"{key}\n" for key in env.ssh_keys), 0o644),
        files.write(layout.htpasswd, _htpasswd(secrets.basic_auth_password), 0o640, group=NGINX_USER),
        _install_pools(env),
        _install_server_block(env, spec.network),
        _configure_cron(env, env.cron, spec.network),
    ]
    _link_php(env)
    _remove_pools(env, keep=env.php.version or services.default_php_version())
    if defaults.env.object_cache and not env.object_cache:
        object_cache.disable(env)
    if any(changes):
        object_cache.flush(env)
        page_cache.purge(env)
    files.save(layout.state / "spec.json", spec)
    return any(changes)


def start_php_trial(env: Env) -> None:
    """Sends health checks to the PHP version that `env` names, until the next `configure`. Visitors stay on the version in use."""
    candidate = php_versions.normalized(env)
    _install_pools(candidate)
    _install_server_block(php_versions.in_use(env), (saved(env.id) or Spec(env)).network, Layout(candidate).fpm_socket)


def saved(env_id: str) -> Spec | None:
    """The last configuration that was applied."""
    return files.load(STATE / "envs" / checked_name(env_id) / "spec.json", Spec)


def all_saved() -> list[Spec]:
    return [spec for state in sorted((STATE / "envs").glob("*")) if (spec := saved(state.name))]


def table_prefix(env: Env) -> str:
    return (saved(env.id) or Spec(env)).table_prefix


def remove(env: Env) -> None:
    layout = Layout(env)
    services.nginx().install(layout.user, None)
    _configure_cron(env, False)
    _remove_pools(env)
    for path in (layout.authorized_keys, layout.htpasswd, *layout.fpm_socket.parent.glob(f"{layout.user}*.sock")):
        path.unlink(missing_ok=True)
    if _user_exists(layout.user):
        # Signal -1 reaches every process of the sending user: SSH sessions and whatever the site has started.
        process.run(["sh", "-c", "kill -KILL -1"], layout.user, check=False)
    outbound.remove(env)
    mail.block(layout.user, False)
    object_cache.disable(env)
    database.remove(env)
    for hostname in render.hostnames(env):
        certificates.delete(hostname.name)
    for directory in (layout.root, layout.page_cache, layout.htaccess_cache):
        files.remove_tree(directory)
    if _user_exists(layout.user):
        with files.lock("users"):
            process.run(["userdel", "--force", layout.user])
    files.remove_tree(layout.state)


def _install_pools(env: Env) -> bool:
    if env.php.version:
        php_versions.ensure(env.php.version)
    return services.fpm(env.php.version).install(Layout(env).user, render.fpm_pool(env))


def _remove_pools(env: Env, keep: str | None = None) -> None:
    for version in php_versions.with_pools(env):
        if version == keep:
            continue
        if keep:
            services.await_old_nginx_workers(min(env.php.max_execution_seconds, MAX_DRAIN_SECONDS))
        if php_versions.is_installed(version):
            services.fpm(version).install(Layout(env).user, None)
        else:
            (services.fpm(version).directory / f"{Layout(env).user}.conf").unlink()


def _install_server_block(env: Env, multisite: network.Network | None, trial_socket: Path | None = None) -> bool:
    layout, ipv6 = Layout(env), Path("/proc/net/if_inet6").exists()
    return services.nginx().install(layout.user, render.nginx(env, layout.bypass_token, certificates.of(env), ipv6, multisite, trial_socket))


def _link_php(env: Env) -> None:
    """Makes `php`, and so `wp`, the environment's version in SSH sessions."""
    layout = Layout(env)
    if env.php.version is None:
        (layout.bin / "php").unlink(missing_ok=True)
        return
    files.link(files.directory(layout.bin, 0o755) / "php", php_versions.program(env))
    # A login shell reads the first file, and `ssh HOST COMMAND` the second.
    script = 'for file in ~/.profile ~/.bashrc; do grep -qsxF "$1" "$file" || printf "\\n%s\\n" "$1" >>"$file"; done'
    process.run(["sh", "-c", script, "sh", f"PATH={layout.bin}:$PATH"], layout.user, timeout=30, check=False)


def _user_exists(name: str) -> bool:
    try:
        return pwd.getpwnam(name) is not None
    except KeyError:
        return False


def _create_user(layout: Layout) -> None:
    if not _user_exists(layout.user):
        # The password * matches nothing, but unlike the default it does not lock the account against SSH keys.
        options = ["--user-group", "--groups", SITE_USERS_GROUP, "--no-create-home", "--shell", "/bin/bash", "--password", "*"]
        with files.lock("users"):
            process.run(["useradd", *options, "--home-dir", layout.home, layout.user])


def _create_directories(layout: Layout) -> None:
    files.directory(layout.root, 0o750, group=layout.user)
    process.run(["setfacl", "--modify", f"user:{NGINX_USER}:rx", layout.root])
    files.directory(layout.releases, 0o755)
    files.directory(layout.shared, 0o755)
    # A transaction may have moved these away, and could not move them back if they were created again.
    if not layout.pause_flag.exists():
        files.directory(layout.uploads, 0o755, layout.user)
        if not layout.custom_config.exists():
            files.write(layout.custom_config, custom_config.EMPTY, 0o640, layout.user)
    files.directory(layout.logs, 0o750, group=layout.user)
    files.directory(layout.tmp, 0o700, layout.user)
    files.directory(layout.page_cache, 0o700, NGINX_USER)
    files.directory(layout.htaccess_cache, 0o700, NGINX_USER)
    if not layout.home.exists():
        files.directory(layout.home, 0o700, layout.user)
        process.run(["ln", "-s", layout.current, layout.shared, layout.logs, layout.home], layout.user)
        process.run(["ln", "-s", layout.shared / "my.cnf", layout.home / ".my.cnf"], layout.user)
    for log, owner in ((layout.php_log, layout.user), (layout.slow_log, "root")):
        if not log.exists():
            files.write(log, "", 0o640, owner, layout.user)


def _htpasswd(password: str) -> str:
    """nginx hashes the password for every request. A fast hash is enough, because the password is random."""
    return f"{credentials.BASIC_AUTH_USER}:{{SHA}}{base64.b64encode(hashlib.sha1(password.encode()).digest()).decode()}\n"


def _configure_cron(env: Env, enabled: bool, multisite: network.Network | None = None) -> bool:
    layout = Layout(env)
    service, timer = UNITS / layout.cron_service, UNITS / layout.cron_timer
    if not enabled:
        if not timer.exists():
            return False
        process.run(["systemctl", "disable", "--no-reload", layout.cron_timer])
        process.run(["systemctl", "stop", layout.cron_timer, layout.cron_service], check=False)
        service.unlink(missing_ok=True)
        timer.unlink()
        process.run(["systemctl", "daemon-reload"])
        return True
    changed = files.write(service, render.cron_service(env, multisite), 0o644) | files.write(timer, render.cron_timer(env), 0o644)
    if changed or process.run(["systemctl", "is-active", layout.cron_timer], check=False).returncode != 0:
        process.run(["systemctl", "enable", "--now", layout.cron_timer])
    return changed
