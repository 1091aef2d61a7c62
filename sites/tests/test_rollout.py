from collections import Counter
from itertools import combinations

import pytest
from vtsite import culprits, deploy, git_source, php_errors, probes, rehearsal, updates
from vtsite.errors import StepError
from vtsite.model import Env, Kind
from vtsite.probes import END_MARKER, SHUTDOWN_MARKER, Expect, Response

ENV = Env("env_1", "site_1", "shop", "production", Kind.PRODUCTION, "http://shop.test")
PAGE = b"<html><body>shop</body></html>"


@pytest.mark.parametrize(
    ("expect", "response", "problem"),
    [
        (Expect.PAGE, Response(200, PAGE + END_MARKER), None),
        (Expect.PAGE, Response(200, PAGE), "PHP did not reach the end of the request"),
        (Expect.PAGE, Response(200, PAGE + SHUTDOWN_MARKER), None),
        (Expect.PAGE, Response(200, SHUTDOWN_MARKER + b"\n" + END_MARKER), "the response is blank"),
        (Expect.PAGE, Response(200, b"<HTML><body>sh" + END_MARKER), "the page is cut off"),
        (Expect.PAGE, Response(404, PAGE + END_MARKER), "HTTP status 404"),
        (Expect.PAGE, Response(200, b"User-agent: *", static=True), None),
        (Expect.PAGE, Response(302, b"", "https://accounts.example.com/"), None),
        (Expect.PAGE, Response(302, b"", "http://shop.test/wp-admin/install.php"), "WordPress redirects to its installer"),
        (Expect.OPTIONAL_PAGE, Response(404, b""), None),
        (Expect.OPTIONAL_PAGE, Response(500, PAGE + END_MARKER), "HTTP status 500"),
        (Expect.AJAX, Response(400, b"0" + END_MARKER), None),
        (Expect.AJAX, Response(400, b"0"), "PHP did not reach the end of the request"),
        (Expect.JSON, Response(200, b'{"name": "<html>"}' + END_MARKER), None),
        (Expect.JSON, Response(401, b"denied"), None),
        (Expect.JSON, Response(200, b"Notice: {}" + END_MARKER), "the response is not JSON"),
    ],
)
def test_a_response_is_judged_by_more_than_its_status(expect, response, problem):
    assert probes.problem(expect, response) == problem


def test_the_log_counts_only_the_fatal_errors_of_one_release():
    log = (
        "[01-Jan-2030 00:00:00 UTC] PHP Fatal error:  Uncaught Error: old in /r/a/x.php:1\n"
        "[01-Jan-2030 00:00:01 UTC] PHP Warning:  minor in /r/b/x.php on line 1\n"
        "[01-Jan-2030 00:00:02 UTC] PHP Fatal error:  Uncaught Error: new in /shared/custom.php:2\nStack trace:\n#0 /r/b/index.php(1)\n"
        "[01-Jan-2030 00:00:03 UTC] PHP Parse error:  syntax error in /r/b/y.php on line 3\n"
        "[01-Jan-2030 00:00:04 UTC] WordPress database error Table 'wp_1_rehearsal.orders' doesn't exist for query SELECT 1\n"
        "[01-Jan-2030 00:00:05 UTC] WordPress database error Duplicate key name 'k' for query ALTER TABLE t\n"
    )
    fatal = ("Uncaught Error: new in /shared/custom.php:2", "syntax error in y.php on line 3")
    assert php_errors.parse(log, "/r/b/") == php_errors.Errors(fatal, ("Table 'orders' doesn't exist",))


def test_only_altered_and_dropped_tables_need_a_pause():
    assert rehearsal.changed_tables({"a": "1", "b": "1", "c": "1"}, {"a": "1", "b": "2", "new": "1"}) == ("table b", "table c")


@pytest.mark.parametrize("count", [1, 2, 3, 10])
def test_the_search_finds_exactly_the_guilty_members(count):
    for guilty in map(set, combinations(range(10), count)):
        trials = Counter()

        def passes(members, guilty=guilty, trials=trials):
            trials[members] += 1
            return guilty.isdisjoint(members)

        assert set(culprits.find(range(10), passes)) == guilty
        assert max(trials.values()) == 1
        assert count > 1 or len(trials) <= 8


def test_the_search_leaves_out_one_of_two_members_that_conflict():
    assert culprits.find(range(10), lambda members: not {2, 7} <= members) == [7]


def test_the_search_keeps_a_member_that_needs_a_later_one():
    assert culprits.find(range(10), lambda members: 4 not in members and (0 not in members or 9 in members)) == [4]


@pytest.mark.parametrize(
    ("paths", "found", "has_core"),
    [
        (["wp-includes/version.php", "wp-content/themes/a/style.css"], ".", True),
        (["site/public/wp-includes/version.php", "docs/index.md"], "site/public", True),
        (["wp-content/languages/de.mo", "README.md"], "wp-content", False),
        (["themes/a/style.css"], ".", False),
        (["shop-main/plugins/a/plugins/b.php"], "shop-main", False),
    ],
)
def test_the_code_is_found_at_any_depth(tmp_path, paths, found, has_core):
    create(tmp_path, paths)
    assert deploy.locate(tmp_path, "site.zip") == deploy.Code(tmp_path / found, has_core)


@pytest.mark.parametrize(("paths", "message"), [(["akismet/akismet.php"], "neither"), (["a/wp-content/x", "b/wp-content/x"], "several sites")])
def test_a_source_without_exactly_one_site_is_refused(tmp_path, paths, message):
    create(tmp_path, paths)
    with pytest.raises(StepError, match=message):
        deploy.locate(tmp_path, "site.zip")


def create(root, paths):
    for path in paths:
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).touch()


def test_a_ref_resolves_only_to_a_name_that_the_remote_has():
    advertised = dict.fromkeys(["HEAD", "refs/heads/main", "refs/tags/v1", "refs/tags/v1^{}"], "0" * 40)
    refs = ["HEAD", "main", "v1", "refs/tags/v1", "--upload-pack=id", "main:other"]
    assert [git_source.resolve(ref, advertised) for ref in refs] == ["HEAD", "refs/heads/main", "refs/tags/v1", "refs/tags/v1", None, None]
    assert git_source.unknown_ref("url", "mian", advertised).fix.endswith("such as: main")


@pytest.mark.parametrize(
    ("output", "code"),
    [
        ("git@example.com: Permission denied (publickey).", "git_access_denied"),
        ("fatal: could not read Username for 'https://example.com': terminal prompts disabled", "git_access_denied"),
        ("ERROR: Repository not found.", "git_repository_not_found"),
        ("@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @", "git_host_key_changed"),
        ("ssh: Could not resolve hostname example.com", "git_unreachable"),
        ("fatal: write error: No space left on device", "disk_full"),
    ],
)
def test_git_failures_name_their_cause(output, code):
    assert git_source.remote_failure(ENV, "url", output).code == code


def test_versions_are_ordered_by_number():
    versions = ["6.1.9", "6.8-RC1", "6.8", "6.8.1", "6.10"]
    assert sorted(reversed(versions), key=updates.version_key) == versions
    assert updates.version_key("6.8.0") == updates.version_key("6.8")


def test_an_update_of_a_plugin_that_is_not_installed_is_refused():
    installed = [updates.Component(updates.Kind.PLUGIN, "akismet", "5.0", "5.3"), updates.Component(updates.Kind.PLUGIN, "gallery", "1.0")]
    assert updates.select(ENV, installed, updates.Selection(plugins=("akismet", "gallery"))) == installed[:1]
    with pytest.raises(StepError, match="no plugin named askimet; installed: akismet, gallery"):
        updates.select(ENV, installed, updates.Selection(plugins=("askimet",)))


def test_a_run_selects_by_kind_and_accepts_a_plugin_that_the_site_lacks() -> None:
    plugin, theme = updates.Component(updates.Kind.PLUGIN, "akismet", "5.0", "5.3"), updates.Component(updates.Kind.THEME, "plain", "1.0", "1.1")
    assert updates.select(ENV, [plugin, theme], updates.Selection(all_plugins=True)) == [plugin]
    assert updates.select(ENV, [plugin, theme], updates.Selection(all_themes=True, plugins=("gallery",)), missing_ok=True) == [theme]
