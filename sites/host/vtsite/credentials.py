"""An environment's secrets. They are generated on the host. A backup holds only the salts; a move carries all of them."""

import secrets
from dataclasses import dataclass

from vtsite import files
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env, Kind

SALTS = [f"{purpose}_{kind}" for purpose in ("AUTH", "SECURE_AUTH", "LOGGED_IN", "NONCE") for kind in ("KEY", "SALT")]
BASIC_AUTH_USER = "preview"


@dataclass(frozen=True, repr=False)
class Account:
    user: str
    password: str


@dataclass(frozen=True, repr=False)
class Credentials:
    database_password: str
    redis_password: str
    basic_auth_password: str
    salts: dict[str, str]
    # The salts came with the database, from an import, a backup or another environment.
    salts_adopted: bool = False


def ensure(env: Env) -> Credentials:
    state = files.directory(Layout(env).state)
    if not (state / "bypass-token").exists():
        files.write(state / "bypass-token", secrets.token_hex(32))
    if not (state / "credentials.json").exists():
        salts = {name: secrets.token_hex(32) for name in SALTS}
        files.save(state / "credentials.json", Credentials(secrets.token_hex(24), secrets.token_hex(24), secrets.token_hex(12), salts))
    return load(env)


def load(env: Env) -> Credentials:
    stored = files.load(Layout(env).state / "credentials.json", Credentials)
    if stored is None:
        raise StepError("environment_missing", f"{env.label} does not exist on its host", f"see why: vt sites jobs list --site {env.site_slug}")
    return stored


def save(env: Env, credentials: Credentials) -> None:
    files.save(Layout(env).state / "credentials.json", credentials)


def salts_of_database(env: Env) -> dict[str, str]:
    """The salts that must accompany the database, because plugins encrypt settings with them.

    Empty for a copy that an earlier version of vt gave salts of its own: its data was encrypted with those of its origin.
    """
    stored = load(env)
    return stored.salts if stored.salts_adopted or env.kind is Kind.PRODUCTION else {}
