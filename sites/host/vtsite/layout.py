"""Names and paths on a site host.

    /srv/vt/<environment>/     root; only the environment's user and nginx can enter it
      current                  root; link to releases/<id>
      releases/                root
        <id>/                  user; a web root with links to shared/uploads and shared/wp-config.php
      shared/                  root
        wp-config.php          root; readable by the user
        wp-config-custom.php   user; for the user's own constants
        my.cnf                 root; readable by the user; credentials for the MariaDB clients
        uploads/               user
        persistent/            user; other directories that the releases share
      logs/                    root; readable by the user, who can also write php.log
      bin/php                  root; link to the environment's PHP version, if that is not the host's default
      home/, tmp/              user

The site's PHP code controls everything inside a directory that the user owns. Root must not follow links there, so work on those
directories runs as the user.
"""

import hashlib
import re
from pathlib import Path

from vtsite.errors import StepError
from vtsite.model import Env

SITES = Path("/srv/vt")
STATE = Path("/var/lib/vt-site")
# In memory, so that a step can start, and report its failure, on a full disk.
RUNTIME = Path("/run/vt-site")
CONFIG = Path("/etc/vt-site")
PAGE_CACHES = Path("/var/cache/vt-site")
PACKAGE = Path(__file__).parent
# The package's path for configuration files, which outlive the version that wrote them.
INSTALLED_PACKAGE = Path("/usr/local/lib/vt-site/current/vtsite")
NGINX_USER = "www-data"
SITE_USERS_GROUP = "vt-sites"
# Ends the body of a bypass request's response if PHP finished the request without a fatal error. See php/runtime/prepend.php.
END_MARKER = "\n<!-- vt:end-of-request -->"


def checked_name(name: str) -> str:
    """Returns `name` if it is safe as a single path component and as a word in a configuration file."""
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,127}", name):
        raise StepError("invalid_request", f"{name!r} is not a valid identifier")
    return name


def job_directory(job_id: str) -> Path:
    return STATE / "jobs" / checked_name(job_id)


def forwarder_name(hostname: str) -> str:
    """The nginx file that forwards a name to another host. nginx reads it after those of environments, whose server blocks therefore win."""
    return f"zz-forward-{hashlib.sha256(hostname.encode()).hexdigest()[:16]}"


class Layout:
    def __init__(self, env: Env) -> None:
        self.user = "wp_" + hashlib.sha256(env.id.encode()).hexdigest()[:12]
        self.database = self.user
        self.root = SITES / checked_name(env.id)
        self.releases = self.root / "releases"
        self.current = self.root / "current"
        self.shared = self.root / "shared"
        self.uploads = self.shared / "uploads"
        self.persistent = self.shared / "persistent"
        self.wp_config = self.shared / "wp-config.php"
        self.custom_config = self.shared / "wp-config-custom.php"
        self.bin = self.root / "bin"
        self.home = self.root / "home"
        self.tmp = self.root / "tmp"
        self.logs = self.root / "logs"
        self.php_log = self.logs / "php.log"
        self.slow_log = self.logs / "slow.log"
        self.access_log = self.logs / "access.log"
        self.error_log = self.logs / "error.log"
        self.pause_flag = self.root / "paused"
        self.state = STATE / "envs" / env.id
        # The account that the installation created, with its initial password.
        self.administrator = self.state / "administrator.json"
        # The addresses of the previous host, if the environment has moved.
        self.forwarders = self.state / "forwarders.conf"
        self.page_cache = PAGE_CACHES / self.user
        self.php_version = self.state / "php-version"
        # The pools of two versions run side by side during a switch. For the sockets in use, pass php_versions.in_use(env).
        sockets = f"/run/php/{self.user}" + (f"-{checked_name(env.php.version)}" if env.php.version else "")
        self.fpm_socket = Path(f"{sockets}.sock")
        # Answers FastCGI requests for /status even when every worker is busy.
        self.fpm_status_socket = Path(f"{sockets}-status.sock")
        self.htaccess_socket = Path(f"{sockets}-htaccess.sock")
        self.htaccess_cache = PAGE_CACHES / f"{self.user}-htaccess"
        self.cron_service = f"vt-cron-{self.user}.service"
        self.cron_timer = f"vt-cron-{self.user}.timer"
        self.authorized_keys = CONFIG / "ssh" / self.user
        self.htpasswd = CONFIG / "htpasswd" / self.user

    def release(self, release_id: str) -> Path:
        return self.releases / checked_name(release_id)

    def withdrawn_flag(self, release_id: str) -> Path:
        """While it exists, php/runtime/prepend.php refuses the visitors' requests for this release."""
        return self.root / f"withdrawn-{checked_name(release_id)}"

    @property
    def bypass_token(self) -> str:
        """The value of the X-Vt-Bypass header. It exists once the environment is configured."""
        return (self.state / "bypass-token").read_text()
