"""Outgoing mail. PHP passes messages to Postfix, which queues them and holds the relay's password out of the sites' reach."""

import socket
from pathlib import Path

from vtsite import files, process
from vtsite.errors import StepError
from vtsite.model import Smtp
from vtsite.step import Context, step

POSTFIX = Path("/etc/postfix")
BLOCKED_USERS = POSTFIX / "vt-blocked-users"
IMPLICIT_TLS_PORT = 465


@step("mail_relay")
def configure(ctx: Context) -> None:
    smtp = ctx.settings.smtp
    passwords = relay_passwords(smtp)
    if not BLOCKED_USERS.exists():
        files.write(BLOCKED_USERS, "", 0o644)
    ctx.changed = files.write(POSTFIX / "main.cf", main_cf(smtp, socket.gethostname()), 0o644)
    ctx.changed |= files.write(POSTFIX / "vt-relay-passwords", passwords)
    if ctx.changed or process.run(["postfix", "status"], check=False).returncode != 0:
        ctx.changed = True
        process.run(["systemctl", "restart", "postfix"])
        ctx.log(f"mail is sent through {smtp.host}:{smtp.port}" if smtp else "no SMTP relay is set: mail is delivered directly")


def block(user: str, blocked: bool) -> bool:
    """Sets whether Postfix refuses the user's messages. PHP's own settings do not reach a program that is started over SSH."""
    with files.lock("blocked-mail-users"):
        others = set((files.read(BLOCKED_USERS) or "").split()) - {user}
        return files.write(BLOCKED_USERS, "".join(f"{name}\n" for name in sorted(others | {user} if blocked else others)), 0o644)


def main_cf(smtp: Smtp | None, hostname: str) -> str:
    settings = {
        "compatibility_level": "3.6",
        "myhostname": hostname,
        "mydestination": "",
        "alias_maps": "",
        "alias_database": "",
        "master_service_disable": "inet",
        "authorized_submit_users": f"!{BLOCKED_USERS}, static:anyone",
        "smtp_tls_security_level": "may",
        "smtp_tls_CAfile": "/etc/ssl/certs/ca-certificates.crt",
    }
    if smtp:
        settings["relayhost"] = _relay(smtp)
    if smtp and (smtp.username or smtp.port == IMPLICIT_TLS_PORT):
        # A password is sent only to a relay with a valid certificate.
        settings |= {"smtp_tls_security_level": "secure", "smtp_tls_wrappermode": "yes" if smtp.port == IMPLICIT_TLS_PORT else "no"}
    if smtp and smtp.username:
        settings |= {
            "smtp_sasl_auth_enable": "yes",
            "smtp_sasl_security_options": "noanonymous",
            "smtp_sasl_password_maps": f"texthash:{POSTFIX}/vt-relay-passwords",
        }
    return "# Managed by vt.\n" + "".join(f"{name} = {value}\n" for name, value in settings.items())


def relay_passwords(smtp: Smtp | None) -> str:
    if smtp is None or not smtp.username:
        return ""
    entry = f"{_relay(smtp)} {smtp.username}:{smtp.password}"
    if ":" in smtp.username or not entry.isprintable():
        message = "Postfix cannot use an SMTP user name with a colon, or credentials with control characters"
        raise StepError("invalid_request", message, "change them with: vt sites settings set")
    return entry + "\n"


def _relay(smtp: Smtp) -> str:
    return f"[{'ipv6:' if ':' in smtp.host else ''}{smtp.host}]:{smtp.port}"
