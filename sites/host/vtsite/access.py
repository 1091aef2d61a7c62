"""Queries that give a user access to an environment: login links and credentials."""

import hashlib
import secrets
from dataclasses import dataclass
from urllib.parse import urlsplit

from vtsite import credentials, environment, files, releases, wordpress
from vtsite.credentials import Account
from vtsite.layout import Layout
from vtsite.model import Env
from vtsite.step import Context, query

LOGIN_SECONDS = 60


@dataclass(frozen=True)
class LoginRequest:
    user: str | None = None


@dataclass(frozen=True, repr=False)
class Login:
    url: str
    user: str
    valid_seconds: int
    basic_auth: Account | None


@dataclass(frozen=True, repr=False)
class Access:
    ssh_user: str
    web_root: str
    database_name: str
    database: Account
    basic_auth: Account | None
    initial_administrator: Account | None


@query("login")
def login(ctx: Context) -> Login:
    """WordPress receives only the token's hash. See php/runtime/MagicLogin.php for the other half."""
    env, token = ctx.env, secrets.token_urlsafe(32)
    releases.require_current(env)
    arguments = {"user": ctx.params(LoginRequest).user, "hash": hashlib.sha256(token.encode()).hexdigest(), "seconds": LOGIN_SECONDS}
    grant = wordpress.call(env, "grant-login", arguments, timeout=45, extensions=False)
    return Login(f"{_origin(env, str(grant['dashboard']))}/vt-login#{token}", str(grant["user"]), LOGIN_SECONDS, _basic_auth(ctx))


def _origin(env: Env, dashboard: str) -> str:
    """In a network, a cookie must be set on the hostname of the user's site. The link never leads outside the environment."""
    spec, url = environment.saved(env.id), urlsplit(dashboard)
    if spec and spec.network and url.scheme in ("http", "https") and url.netloc in (hostname.name for hostname in env.hostnames):
        return f"{url.scheme}://{url.netloc}"
    return env.url


@query("credentials")
def show_credentials(ctx: Context) -> Access:
    layout = Layout(ctx.env)
    database = Account(layout.user, credentials.load(ctx.env).database_password)
    return Access(layout.user, str(layout.current), layout.database, database, _basic_auth(ctx), files.load(layout.administrator, Account))


def _basic_auth(ctx: Context) -> Account | None:
    return Account(credentials.BASIC_AUTH_USER, credentials.load(ctx.env).basic_auth_password) if ctx.env.basic_auth else None
