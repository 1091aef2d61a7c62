import errno
import re
from dataclasses import replace
from pathlib import Path

import pytest
from vtsite import certificates, dns_check, logs, mail, render, step, wp_cli
from vtsite.credentials import Credentials
from vtsite.errors import StepError, classify
from vtsite.layout import Layout
from vtsite.model import Dns01, Env, Hostname, Kind, Request, Smtp, from_json, to_json

SHOP = Env("senv_1", "site_1", "shop", "production", Kind.PRODUCTION, "https://shop.example", (Hostname("www.shop.example"),))
STAGING = replace(SHOP, id="senv_2", kind=Kind.STAGING, name="staging", basic_auth=True, mail=False, outbound_http=False)
SECRETS = Credentials("database", "redis", "basic", {"AUTH_KEY": "salt"})


def test_a_request_survives_a_round_trip_and_ignores_unknown_fields():
    request = Request(env=SHOP, source=STAGING, params={"a": [1]})
    assert from_json(Request, to_json(request) | {"added_later": 1}) == request


def test_an_invalid_request_names_the_field_but_not_the_value():
    with pytest.raises(ValueError, match=r"^Request.settings.smtp.password is not a valid str$"):
        from_json(Request, {"settings": {"smtp": {"host": "relay", "password": 12345}}})


def test_every_step_of_every_playbook_exists():
    playbooks = Path(__file__).parents[1] / "ansible/playbooks"
    names = {name for path in playbooks.glob("*.yml") for name in re.findall(r"vt_step:\s*\{?\s*name: (\w+)", path.read_text())}
    assert "env_configure" in names
    for name in names - {"begin"}:
        assert callable(step.find("step", name))


def test_a_full_disk_has_its_own_code():
    assert classify(OSError(errno.ENOSPC, "full")).code == "disk_full"
    assert classify(OSError(errno.EIO, "broken")).code == "host_error"


@pytest.mark.parametrize(
    "spec",
    [
        render.Spec(replace(SHOP, url="http://a.example/';phpinfo();'")),
        render.Spec(replace(SHOP, url="http://a.example\n")),
        render.Spec(replace(SHOP, hostnames=(Hostname("a.example; root /"),))),
        render.Spec(replace(SHOP, ssh_keys=('command="id" ssh-ed25519 AAAA',))),
        render.Spec(replace(SHOP, ssh_keys=("ssh-ed25519 AAAA a\nssh-ed25519 BBBB",))),
        render.Spec(SHOP, table_prefix="wp_'"),
    ],
)
def test_values_that_would_change_a_file_structure_are_refused(spec):
    with pytest.raises(StepError, match="is not a valid"):
        render.validate(spec)


def test_a_release_id_cannot_leave_the_releases_directory():
    with pytest.raises(StepError):
        Layout(SHOP).release("../shared")


def test_only_names_with_a_certificate_listen_for_https_and_other_names_redirect():
    primary, alias = render.nginx(SHOP, "token", {"shop.example": Path("/certificate")}, ipv6=False).split("\nserver {")[1:]
    assert "listen 443 ssl;" in primary and "$vt_needs_https" in primary and "$vt_may_redirect" not in primary
    assert "listen 443" not in alias and "return 301 https://shop.example$request_uri;" in alias


def test_staging_is_private_and_cut_off():
    assert "auth_basic_user_file" in render.nginx(STAGING, "token", {}, ipv6=True)
    assert "noindex" in render.nginx(STAGING, "token", {}, ipv6=True)
    assert "noindex" not in render.nginx(SHOP, "token", {}, ipv6=True)
    assert "define('VT_MAIL', false);" in render.wp_config(render.Spec(STAGING), SECRETS)
    assert "WP_HTTP_BLOCK_EXTERNAL" in render.wp_config(render.Spec(STAGING), SECRETS)
    assert "WP_HTTP_BLOCK_EXTERNAL" not in render.wp_config(render.Spec(SHOP), SECRETS)
    assert "sendmail_path" in render.fpm_pool(STAGING) and "sendmail_path" in render.cron_service(STAGING)


@pytest.mark.parametrize(
    ("resolved", "problem"),
    [
        (["192.0.2.2"], None),
        (["10.0.0.2"], None),
        (["198.51.100.7"], None),
        ([], "a.example has no A or AAAA record"),
        (["192.0.2.2", "2001:db8::9"], "a.example resolves to 2001:db8::9, which is not the site's host"),
    ],
)
def test_dns_is_right_only_if_every_address_leads_to_the_host(resolved, problem):
    verdict = dns_check.decide("a.example", resolved, ["192.0.2.2"], ["10.0.0.2"], reaches=lambda address: address == "198.51.100.7")
    assert verdict == dns_check.Verdict(problem, [dns_check.Record("A", "a.example", "192.0.2.2")])


def test_the_suggested_record_has_a_public_address_if_the_host_has_one():
    assert dns_check.decide("a.example", [], ["10.0.0.2"], ["10.0.0.2", "192.0.0.9"], reaches=bool).records[0].value == "192.0.0.9"


def test_a_failed_challenge_is_reported_in_the_words_of_the_ca():
    output = "Saving debug log to x\n  Domain: a.example\n  Detail: CAA record forbids issuance\n\nSome challenges have failed.\nAsk for help"
    assert certificates.failure_reason(output) == "CAA record forbids issuance"
    assert certificates.failure_reason("Saving debug log to x\ntoo many certificates\nAsk for help") == "too many certificates"


def test_dns_credentials_get_the_plugin_prefix_once():
    text = certificates.dns01_file(Dns01("rfc2136", {"name": "key", "dns_rfc2136_secret": "a#b"}))
    assert text == 'dns_rfc2136_secret = "a#b"\ndns_rfc2136_name = "key"\n'


def test_a_relay_password_requires_a_verified_certificate():
    assert "smtp_tls_security_level = may" in mail.main_cf(Smtp("relay.example", 25), "host")
    assert "smtp_tls_security_level = secure" in mail.main_cf(Smtp("relay.example", 587, "user", "secret"), "host")
    assert "secret" not in mail.main_cf(Smtp("relay.example", 587, "user", "secret"), "host")
    assert mail.relay_passwords(Smtp("fd99::1", 587, "user", "a b")) == "[ipv6:fd99::1]:587 user:a b\n"


def test_a_log_is_followed_across_unfinished_lines_and_rotation(tmp_path):
    log = tmp_path / "php.log"
    log.write_text("one\ntwo\nthr")
    first = logs.read(log, 1, None)
    assert first.lines == ["two"]
    log.write_text("one\ntwo\nthree\n")
    second = logs.read(log, 1, first.offset)
    assert second.lines == ["three"]
    assert logs.read(log, 1, second.offset).lines == []
    log.write_text("new\n")
    assert logs.read(log, 1, second.offset).lines == ["new"]


def test_only_a_copy_without_cron_refuses_an_external_cron_service():
    for env, refused in ((replace(STAGING, cron=False), True), (STAGING, False), (replace(SHOP, cron=False), False)):
        assert ("location = /wp-cron.php" in render.nginx(env, "token", {}, ipv6=False)) == refused
        assert ("VT_BLOCK_SCHEDULED_JOBS" in render.wp_config(render.Spec(env), SECRETS)) == refused


def test_a_failed_change_of_the_configuration_names_the_file_to_use():
    hint = wp_cli.config_hint(("--quiet", "config", "set", "KEY", "secret"), Path("/custom.php"))
    assert "--config-file=/custom.php --anchor=EOF" in hint and "secret" not in hint
    assert wp_cli.config_hint(("config", "get", "KEY"), Path("/custom.php")) is None
