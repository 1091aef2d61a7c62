import re
from dataclasses import replace
from pathlib import Path

import pytest
from vtsite import php_versions, render, rules
from vtsite.errors import StepError
from vtsite.layout import Layout
from vtsite.model import Env, Header, Hostname, Kind, Redirect, Rules
from vtsite.network import Network

SHOP = Env("senv_1", "site_1", "shop", "production", Kind.PRODUCTION, "https://shop.example", page_cache=True)
SYNTAX = """a"';$host{}\\n"""


def location(redirects, uri):
    """What nginx answers. Python spells named groups differently."""
    for redirect in rules.for_nginx(replace(SHOP, rules=Rules(redirects))).redirects:
        if match := re.match(redirect.pattern.replace("(?<", "(?P<"), uri):
            rest = match.groupdict().get("vt_rest") or ""
            target = redirect.location.replace("$host", "shop.example").replace("${vt_rest}", rest)
            return target.replace("$is_args$args", "".join(uri.partition("?")[1:]))
    return None


@pytest.mark.parametrize(
    ("uri", "expected"),
    [
        ("/old/?a=1", "https://shop.example/new?a=1#top"),
        ("/older", None),
        ("/blog", "https://shop.example/"),
        ("/blog//other.example", "https://shop.example//other.example"),
        ("/blog/a/b%20c", "https://other.example/b%20c"),
        ("/blog/a/exact?a=1", "https://shop.example/?b=2"),
        ("/caf%c3%A9", "https://shop.example/th%C3%A9"),
    ],
)
def test_the_most_specific_redirect_wins_and_keeps_the_query(uri, expected):
    redirects = (
        Redirect("/old", "/new#top"),
        Redirect("/blog/*", "/*"),
        Redirect("/blog/a/*", "https://other.example/*"),
        Redirect("/blog/a/exact", "/?b=2"),
        Redirect("/café", "/thé"),
    )
    assert location(redirects, uri) == expected


@pytest.mark.parametrize(
    ("rule", "covered", "others"),
    [
        ("/a.php", ["/a.php", "/a.php/info", "/index.php/a.php"], ["/a.phpx", "/axphp", "/b/a.php"]),
        ("/my%20files/", ["/my files", "/my files/a"], ["/my files2"]),
        ("/up/*.pdf", ["/up/a.pdf", "/up/b/c\n.pdf"], ["/up/a.png"]),
        ("/", ["/"], ["/a"]),
    ],
)
def test_a_path_covers_those_below_it(rule, covered, others):
    assert [path for path in covered + others if re.match(rules.path_pattern(rule), path)] == covered


def test_no_text_of_a_rule_becomes_syntax_or_a_variable():
    odd = Rules((Redirect(f"/{SYNTAX}", f"/{SYNTAX}"),), (f"/{SYNTAX}",), (), (f"/{SYNTAX}",))
    plain = Rules((Redirect("/a", "/b"),), ("/a",), (), ("/a",))
    configurations = [render.nginx(replace(SHOP, rules=each), "token", {}, ipv6=False) for each in (odd, plain)]
    for character in ('"', "'", ";", "$", "{", "}", "\n", "\\n"):
        assert configurations[0].count(character) == configurations[1].count(character), character


def test_every_hostname_of_a_network_has_the_rules():
    env = replace(SHOP, hostnames=(Hostname("blog.example"),), rules=Rules(denied_paths=("/private",)))
    assert render.nginx(env, "token", {}, False, Network(1, subdomains=True)).count("/private") == 2


def test_every_block_with_headers_of_its_own_has_those_of_the_rules():
    text = render.nginx(replace(SHOP, rules=Rules(headers=(Header("X-A", 'b "c" \\'),))), "token", {}, ipv6=False)
    line = 'add_header X-A "b \\"c\\" \\\\" always;'
    blocks = [block for block in re.split(r"\n +location ", text) if "add_header" in block]
    assert len(blocks) == 2 and all(line in block for block in blocks)


@pytest.mark.parametrize(
    "invalid",
    [
        Rules(redirects=(Redirect("old", "/new"),)),
        Rules(redirects=(Redirect("/old", "/new\r\nSet-Cookie: a"),)),
        Rules(redirects=(Redirect("/old", "//other.example"),)),
        Rules(redirects=(Redirect("/old/*", "https://other.example*"),)),
        Rules(redirects=(Redirect("/old", "/new/*"),)),
        Rules(redirects=(Redirect("/old", "/new", 200),)),
        Rules(denied_paths=("/",)),
        Rules(denied_paths=("/*.php",)),
        Rules(denied_paths=("/a/../b",)),
        Rules(uncached_paths=("/" + "é" * 100,)),
        Rules(headers=(Header("X-A;", "b"),)),
        Rules(headers=(Header("content-length", "1"),)),
        Rules(headers=(Header("X-A", "$host"),)),
        Rules(headers=(Header("X-A", "b\n"),)),
        Rules(uncached_cookies=('a"',)),
    ],
)
def test_the_host_refuses_an_invalid_rule(invalid):
    with pytest.raises(StepError, match="is not a valid"):
        render.validate(render.Spec(replace(SHOP, rules=invalid)))


def test_every_php_version_gets_the_packages_of_the_default_one():
    role = (Path(__file__).parents[1] / "ansible/roles/packages/vars/main.yml").read_text()
    assert sorted(php_versions.PACKAGES) == sorted(re.findall(r"- php-(\S+)", role))


def test_a_php_version_has_its_own_sockets_and_runs_cron():
    newer = php_versions.with_version(SHOP, "8.4")
    sockets = [set(re.findall(r"/run/php/\S+", render.fpm_pool(env))) for env in (SHOP, newer)]
    assert len(sockets[1]) == 3 and not sockets[0] & sockets[1]
    assert "ExecStart=/usr/bin/php8.4 " in render.cron_service(newer) and "ExecStart=/usr/bin/php " in render.cron_service(SHOP)
    assert str(Layout(SHOP).fpm_socket) not in render.nginx(newer, "token", {}, ipv6=False)
    with pytest.raises(StepError, match="not a valid PHP version"):
        render.validate(render.Spec(php_versions.with_version(SHOP, "8.4/../..")))
