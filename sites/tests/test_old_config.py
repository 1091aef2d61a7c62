import subprocess

import pytest
from vtsite import custom_config, dotenv, old_config, php_source

CONFIG = r"""<?php
define( 'DB_PASSWORD', 'old' ); // define('COMMENTED', 1);
define('AUTH_KEY', 'a\'b\\c\d // # ?> /* $x');
@DEFINE("AUTH_SALT", "\$a\x41\101\u{e4}$ 1" . 'ü');
define('NONCE_KEY', "$variable");
if (!defined('GUARDED')) { define('GUARDED', 60 * 5); }
defined('SHORT') || define('SHORT', true, true);
const LISTED = ['a' => -1.5];
define('STORE', serialize(array('key' => 'k',)));
define('GUARDED', 1);
if ($_SERVER['HTTP_HOST'] === 'dev') { define('MODE', 'test'); } else { define('MODE', 'live'); }
if (false): $a = 1; define('NEVER', 1); endif;
if (false) define('NOR', 1);
define('CALLED', strrev('a'));
define('LOG', '/home/acme/log');
define('WP_CACHE', true);
ini_set('display_errors', 0);
require __DIR__ . '/wp-salt.php';
require '../outside.php';
$table_prefix = 'x_';
require_once ABSPATH . 'wp-settings.php';
"""


@pytest.fixture
def read(tmp_path):
    def run(text, encoding="utf-8"):
        (tmp_path / "site").mkdir()
        (tmp_path / "outside.php").write_text("<?php define('OUTSIDE', 1);")
        (tmp_path / "site/wp-salt.php").write_text("<?php define('NONCE_SALT', 'included') ?>\n")
        (tmp_path / "site/wp-config.php").write_bytes(text.encode(encoding))
        return old_config.read(tmp_path / "site/wp-config.php", tmp_path / "site")

    return run


def php(code):
    return subprocess.run(["php", "-n"], input=code.encode(), capture_output=True, check=True, timeout=60).stdout


@pytest.mark.parametrize("encoding, newline", [("utf-8", "\n"), ("utf-8-sig", "\r\n"), ("utf-16", "\r\n")])
def test_each_statement_is_carried_over_or_named(read, encoding, newline):
    config = read(CONFIG.replace("\n", newline), encoding)
    assert config.salts == {"AUTH_KEY": r"a'b\c\d // # ?> /* $x", "AUTH_SALT": "$aAAä$ 1ü", "NONCE_SALT": "included"}
    assert config.computed == ["MODE", "NEVER", "NOR", "CALLED"]
    assert config.of_the_host == ["LOG", "WP_CACHE"]
    assert config.other_code == ["wp-config.php:12", "wp-config.php:17", "wp-config.php:19"]
    assert config.table_prefix == "x_"
    text, _ = custom_config.with_imported(custom_config.EMPTY, config.constants)
    expected = rb'{"GUARDED":300,"SHORT":true,"LISTED":{"a":-1.5},"STORE":"a:1:{s:3:\"key\";s:1:\"k\";}"}'
    assert php(text + "echo json_encode(get_defined_constants(true)['user']);") == expected


@pytest.mark.parametrize("value", [bytes(range(256)), bytes(range(32, 127)) + b"\\"])
def test_a_literal_has_the_same_bytes_in_php(value):
    text = value.decode(errors="surrogateescape")
    assert php(f"<?php echo {php_source.literal(text)};") == value
    assert php_source.string(php_source.literal(text)) == text


def test_a_file_that_includes_itself_is_read_a_limited_number_of_times(read):
    assert read("<?php require 'wp-config.php'; define('A', 1);").constants == {"A": "1"}


def test_another_import_replaces_the_imported_constants_but_not_those_of_the_user():
    first, retained = custom_config.with_imported("<?php define('OWN', 1) ?>\n", {"OWN": "2", "A": "3", "GONE": "4"})
    second, _ = custom_config.with_imported(first + "define('LATER', 5);", {"A": "6"})
    assert retained == ["OWN"]
    assert php(second + "echo json_encode(get_defined_constants(true)['user']);") == b'{"OWN":1,"LATER":5,"A":6}'


def test_dotenv():
    text = "A=1 # note\r\n# B=2\nexport C = 'a#${A}\\n'\nD=\"${A}/\\\"\\n\"\nE=\nF=${UNSET}"
    assert dotenv.parse(text) == {"A": "1", "C": "a#${A}\\n", "D": '1/"\n', "E": "", "F": None}
    assert dotenv.parse("A=x\n" + "A=${A}${A}\n" * 100) == {"A": None}
