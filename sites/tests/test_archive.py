import gzip
import io
import os
import random
import subprocess
import tarfile
import zipfile

import pytest
from vtsite import archive, import_source
from vtsite.errors import StepError

DUMP = b"CREATE TABLE wp_options (a int);\n"
CONTENT = {"wp-content/themes/t/style.css": b"css", "wp-content/uploads/größe.bin": random.Random(1).randbytes(20_000)}


def zip_of(entries):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as file:
        for name, content in entries.items():
            file.writestr(name, content)
    return out.getvalue()


def tar_of(entries):
    """A value is a file's content, or a pair of entry type and link target."""
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w", format=tarfile.GNU_FORMAT) as file:
        for name, content in entries.items():
            header = tarfile.TarInfo(name)
            if isinstance(content, tuple):
                header.type, header.linkname = content
                file.addfile(header)
            else:
                header.size, header.mode = len(content), 0o4777
                file.addfile(header, io.BytesIO(content))
    return out.getvalue()


def compress(program, content):
    return subprocess.run([program, "-c"], input=content, capture_output=True, check=True).stdout


def under(directory, entries):
    return {f"{directory}/{name}": content for name, content in entries.items()}


def tree(root):
    return {str(path.relative_to(root)): path.read_bytes() for path in root.rglob("*") if path.is_file()}


@pytest.fixture
def extract(tmp_path):
    def run(content, name="upload", **limits):
        (tmp_path / "file").write_bytes(content)
        archive.extract(tmp_path / "file", tmp_path / "out", name, archive.Limits(**limits))
        return tree(tmp_path / "out")

    return run


@pytest.fixture
def unpack(tmp_path):
    def run(files):
        for name, content in files.items():
            (tmp_path / name).write_bytes(content)
        return import_source.unpack([import_source.Upload(name, tmp_path / name) for name in files], tmp_path / "out")

    return run


def refusal(function, *arguments, **options):
    with pytest.raises(StepError) as raised:
        function(*arguments, **options)
    return f"{raised.value.code}: {raised.value.message}"


@pytest.mark.parametrize("program", ["gzip", "bzip2", "xz", "zstd", "lz4"])
def test_detects_the_compression_and_notices_a_missing_end(extract, program):
    compressed = compress(program, tar_of(CONTENT))
    assert extract(compressed, "misnamed.zip") == CONTENT
    assert refusal(extract, compressed[:-3]).startswith("archive_damaged")


def test_reads_zips_from_windows_and_macos(extract):
    assert extract(zip_of({"a\\b.txt": b"1", "__MACOSX/a/._b.txt": b"2", "a/.DS_Store": b"3"})) == {"a/b.txt": b"1"}


def test_drops_special_permissions(extract, tmp_path):
    extract(tar_of({"a": b""}))
    assert (tmp_path / "out/a").stat().st_mode & 0o7777 == 0o755


@pytest.mark.parametrize(
    "content",
    [
        b"",
        zip_of(CONTENT)[:-30],
        zip_of(CONTENT)[:5000] + b"XXXX" + zip_of(CONTENT)[5004:],
        tar_of(CONTENT)[:1024],
        tar_of(CONTENT)[:5000],
        tar_of(CONTENT)[:1024] + b"X" + tar_of(CONTENT)[1025:],
        tar_of({"a": b"", "a/b": b""}),
    ],
    ids=["empty", "cut zip", "changed zip", "tar cut between entries", "tar cut in a file", "changed tar header", "file and directory"],
)
def test_refuses_damage(extract, content):
    assert refusal(extract, content).startswith("archive_damaged")


@pytest.mark.parametrize(
    "entries",
    [
        {"../escaped": b""},
        {"/escaped": b""},
        {"link": (tarfile.SYMTYPE, "/")},
        {"a/link": (tarfile.SYMTYPE, "../..")},
        {"a/up": (tarfile.SYMTYPE, ".."), "link": (tarfile.SYMTYPE, "a/up/..")},
        {"link": (tarfile.SYMTYPE, ".."), "link/escaped": (tarfile.SYMTYPE, "x")},
        {"link": (tarfile.LNKTYPE, "../file")},
        {"pipe": (tarfile.FIFOTYPE, "")},
    ],
)
def test_refuses_entries_that_leave_the_root(extract, entries, tmp_path):
    assert refusal(extract, tar_of(entries)).startswith("archive_unsafe")
    assert sorted(os.listdir(tmp_path)) == ["file", "out"]


def test_a_backup_keeps_outside_links_but_never_writes_through_them(extract, tmp_path):
    extract(tar_of({"link": (tarfile.SYMTYPE, str(tmp_path / "elsewhere"))}), own_backup=True)
    assert (tmp_path / "out/link").readlink() == tmp_path / "elsewhere"
    assert refusal(extract, tar_of({"link/x": b""}), own_backup=True).startswith("archive_unsafe")


def test_keeps_links_inside_the_root(extract):
    entries = {"a": b"1", "d/soft": (tarfile.SYMTYPE, "../a"), "hard": (tarfile.LNKTYPE, "a")}
    assert extract(tar_of(entries)) == dict.fromkeys(["a", "d/soft", "hard"], b"1")


@pytest.mark.parametrize("pack", [zip_of, tar_of])
def test_states_its_limits(extract, pack):
    assert "limit of 1,000 bytes" in refusal(extract, pack(CONTENT), max_bytes=1000)
    assert "limit of 1 entries" in refusal(extract, pack(CONTENT), max_entries=1)
    assert refusal(extract, pack(CONTENT), reserved_bytes=1 << 60).startswith("disk_full")


@pytest.mark.parametrize(
    "name, content, cause",
    [
        ("site.zip", b"package.json".ljust(255, b"\0") + b"120".ljust(4122, b"\0"), ".wpress"),
        ("site.daf", b"x", ".daf"),
        ("site", b"7z\xbc\xaf", "7-Zip"),
        ("site.zip", b"<!DOCTYPE html>", "web page"),
        ("site.zip", b"hello", "not a zip or tar"),
    ],
)
def test_refuses_other_formats_by_name(extract, name, content, cause):
    message = refusal(extract, content, name)
    assert message.startswith("archive_unsupported") and cause in message


UPDRAFT = "backup_2025-01-31-0915_Shop_0123456789ab-"
UPDRAFT_SET = {
    f"{UPDRAFT}db.gz": gzip.compress(DUMP),
    f"{UPDRAFT}themes.zip": zip_of({"themes/t/style.css": b"css"}),
    f"{UPDRAFT}uploads2.zip": zip_of({"uploads/größe.bin": CONTENT["wp-content/uploads/größe.bin"]}),
}


@pytest.mark.parametrize(
    "files",
    [
        {"a.zip": zip_of(CONTENT | {"db.sql": DUMP})},
        {"a.zip": zip_of(under("home/me/public_html", CONTENT) | {"home/mysql/db.sql.gz": gzip.compress(DUMP)})},
        {"a.tar": tar_of(CONTENT), "export": DUMP},
        {"a.tar": tar_of(CONTENT), "db.sql.zip": zip_of({"db.sql": DUMP})},
        {"a.zip": zip_of({"files.tar.gz": gzip.compress(tar_of(CONTENT)), "db.sql": DUMP})},
        {"a.zip": zip_of(CONTENT | {"db.sql.zip": zip_of({"db.sql": DUMP})})},
        {"a.zip": zip_of({name.removeprefix("wp-content/"): content for name, content in CONTENT.items()}), "db.sql": DUMP},
        UPDRAFT_SET,
        {"set.zip": zip_of(UPDRAFT_SET)},
    ],
    ids=["flat", "deep", "dump beside", "zipped dump", "nested", "nested dump", "inside wp-content", "UpdraftPlus", "zipped UpdraftPlus"],
)
def test_finds_the_content_and_the_dump(unpack, files):
    source = unpack(files)
    assert under("wp-content", tree(source.content)) == CONTENT
    assert import_source.first_bytes(source.dump.path, "", 100) == DUMP
    assert source.web_root is None


def test_finds_a_web_root_and_ignores_the_sql_of_plugins(unpack):
    config = b"<?php // $table_prefix = 'no_';\n$table_prefix = \"x7_\"; define( 'DB_CHARSET', 'latin1' ); define('WP_HOME','https://a.test');"
    extra = {"wp-includes/version.php": b"", "wp-config.php": config, "wp-content/plugins/p/schema.sql": DUMP, "wp-content/mysql.sql": DUMP}
    source = unpack({"a.zip": zip_of(under("www", CONTENT | extra))})
    assert (source.web_root.name, source.dump.name) == ("www", "www/wp-content/mysql.sql")
    assert (source.config.table_prefix, source.config.charset, source.config.home) == ("x7_", "latin1", "https://a.test")


@pytest.mark.parametrize(
    "entries, cause",
    [
        (CONTENT, "archive_incomplete: the upload holds no SQL dump"),
        ({"db.sql": DUMP}, "archive_incomplete: there is no wp-content"),
        (CONTENT | {"a.sql": DUMP, "b.sql": DUMP}, "several SQL dumps: a.sql, b.sql"),
        (under("a", CONTENT) | under("b", CONTENT), "more than one site: a/wp-content and b/wp-content"),
        ({"site.wpress": b"x"}, ".wpress"),
    ],
)
def test_refuses_what_is_not_one_whole_site(unpack, entries, cause):
    assert cause in refusal(unpack, {"a.zip": zip_of(entries)})
