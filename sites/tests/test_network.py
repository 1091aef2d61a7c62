"""Multisite networks, without a database. The step multisite of e2e/sites.sh tests real ones."""

import subprocess
from dataclasses import replace

import pytest
from vtsite import probes, relocation, render
from vtsite.credentials import Credentials
from vtsite.errors import StepError
from vtsite.layout import PACKAGE
from vtsite.model import Env, Hostname, Kind
from vtsite.network import Blog, Network, Subsite
from vtsite.relocation import Origin, Site

PRODUCTION = Env("env_1", "site_1", "shop", "production", Kind.PRODUCTION, "https://new.test")
COPY = replace(PRODUCTION, kind=Kind.STAGING, name="staging", url="http://staging.old.test")
SUBDOMAINS, SUBDIRECTORIES = Network(1, True), Network(1, False)


def sites(*addresses):
    parts = (address.partition("/") for address in addresses)
    return [Site(Blog(number, domain, f"/{path}", "wp_"), "https") for number, (domain, _, path) in enumerate(parts, 1)]


def moved(network, kind, env):
    moves = {move.blog.id: move for move in relocation.plan(network, kind, env)}
    return [
        Site(replace(site.blog, domain=move.origin.domain, path=move.path), move.origin.scheme, move.in_production) if move else site
        for site, move in ((site, moves.get(site.blog.id)) for site in network)
    ]


def urls(network):
    return [f"{site.scheme}://{site.blog.domain}{site.blog.path}" for site in network]


@pytest.mark.parametrize(
    "kind, before, after",
    [
        (SUBDIRECTORIES, ["old.test/blog/", "old.test/blog/news/"], ["new.test/", "new.test/news/"]),
        (SUBDIRECTORIES, ["old.test/", "shop.old.test/"], ["new.test/", "shop.old.test/"]),
        (SUBDOMAINS, ["www.old.test/", "news.old.test/", "bold.test/"], ["new.test/", "news.new.test/", "bold.test/"]),
    ],
)
def test_sites_follow_production_except_for_mapped_domains(kind, before, after):
    assert urls(moved(sites(*before), kind, PRODUCTION)) == [f"https://{address}" for address in after]


@pytest.mark.parametrize("kind", [SUBDOMAINS, SUBDIRECTORIES])
def test_a_mapped_domain_leaves_production_in_a_copy_and_returns_with_the_content(kind):
    original = sites("old.test/", "brand.test/", "brand.test/de/")
    copy = moved(original, kind, COPY)
    assert urls(copy)[1:] == ["http://brand-test.staging.old.test/", "http://brand-test.staging.old.test/de/"]
    assert moved(copy, kind, COPY) == copy
    clone = moved(copy, kind, replace(COPY, url="http://clone.test"))
    assert (clone[1].blog.domain, clone[1].in_production) == ("brand-test.clone.test", Origin("https", "brand.test"))
    assert moved(clone, kind, replace(PRODUCTION, url="https://old.test")) == original


def test_a_copy_retains_a_mapped_domain_that_is_its_own():
    env = replace(COPY, hostnames=(Hostname("try-brand.test"),))
    assert urls(moved(sites("old.test/", "try-brand.test/"), SUBDOMAINS, env))[1] == "https://try-brand.test/"


def test_two_sites_cannot_get_one_address():
    with pytest.raises(StepError, match="'old.test/' and 'new.test/' of the network would both have"):
        relocation.plan(sites("old.test/", "new.test/"), SUBDOMAINS, PRODUCTION)


def rewritten(env, text):
    network = sites("old.test/", "news.old.test/", "brand.test/")
    hostnames = [f"http://{name}" for name in ("old.test", "alias.test", "news.old.test", "brand.test", "www.brand.test")]
    rewriter = relocation.rewriter(network, relocation.plan(network, SUBDOMAINS, env), hostnames, env.url)
    return rewriter.rewrite(text.encode()).decode()


def test_each_hostname_is_rewritten_once_to_that_of_its_own_site():
    text = "https://old.test/a https://alias.test https://news.old.test/b //www.brand.test/c https://other.old.test"
    host = "staging.old.test"
    assert rewritten(COPY, text) == f"http://{host}/a http://{host} http://news.{host}/b //brand-test.{host}/c https://other.old.test"
    assert rewritten(PRODUCTION, text) == "https://new.test/a https://new.test https://news.new.test/b //www.brand.test/c https://other.old.test"
    assert rewritten(PRODUCTION, 's:20:"http://news.old.test";') == 's:21:"https://news.new.test";'


@pytest.mark.parametrize("domain, path", [("a.test\r\nX: y", "/"), ("a.test", "/a b/"), ("a.test/b", "/"), ("", "/"), ("a.test", "")])
def test_a_site_with_an_invalid_address_is_never_requested(domain, path):
    assert Blog(2, "a.test:8080", "/news/", "wp_2_").active
    assert not Blog(2, domain, path, "wp_2_").active


def test_the_health_check_prefers_subsites_with_other_extensions():
    subsites = [Subsite(f"http://s{number}.test/", ("plain",)) for number in range(30)] + [Subsite("https://shop.test/de/", ("shop",))]
    found = [probe for probe in probes.of_network(subsites) if probe.name.startswith("home page")]
    assert len(found) == probes.MAX_SUBSITES
    assert (found[1].origin, found[1].path) == ("https://shop.test", "/de/")


def test_only_a_network_has_the_constants_rewrites_and_cron_of_one():
    env = replace(PRODUCTION, hostnames=(Hostname("brand.test"),))

    def rendered(network):
        config = render.wp_config(render.Spec(env, network=network), Credentials("", "", "", {}))
        return config + render.nginx(env, "token", {}, False, network) + render.cron_service(env, network)

    for text in ("define('DOMAIN_CURRENT_SITE', 'new.test');", "define('SUBDOMAIN_INSTALL', true);", "/wp-admin\\z", "network-cron.php /usr/bin/php"):
        assert text in rendered(SUBDOMAINS) and text not in rendered(None)
    assert "$vt_may_redirect)" in rendered(None) and "$vt_may_redirect)" not in rendered(SUBDOMAINS)


def test_the_object_cache_separates_sites_except_in_global_groups():
    code = r"""
        require "$argv[1]/RedisStore.php";
        require "$argv[1]/ObjectCache.php";
        $cache = new Vt\ObjectCache((new ReflectionClass(Vt\RedisStore::class))->newInstanceWithoutConstructor());
        $cache->keepLocal(['posts', 'users']);
        $cache->shareAcrossSites(['users']);
        foreach ([1, 2] as $site) {
            $cache->switchToSite($site);
            $cache->store('7', $site, 'posts', 0, 'nx');
            $cache->store('7', $site, 'users', 0, 'nx');
        }
        $cache->increment('7', 10, 'posts');
        echo json_encode([$cache->find(['7'], 'posts', false), $cache->find(['7'], 'users', false), $cache->remove('7', 'posts')]);
        $cache->switchToSite(1);
        echo json_encode($cache->find(['7', '8'], 'posts', false));"""
    output = subprocess.run(["php", "-n", "-r", code, PACKAGE / "php/runtime"], capture_output=True, text=True, check=True, timeout=60).stdout
    assert output == '[{"7":12},{"7":1},true]{"7":1}'
