"""The .wpress reader and the conversion of its files. The step wpress of e2e/sites.sh imports such an archive into a real site."""

import base64
import bz2
import gzip
import json
import random
import zlib
from types import SimpleNamespace

import pytest
from test_archive import refusal, tree, under, zip_of
from vtsite import archive, import_files, import_source, import_wpress

PACKAGE = {"SiteURL": "https://old.test", "HomeURL": "https://old.test", "Database": {"Prefix": "x7_", "Charset": "utf8mb4"}}
DUMP = b"-- All-in-One WP Migration SQL Dump\nDROP TABLE IF EXISTS `SERVMASK_PREFIX_options`;\n"
CONTENT = {
    "index.php": b"",
    "plugins/p/package.json": b"{}",
    "themes/t/style.css": b"css",
    "uploads/größe.bin": random.Random(1).randbytes(600_000),
}
COMPRESSORS = {"gzip": zlib.compress, "bzip2": bz2.compress}


def entry(path, stored, checksum=b""):
    directory, _, name = path.rpartition("/")
    fields = ((name.encode(), 255), (b"%d" % len(stored), 14), (b"1700000000", 12), ((directory or ".").encode(), 4088), (checksum, 8))
    return b"".join(value.ljust(width, b"\0") for value, width in fields) + stored


def wpress_of(files=CONTENT, package=PACKAGE, dump=DUMP, compression=None, checksums=False):
    stated = package | ({"Compression": {"Enabled": True, "Type": compression}} if compression else {})
    body = entry("package.json", json.dumps(stated).encode())
    for path, content in (files | {"database.sql": dump}).items():
        stored = content
        if compression and path != "multisite.json":
            blocks = [COMPRESSORS[compression](content[start : start + 512_000]) for start in range(0, len(content), 512_000)]
            stored = b"".join(len(block).to_bytes(4, "big") + block for block in blocks)
        body += entry(path, stored, b"%08x" % zlib.crc32(content) if checksums else b"")
    return body + ((bytes(255) + b"%d" % len(body)).ljust(4369, b"\0") + b"%08x" % zlib.crc32(body) if checksums else bytes(4377))


@pytest.fixture
def load(tmp_path):
    def run(content, limits=import_source._LIMITS, **further):
        uploads, warnings = {"site.wpress": content} | further, []
        for name, data in uploads.items():
            (tmp_path / name).write_bytes(data)
        source = import_source.unpack([import_source.Upload(name, tmp_path / name) for name in uploads], tmp_path / "out", limits)
        export = import_wpress.take(source, warnings.append)
        dump = export.convert_dump(tmp_path / "converted.sql", warnings.append).read_bytes()
        site = import_files.arrange(source, "", tmp_path / "root", warnings.append, export.moved)
        return SimpleNamespace(files=tree(site.web_root), moved=site.moved, dump=dump, config=source.config, warnings=warnings)

    return run


@pytest.mark.parametrize("checksums", [False, True])
@pytest.mark.parametrize("compression", [None, "gzip", "bzip2"])
def test_reads_each_version_and_compression(load, compression, checksums):
    site = load(wpress_of(CONTENT | {"uploads/.DS_Store": b"skipped"}, compression=compression, checksums=checksums))
    assert (site.files, site.warnings) == (under("wp-content", CONTENT), [])
    assert site.dump.endswith(b"DROP TABLE IF EXISTS `x7_options`;\n")


@pytest.mark.parametrize(
    "content",
    [
        gzip.compress(wpress_of()),
        zip_of({"backup/site.wpress": wpress_of()}),
        zip_of(under("site", CONTENT | {"package.json": json.dumps(PACKAGE), "database.sql": DUMP})),
    ],
    ids=["gzip", "in a zip", "extracted by another tool"],
)
def test_reads_a_repacked_archive(load, content):
    site = load(content)
    assert site.files == under("wp-content", CONTENT) and b"`x7_options`" in site.dump


def test_reads_the_paths_of_windows(load):
    assert load(wpress_of({"uploads\\2024/a.png": b"png"})).files == {"wp-content/uploads/2024/a.png": b"png"}


def flipped(content, position):
    return content[:position] + bytes([content[position] ^ 1]) + content[position + 1 :]


def with_block(block):
    package = json.dumps(PACKAGE | {"Compression": {"Enabled": True, "Type": "gzip"}}).encode()
    return entry("package.json", package) + entry("a", len(block).to_bytes(4, "big") + block) + bytes(4377)


REFUSED = {
    "it ends before its end block": wpress_of()[:-4377],
    "it ends inside 'uploads/größe.bin'": wpress_of()[:100_000],
    "does not have the checksum": flipped(wpress_of(checksums=True), 100_000),
    "no file header at byte": wpress_of()[:100_000] + wpress_of()[100_300:],
    "data follows the end block": wpress_of() * 2,
    "a compressed block inside 'uploads/größe.bin' is invalid": flipped(wpress_of(compression="gzip"), 100_000),
    "a compressed block inside 'a' is invalid": with_block(zlib.compress(bytes(9 << 20))),
    "has no package.json": entry("index.php", b"") + bytes(4377),
    "package.json is not a JSON object": entry("package.json", b"{") + bytes(4377),
    "does not start with the header": b"hello",
    "protected by a password": wpress_of(package=PACKAGE | {"Encrypted": True}),
    "the compression 'zstd'": wpress_of(package=PACKAGE | {"Compression": {"Enabled": True, "Type": "zstd"}}),
    "Plugins[0] is not a valid str": wpress_of(package=PACKAGE | {"Plugins": [1]}),
    "does not accept its table prefix": wpress_of(package=PACKAGE | {"Database": {"Prefix": "a`"}}),
    "selected sites of a multisite network": wpress_of({"multisite.json": b'{"Network":false,"Sites":[{"BlogID":"2"}]}'}),
    "'wp-content/../a' of site.wpress has a path outside": wpress_of({"../a": b""}),
    "'/etc/a' of site.wpress has a path outside": wpress_of({"/etc/a": b""}),
}


@pytest.mark.parametrize("cause", REFUSED)
def test_refuses_with_the_cause(load, cause):
    assert cause in refusal(load, REFUSED[cause])


def test_the_size_limit_counts_decompressed_bytes(load):
    content = wpress_of({"uploads/a": bytes(2_000_000)}, compression="gzip")
    assert "limit of 1,000,000 bytes" in refusal(load, content, archive.Limits(max_bytes=1_000_000, wpress=True))


def test_replaces_the_placeholder_only_where_the_export_put_it(load):
    rows = [
        b"INSERT INTO `%boptions` VALUES (1,'%buser_roles','a','yes');\n",
        b"INSERT INTO `%busermeta` VALUES ('1','1','%bcapabilities','a');\n",
        b"CREATE VIEW `%btitles` AS select 1 from `%bposts`;\n",
    ]
    quoted = b"INSERT INTO `%bposts` VALUES (1,'SERVMASK_PREFIX_a','\\',0x,',%b,0x61,%b);\n"
    site = load(wpress_of(dump=DUMP + b"".join(row % (2 * (b"SERVMASK_PREFIX_",)) for row in rows) + quoted % (b"SERVMASK_PREFIX_", b"0x", b"0x")))
    assert site.dump.splitlines(keepends=True)[2:] == [*(row % (b"x7_", b"x7_") for row in rows), quoted % (b"x7_", b"''", b"''")]
    assert site.warnings == ["1 rows have the text SERVMASK_PREFIX_ outside a table name or key; it was not replaced"]


def test_a_network_has_further_placeholders(load):
    rows = b"INSERT INTO `SERVMASK_PREFIX_mainsite_usermeta` VALUES (1,1,'SERVMASK_PREFIX_basesite_user_level','1');\n"
    rows += b"INSERT INTO `SERVMASK_PREFIX_2_options` VALUES (1,'SERVMASK_PREFIX_2_user_roles','','yes');\n"
    site = load(wpress_of(CONTENT | {"multisite.json": b'{"Network":true,"Plugins":[]}'}, dump=DUMP + rows, compression="gzip"))
    assert b"`x7_usermeta` VALUES (1,1,'x7_user_level'" in site.dump and b"`x7_2_options` VALUES (1,'x7_2_user_roles'" in site.dump


def test_an_old_package_takes_the_prefix_and_character_set_from_a_further_wp_config(load):
    config = b"<?php $table_prefix = 'old_'; define('DB_CHARSET', 'latin1'); define('AUTH_KEY', 'salt');"
    package = {"SiteURL": "http://a.test", "HomeURL": "http://a.test", "Template": False, "Server": []}
    site = load(wpress_of(package=package), **{"wp-config.php": config})
    assert site.dump.startswith(b"SET NAMES latin1; --") and b"`old_options`" in site.dump
    assert site.config.salts == {"AUTH_KEY": "salt"}


def test_carries_over_or_names_what_package_json_holds(load):
    package = PACKAGE | {
        "NoMedia": True,
        "NoPostRevisions": True,
        "Database": {"Prefix": "wp_", "ExcludedTables": ["wp_logs"]},
        "Replace": {"OldValues": ["secret"], "NewValues": ["b"]},
        "Server": {".htaccess": base64.b64encode(b"Redirect /a /b").decode(), "web.config": "eA=="},
        "WordPress": {"Content": "/srv/web/app", "UploadsURL": "https://old.test/app/uploads/"},
    }
    site = load(wpress_of(package=package))
    assert site.files[".htaccess"].startswith(b"Redirect /a /b") and site.moved == {"app": "wp-content"}
    for named in ("without: post revisions, the media library", "tables: wp_logs", "1 find-and-replace rules", "web.config", "/app to /wp-content"):
        assert named in "\n".join(site.warnings)
