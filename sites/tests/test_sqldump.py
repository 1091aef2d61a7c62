import io

import pytest
from vtsite import scratch, sqldump
from vtsite.errors import StepError
from vtsite.importer import table_prefix

ROWS = (
    b"INSERT INTO `t` VALUES (1,'USE x;\\nCREATE DATABASE y; DEFINER=`a`@`b` COLLATE utf8mb4_0900_ai_ci'),"
    b"(2,'it''s \\' ; -- \\\\'),(-3,\"/* ; \xff\n\")"
)
DUMP = (
    b"/*M!999999\\- enable the sandbox mode */ \n"
    b"-- it's a comment;\n# so's this\n"
    b"/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;\n"
    b"SET @MYSQLDUMP_TEMP_LOG_BIN = @@SESSION.SQL_LOG_BIN;\nSET @@SESSION.SQL_LOG_BIN= 0;\n"
    b"SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ 'a:1-5,\nb:1-2';\n"
    b"/*!40000 DROP DATABASE IF EXISTS `old`*/;\nCREATE DATABASE /*!32312 IF NOT EXISTS*/ `old`;\nUSE `old`;\n"
    b"CREATE TABLE `t` (`a;` text COLLATE utf8mb4_0900_bin COMMENT 'COLLATE utf8mb4_0900_bin', -- don't;\n b int) COLLATE=utf8mb4_0900_ai_ci;\n"
    + ROWS
    + b";\nDELIMITER ;;\n"
    b"/*!50003 CREATE*/ /*!50017 DEFINER=`root`@`%`*/ /*!50003 TRIGGER g BEFORE INSERT ON t FOR EACH ROW BEGIN SET @a='DEFINER=x'; END */;;\n"
    b"DELIMITER ;\nSET @@SESSION.SQL_LOG_BIN = @MYSQLDUMP_TEMP_LOG_BIN;\n"
    b"/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;\n-- Dump completed"
)
EXPECTED = [
    b"/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */",
    b"CREATE TABLE `t` (`a;` text COLLATE utf8mb4_bin COMMENT 'COLLATE utf8mb4_0900_bin', -- don't;\n b int) COLLATE=utf8mb4_unicode_520_ci",
    ROWS,
    b"/*!50003 CREATE*/ /*!50017 */ /*!50003 TRIGGER g BEFORE INSERT ON t FOR EACH ROW BEGIN SET @a='DEFINER=x'; END */",
    b"/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */",
]


def read(dump):
    return [statement.sql for statement in sqldump.read(io.BytesIO(dump), "site.sql")]


def test_changes_statements_about_the_server_and_never_data():
    assert read(DUMP) == EXPECTED


def test_the_result_does_not_depend_on_where_a_chunk_ends():
    whole = list(sqldump.split([DUMP], "site.sql"))
    for cut in range(1, len(DUMP)):
        assert list(sqldump.split([DUMP[:cut], DUMP[cut:]], "site.sql")) == whole, cut


def test_reading_ahead_retains_the_order_and_reports_a_truncated_dump():
    rows = [b"INSERT INTO t VALUES (%d,'%s')" % (number, b"x" * size) for number, size in enumerate([1, 1 << 17, 1 << 17, 1, 1, 1 << 17])]
    dump, seen = b";\n".join([*rows, b"INSERT INTO t VALUES (1"]), []
    with pytest.raises(StepError, match="is incomplete"), scratch._read_ahead(sqldump.read(io.BytesIO(dump), "site.sql")) as statements:
        for statement in statements:
            seen.append(statement.sql)
    assert seen == rows


def test_statements_know_their_line():
    assert [statement.line for statement in sqldump.read(io.BytesIO(DUMP), "site.sql")] == [4, 12, 14, 17, 20]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_reads_what_windows_saves(encoding):
    dump = "-- x\r\nDELIMITER $$\r\nSELECT 'é;'$$\r\nDELIMITER ;\r\nSELECT 2;\r\n".encode(encoding)
    assert read(dump) == ["SELECT 'é;'".encode(), b"SELECT 2"]


@pytest.mark.parametrize(
    "before, after",
    [
        (b"CREATE DEFINER='a b'@'10.%' PROCEDURE p() SELECT 1", b"CREATE  PROCEDURE p() SELECT 1"),
        (b"CREATE ALGORITHM=MERGE DEFINER=a@localhost SQL SECURITY DEFINER VIEW v", b"CREATE ALGORITHM=MERGE  SQL SECURITY DEFINER VIEW v"),
        (b"UPDATE t SET definer=a", b"UPDATE t SET definer=a"),
        (b"SET NAMES utf8mb4 COLLATE 'utf8mb4_de_pb_0900_ai_ci'", b"SET NAMES utf8mb4 COLLATE 'utf8mb4_unicode_520_ci'"),
        (b"/*!50003 SET collation_connection  = utf8mb4_0900_ai_ci */", b"/*!50003 SET collation_connection  = utf8mb4_unicode_520_ci */"),
        (b"CREATE TABLE utf8mb4_0900_ai_ci (a int) CHARSET=latin1", b"CREATE TABLE utf8mb4_0900_ai_ci (a int) CHARSET=latin1"),
    ],
)
def test_adapts_definitions(before, after):
    assert read(before + b";") == [after]


@pytest.mark.parametrize(
    "dump, cause",
    [
        (b"SELECT 1;\nINSERT INTO t VALUES ('a", "ends inside the statement that starts at line 2"),
        (b"INSERT INTO t VALUES (1),(2)", "ends inside the statement"),
        (DUMP[: DUMP.index(b"DELIMITER ;;")], "writes at the end are missing"),
        (b"USE a; CREATE TABLE t (a int); USE b; CREATE TABLE t (a int);", "more than one database (a and b)"),
    ],
)
def test_refuses_with_the_cause(dump, cause):
    with pytest.raises(StepError) as refusal:
        read(dump)
    assert refusal.value.code == "dump_invalid" and cause in refusal.value.message


def test_a_statement_may_span_many_chunks():
    rows = b"INSERT INTO t VALUES " + b",".join([b"(1,'a;b')"] * 300_000)
    assert read(rows + b";SELECT 1;") == [rows, b"SELECT 1"]


@pytest.mark.parametrize(
    "start, end",
    [
        (b"/*M!100616 SET @OLD_NOTE_VERBOSITY=@@NOTE_VERBOSITY, NOTE_VERBOSITY=0 */;", b"/*M!100616 SET NOTE_VERBOSITY=@OLD_NOTE_VERBOSITY */;"),
        (b"/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;", b"/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;"),
        (b"/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;", b"/*!40111 SET SQL_NOTES=IFNULL(@OLD_SQL_NOTES, 1) */;"),
        (b"/* DUPLICATOR-PRO (PHP MULTI-THREADED BUILD MODE) MYSQL SCRIPT CREATED ON : 2030-01-02 */", b"/* DUPLICATOR_MYSQLDUMP_EOF */"),
    ],
    ids=["MariaDB 11", "phpMyAdmin and UpdraftPlus", "HeidiSQL", "Duplicator"],
)
def test_notices_a_cut_between_statements(start, end):
    cut = start + b"\nSET character_set_client = @saved_cs_client;\n" + ROWS + b";\n"
    assert ROWS in read(cut + end)
    with pytest.raises(StepError, match="is incomplete"):
        read(cut)


def wordpress_tables(prefix):
    return [prefix + table for table in ("options", "posts", "postmeta", "users", "usermeta")]


def test_the_prefix_is_that_of_the_one_whole_site():
    assert table_prefix([*wordpress_tables("x7_"), "x7_plugin_options"], "wp_", "site.sql") == "x7_"
    assert table_prefix(wordpress_tables("a_") + wordpress_tables("b_"), "b_", "site.sql") == "b_"
    assert table_prefix([*wordpress_tables("wp_"), "wp_blogs", "wp_2_options", "wp_2_posts", "wp_2_postmeta"], None, "site.sql") == "wp_"


@pytest.mark.parametrize(
    "tables, cause",
    [
        (["wp_options"], "not a whole WordPress database"),
        (wordpress_tables("a_") + wordpress_tables("b_"), "prefixes a_, b_"),
        (wordpress_tables("a'; "), "WordPress does not accept"),
    ],
)
def test_refuses_tables_that_are_not_one_site(tables, cause):
    with pytest.raises(StepError, match=cause):
        table_prefix(tables, None, "site.sql")


@pytest.mark.parametrize(
    "message, shown",
    [
        ("You have an error in your SQL syntax; check the manual near 'VALUS (1,'$P$hash')' at line 1", "syntax error near VALUS"),
        ("You have an error in your SQL syntax; check the manual near '$P$hash')' at line 1", "syntax error"),
        ("Duplicate entry 'it's a token' for key 'name'", "Duplicate entry '...' for key 'name'"),
        ("Unknown collation: 'x'", "Unknown collation: 'x'"),
    ],
)
def test_an_error_does_not_quote_data(message, shown):
    assert sqldump.without_data(message) == shown
