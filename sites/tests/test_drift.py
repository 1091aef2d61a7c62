from dataclasses import replace

import pytest
from vtsite.errors import StepError
from vtsite.model import from_json, to_json
from vtsite.promotion import components, drift, options
from vtsite.promotion.drift import Effect, Side
from vtsite.promotion.state import Baseline, Content, Snapshot, Table

SHOP, MAIL = "wp-content/plugins/shop/shop.php", "wp-content/plugins/mail.php"
START = Snapshot(
    "r1",
    files={"wp-load.php": "1", "wp-admin/index.php": "1", SHOP: "1", MAIL: "1"},
    options={"blogname": "1", "home": "1"},
    active_plugins=frozenset({"shop/shop.php", "mail.php"}),
    content=Content({"page": {"1": 1, "2": 1}, "order": {"3": 1}}, {"wp_entries": Table(2, 7)}),
)
BASELINE = Baseline("job", "2030-01-02T03:04:05Z", START, START)


def edited(files=None, options=None, items=None, tables=None, active=None, base=START):
    """A value of None deletes a file or an option."""

    def merged(old, changes):
        return {key: value for key, value in (old | (changes or {})).items() if value is not None}

    content = Content(merged(base.content.items, items), merged(base.content.tables, tables))
    active = base.active_plugins if active is None else frozenset(active)
    return replace(base, files=merged(base.files, files), options=merged(base.options, options), content=content, active_plugins=active)


def code(result):
    return {component.name: (component.changed_in, component.effect) for component in result.code}


@pytest.mark.parametrize(
    "path, name, root",
    [
        ("wp-includes/js/a.js", "core", "wp-includes"),
        ("wp-login.php", "core", "wp-login.php"),
        ("wp-backdoor.php", "file/wp-backdoor.php", "wp-backdoor.php"),
        (SHOP, "plugin/shop", "wp-content/plugins/shop"),
        (MAIL, "plugin/mail.php", MAIL),
        ("wp-content/languages/de.mo", "file/wp-content/languages", "wp-content/languages"),
    ],
)
def test_each_file_belongs_to_one_component(path, name, root):
    assert components.locate(path) == (name, root)


def test_code_is_attributed_to_the_side_that_changed_it():
    source = edited({"wp-load.php": "2", SHOP: "2", "wp-content/themes/new/style.css": "1"})
    target = edited({"wp-admin/index.php": "3", "ads.txt": "1"})
    result = drift.compare(BASELINE, source, target)
    assert code(result) == {
        "core": (Side.BOTH, Effect.UPDATE),
        "file/ads.txt": (Side.TARGET, Effect.REMOVE),
        "plugin/shop": (Side.SOURCE, Effect.UPDATE),
        "theme/new": (Side.SOURCE, Effect.ADD),
    }
    assert result.code[0].files == ("wp-admin/index.php",)
    assert from_json(drift.Drift, to_json(result)) == result


def test_the_same_change_on_both_sides_is_no_drift():
    both = edited({SHOP: "2"}, {"blogname": "2"})
    result = drift.compare(BASELINE, both, both)
    assert (result.code, result.options) == ((), ())


def test_activations_move_and_a_deactivation_only_with_the_files():
    result = drift.compare(BASELINE, edited({"wp-content/plugins/new.php": "1", MAIL: None}, active={"new.php"}), START)
    assert (result.activates, result.deactivates) == (("new.php",), ("mail.php",))
    assert [change.summary for change in result.stays_behind] == ["deactivation of shop/shop.php"]


def test_only_options_that_the_source_changed_are_offered():
    source = edited(options={"blogname": "2", "home": "2", "new": "1"})
    result = drift.compare(BASELINE, source, edited(options={"blogname": "3", "counter": "9"}))
    assert [(each.name, each.conflict, each.effect) for each in result.options] == [("blogname", True, Effect.UPDATE), ("new", False, Effect.ADD)]


@pytest.mark.parametrize(
    "name",
    """siteurl home cron blog_public wp_user_roles _transient_a _site_transient_timeout_a db_version woocommerce_db_version akismet_db_ver
    woocommerce_custom_orders_table_enabled active_plugins""".split(),
)
def test_options_that_are_never_offered(name):
    assert not options.is_offered(name)


@pytest.mark.parametrize(
    "name, value, expected",
    [
        ("page_on_front", b"12", True),
        ("woocommerce_cart_page_id", b"7", True),
        ("sticky_posts", b"a:1:{i:0;i:5;}", True),
        ("theme_mods_a", b'a:1:{s:11:"custom_logo";i:31;}', True),
        ("plugin", b'{"thanks_page":"8"}', True),
        ("page_on_front", b"0", False),
        ("posts_per_page", b"10", False),
        ("theme_mods_a", b'a:1:{s:18:"custom_css_post_id";i:-1;}', False),
        ("blogname", b"1984", False),
    ],
)
def test_values_that_look_like_post_ids(name, value, expected):
    assert options.looks_like_post_id(name, value) is expected


def test_content_is_counted_on_each_side():
    source = edited(items={"page": {"1": 2, "4": 1, "5": 1}, "menu": {"1": 1}})
    result = drift.compare(BASELINE, source, edited(items={"order": {"4": 1}}, tables={"wp_entries": Table(5, 8)}))
    assert [change.summary for change in result.stays_behind] == ["1 menu added", "2 pages added, 1 page changed, 1 page deleted"]
    assert [change.summary for change in result.target_changes] == ["1 order added, 1 order deleted", "table wp_entries changed (3 rows more)"]
    assert result.new_orders == 1


def test_a_check_is_outdated_by_files_and_selected_options_but_not_by_sales():
    source = edited({SHOP: "2"}, {"blogname": "2"})
    checked = drift.compare(BASELINE, source, START)
    selling = edited(options={"blogname": "3"}, items={"order": {"3": 1, "4": 1}})
    assert drift.outdated(checked, drift.compare(BASELINE, source, selling), []) == []
    assert drift.outdated(checked, drift.compare(BASELINE, source, selling), ["blogname"]) == ["option/blogname"]
    assert drift.outdated(checked, drift.compare(BASELINE, edited({SHOP: "3"}), edited({"a": "1"})), []) == ["file/a", "plugin/shop"]
    assert drift.outdated(checked, drift.compare(BASELINE, edited({SHOP: "3"}), edited({"a": "1"})), [], kept=["file/a"]) == ["plugin/shop"]


def test_a_confirmation_covers_no_later_loss():
    confirmed = drift.losses(BASELINE, edited(tables={"wp_entries": Table(3, 8)}))
    assert drift.unconfirmed(confirmed, confirmed) == []
    later = drift.losses(BASELINE, edited(items={"comment": {"1": 1}}, tables={"wp_entries": Table(4, 9)}))
    assert [change.what for change in drift.unconfirmed(confirmed, later)] == ["comments", "table wp_entries"]


def test_after_a_promotion_only_kept_components_and_content_remain_changed():
    source = edited({SHOP: "2", MAIL: None}, {"blogname": "2"})
    promoted = edited({"ads.txt": "1"}, items={"order": {"3": 1, "4": 1}}, base=source)
    result = drift.compare(drift.advance(BASELINE, source, promoted), edited({SHOP: "3"}, {"blogname": "3"}, base=source), promoted)
    assert code(result) == {"plugin/shop": (Side.SOURCE, Effect.UPDATE), "file/ads.txt": (Side.TARGET, Effect.REMOVE)}
    assert [option.conflict for option in result.options] == [False]
    assert result.new_orders == 1


def test_a_large_report_loses_details_but_no_component():
    def plugins(count):
        return {f"wp-content/plugins/p{n}/{'x' * 90}{file}.php": "1" for n in range(count) for file in range(9)}

    result = drift.shortened(drift.compare(BASELINE, edited(options={f"o{n}": "1" for n in range(130)}), edited(plugins(150))))
    assert (len(result.code), len(result.options), result.omitted_options) == (150, 100, 30)
    with pytest.raises(StepError, match="too many places"):
        drift.shortened(drift.compare(BASELINE, START, edited(plugins(900))))
