import gzip
import json
import tarfile
from types import SimpleNamespace

import pytest
from test_archive import DUMP, refusal, tar_of, tree, under
from vtsite import import_files, import_source

CONTENT = {"themes/t/style.css": b"css", "uploads/a.png": b"png"}
CORE = {"wp-includes/version.php": b"", "index.php": b"core"}
SITE = CORE | under("wp-content", CONTENT)


def link(target):
    return (tarfile.SYMTYPE, str(target))


@pytest.fixture
def arrange(tmp_path):
    def run(entries, upload_path="", **further):
        uploads = {"site.tar": tar_of(entries)} | further
        for name, content in uploads.items():
            (tmp_path / name).write_bytes(content)
        source, warnings = import_source.unpack([import_source.Upload(name, tmp_path / name) for name in uploads], tmp_path / "out"), []
        site = import_files.arrange(source, upload_path, tmp_path / "root", warnings.append)
        return SimpleNamespace(files=tree(site.web_root), moved=site.moved, config=source.config, warnings=warnings, root=site.web_root)

    return run


def test_a_plain_site_needs_no_warning(arrange):
    site = arrange(under("www", SITE | {"wp-config.php": b"<?php"}) | {"db/site.sql": DUMP})
    assert (site.files, site.warnings) == (SITE, [])


def test_cpanel(arrange):
    rules = {"board/.htaccess": b'AuthUserFile "/home/acme/.htpasswds/public_html/board/passwd"\r\n'}
    config = {"wp-config.php": b"<?php define('DB_NAME', 'acme_wp');", "mail": link("../mail")}
    home = under("public_html", SITE | rules | config) | {".htpasswds/public_html/board/passwd": b"ann:hash", "mail/1": b""}
    home |= {"access-logs": link("/etc/apache2/logs"), "up": link("../../.."), "pipe": (tarfile.FIFOTYPE, "")}
    site = arrange(under("homedir", home) | {"mysql/acme_wp.sql": DUMP, "mysql/roundcube.sql": DUMP})
    assert site.files == SITE | rules | {"board/.htpasswd": b"ann:hash"}
    assert site.warnings == [
        "left out other SQL dumps: mysql/roundcube.sql",
        "left out pipes, devices and links that lead out of the archive: homedir/access-logs, homedir/pipe, homedir/up",
        "left out links that lead out of the web root or to no file: mail",
        "left out what is not part of the site: homedir/.htpasswds, homedir/mail",
    ]


@pytest.mark.parametrize(
    "config, rules",
    [
        ("dup-wp-config-arc__1.txt", "htaccess.orig"),
        ("dup-installer/original_files_1/source_site_wpconfig", "dup-installer/original_files_1/source_site_htaccess"),
        ("dup-installer/dup_descriptors_1/orig_files/source_site_wpconfig", ".htaccess__1"),
    ],
)
def test_duplicator(arrange, config, rules):
    tools = ("installer.php", "2030_a_1_installer-backup.php", "wp-content/backups-dup-lite/a.zip", "wp-content/uploads/backwpup-1a-backups/a.zip")
    kept = SITE | {"wp-content/plugins/p/installer.php": b""}
    originals = {config: b"<?php define('KEY', 1);", rules: b"Redirect /a /b", "dup-installer/dup-database__1.sql": DUMP}
    site = arrange(kept | originals | dict.fromkeys(tools, b""))
    assert site.files == kept | {".htaccess": b"Redirect /a /b"}
    assert site.config.constants == {"KEY": "1"}
    assert all(name.removesuffix("/a.zip") in site.warnings[0] for name in tools)


def test_bedrock(arrange):
    project = under("web/wp", CORE | {"wp-content/themes/default/style.css": b""}) | {
        "web/app/themes/t/style.css": b"css",
        "web/app/uploads": link("../../../shared/uploads"),
        "web/index.php": b"loader",
        "web/wp-config.php": b"<?php require_once dirname(__DIR__) . '/config/application.php';",
        "config/application.php": b"<?php Config::define('AUTH_KEY', env('AUTH_KEY')); define('WP_ENV', env('WP_ENV') ?: 'production');",
        ".env": b"AUTH_KEY='salt'\nDB_NAME=a\nMAPS_KEY=b",
        "vendor/autoload.php": b"",
    }
    site = arrange(under("current", project) | {"shared/uploads/a.png": b"png", "db.sql": DUMP})
    assert site.files.items() >= SITE.items()
    assert {"wp-content/themes/default/style.css", "wp-content/mu-plugins/0-composer.php", ".composer/vendor/autoload.php"} <= set(site.files)
    assert (site.root / ".composer/web/app/themes/t").is_dir()
    assert site.moved["app"] == "wp-content" and b'Redirect 301 "/app" /wp-content\n' in site.files[".htaccess"]
    assert (site.config.salts, site.config.constants) == ({"AUTH_KEY": "salt"}, {"WP_ENV": "'production'"})
    assert site.config.unused_variables == {"MAPS_KEY"}


@pytest.mark.parametrize("upload_path", ["media", "/home/acme/www/media/"])
def test_uploads_in_another_directory(arrange, upload_path):
    site = arrange(SITE | {"media/b.png": b"b", "db.sql": DUMP}, upload_path)
    assert site.moved == {"media": "wp-content/uploads"}
    assert tree(site.root / "wp-content/uploads") == {"a.png": b"png", "b.png": b"b"}


@pytest.mark.parametrize("directory", ["wp-content", "."])
def test_content_with_a_separate_configuration(arrange, directory):
    site = arrange(under(directory, CONTENT), **{"db.sql": DUMP, "wp-config.php": b"<?php define('AUTH_KEY', 'salt');"})
    assert (site.files, site.config.salts, site.warnings) == (under("wp-content", CONTENT), {"AUTH_KEY": "salt"}, [])


def test_nothing_outside_the_archive_is_read_or_changed(arrange, tmp_path):
    (tmp_path / "other").mkdir()
    (tmp_path / "other/pantheon.php").write_text("secret")
    # This link is inside the archive until the web root moves.
    entries = {"wp-content/mu-plugins": link("../../other"), ".htaccess": f"AuthUserFile {tmp_path}/other/pantheon.php".encode()}
    site = arrange(under("www", SITE | entries) | {"db.sql": DUMP}, "../../../other")
    assert set(site.files) == {*SITE, ".htaccess"} and not (site.root / "wp-content/mu-plugins").is_symlink()
    assert tree(tmp_path / "other") == {"pantheon.php": b"secret"}


def test_the_dumps_of_a_duplicator_package_are_joined_in_the_listed_order(tmp_path):
    def joined(name, listed):
        parts = {"db_dumps/b.sql.gz": gzip.compress(DUMP + b"-- b"), "db_dumps/a.sql": b"SET NAMES utf8;"}
        descriptor = {"archive.txt": json.dumps({"dbInfo": {"dumpFiles": listed}}).encode()}
        (tmp_path / name).write_bytes(tar_of(SITE | under("dup-installer/dup_descriptors_1", parts | descriptor)))
        return import_source.unpack([import_source.Upload(name, tmp_path / name)], tmp_path / f"{name}-out").dump.path.read_bytes()

    assert joined("listed", ["b.sql", "a.sql"]) == DUMP + b"-- b\nSET NAMES utf8;\n"
    assert joined("unlisted", []) == b"SET NAMES utf8;\n" + DUMP + b"-- b\n"
    assert "differ from those that it lists: c.sql" in refusal(joined, "incomplete", ["a.sql", "b.sql", "c.sql"])
