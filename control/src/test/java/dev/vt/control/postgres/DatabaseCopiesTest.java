package dev.vt.control.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scrubs and converts databases. */
@Tag("roles")
class DatabaseCopiesTest extends RunningPostgres17 {
    private static final String MARK = "confidential_";
    private static final String SEARCH = """
            SELECT concat_ws(',', to_tsvector('a “green” door') @@ plainto_tsquery('green'),
              to_tsvector('simple', 'Über') @@ plainto_tsquery('simple', 'über'), similarity('Αθήνα', 'Αθήνα'))""";

    private String scrub(String source, String name, String script, String status) {
        return restore(
                source, Json.object().put("name", name).put("current", true).put("scrub_sql", script), status);
    }

    private static List<Path> markedFiles(Path path) throws IOException {
        List<Path> found = new ArrayList<>();
        try {
            if (path.toFile().list() instanceof String[] names) {
                for (String name : names) {
                    found.addAll(markedFiles(path.resolve(name)));
                }
            } else if (Files.isRegularFile(path)
                    && Files.readString(path, ISO_8859_1).contains(MARK)) {
                found.add(path);
            }
        } catch (NoSuchFileException removed) {
            // The server is running.
        }
        return found;
    }

    @Test
    void aScrubbedValueIsInNoQueryResultAndNoFile() throws Exception {
        String main = create("main");
        sql(main, """
                CREATE TABLE people AS SELECT n, 'confidential_' || n % 5 AS name, n % 5 AS team FROM generate_series(1, 500) n;
                CREATE INDEX ON people (lower(name));
                CREATE TABLE emptied AS TABLE people;
                CREATE STATISTICS pairs (mcv) ON name, team FROM emptied;
                CREATE TABLE narrowed AS TABLE people;
                CREATE TABLE parts (LIKE people) PARTITION BY LIST (team);
                CREATE TABLE part PARTITION OF parts DEFAULT;
                INSERT INTO parts TABLE people;
                CREATE TABLE hidden AS TABLE people;
                ALTER TABLE hidden ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE FUNCTION first_name() RETURNS text LANGUAGE plpgsql AS 'BEGIN RETURN min(name) FROM public.names; END';
                CREATE MATERIALIZED VIEW summary AS SELECT first_name() WITH NO DATA;
                CREATE MATERIALIZED VIEW names AS SELECT name FROM people;
                REFRESH MATERIALIZED VIEW summary;
                SELECT lo_from_bytea(4242, 'confidential_file');
                ANALYZE""");
        node.asSuperuser(instance(main), """
                CREATE SUBSCRIPTION feed CONNECTION 'host=127.0.0.1 password=confidential_1' PUBLICATION feed WITH (connect = false);
                CREATE DATABASE reports OWNER app;
                \\c reports
                CREATE TABLE elsewhere AS SELECT 'confidential_report';
                \\c postgres
                CREATE TABLE elsewhere AS SELECT 'confidential_job';
                """);
        String samples = """
                SELECT count(*) FROM (SELECT s::text FROM pg_stats s UNION ALL SELECT e::text FROM pg_stats_ext e) AS t(sample)
                WHERE sample ~ 'confidential'""";
        assertThat(sql(main, samples)).isNotEqualTo("0");
        assertThat(markedFiles(node.home(instance(main)))).isNotEmpty();

        String copy = scrub(main, "copy", """
                BEGIN;
                UPDATE people SET name = 'anonymous';
                UPDATE hidden SET name = 'anonymous';
                TRUNCATE emptied;
                DELETE FROM parts;
                ALTER TABLE narrowed DROP name;
                SELECT lo_unlink(4242) -- and no COMMIT""", "ready");

        assertThat(sql(copy, samples)).isEqualTo("0");
        assertThat(markedFiles(node.home(instance(copy)))).isEmpty();
        assertThat(sql(copy, "SELECT most_common_vals FROM pg_stats WHERE tablename = 'people' AND attname = 'name'"))
                .isEqualTo("{anonymous}");
        assertThat(sql(copy, "TABLE summary")).isEqualTo("anonymous");
        assertThat(sql(copy, "SELECT count(*) FROM hidden")).isEqualTo("0");
        sql(copy, "ALTER TABLE hidden DISABLE ROW LEVEL SECURITY");
        assertThat(sql(copy, "SELECT count(*) FROM hidden WHERE name = 'anonymous'"))
                .isEqualTo("500");
    }

    @Test
    void aFailedScrubNamesItsCauseAndLeavesNoRow() throws Exception {
        String main = create("main");
        sql(
                main,
                "CREATE TABLE people (name text UNIQUE); INSERT INTO people VALUES ('confidential_a'), ('confidential_b')");
        Map<String, String> errors = Map.of(
                "SELECT name::regclass FROM people", "with SQLSTATE 42P01: unknown table",
                "DO $$ BEGIN EXECUTE min(name) FROM people; END $$", "with SQLSTATE 42601: syntax error",
                "SELECT;\nTABLE poeple", "at line 2 with SQLSTATE 42P01: unknown table poeple",
                "UPDATE people SET name = ''",
                        "with SQLSTATE 23505: duplicate value for the unique constraint people_name_key",
                "BEGIN; TRUNCATE people; ROLLBACK", "with SQLSTATE 40000: it rolled back its changes");
        int count = 0;
        for (Map.Entry<String, String> each : errors.entrySet()) {
            String copy = scrub(main, "copy-" + count++, each.getKey(), "failed");
            assertThat(get(copy).path("detail").asText()).isEqualTo("the scrub script failed " + each.getValue());
            assertThat(markedFiles(node.home(instance(copy)))).isEmpty();
        }
    }

    @Test
    void textSearchWorksBeyondAsciiAndAnOlderDatabaseIsConverted() throws Exception {
        String main = create("main");
        sql(main, "CREATE EXTENSION pg_trgm");
        assertThat(sql(main, SEARCH)).isEqualTo("t,t,1");
        assertThat(problems()).doesNotContain("database_ascii_search");

        // The locale that release 6be5845c chose.
        node.asSuperuser(instance(main), "UPDATE pg_database SET datctype = 'C'");
        String lookalike =
                "CREATE DATABASE app WITH LOCALE_PROVIDER = builtin LOCALE = 'C' BUILTIN_LOCALE = 'C.UTF-8';";
        sql(main, "CREATE TABLE ledger AS SELECT $$" + lookalike + "$$ AS note");
        assertThat(sql(main, SEARCH)).isEqualTo("f,f,0");
        await("/v1/problems", found -> found.toString().contains("vt postgres upgrade main --as main-utf8"));

        String converted =
                path(shop.client().post(main + "/upgrade", Json.object().put("name", "main-utf8")));
        await(converted, database -> database.path("status").asText().equals("ready"));

        assertThat(sql(converted, SEARCH)).isEqualTo("t,t,1");
        assertThat(rows(converted)).isEqualTo(lookalike);
        assertThat(problems()).doesNotContain("database_ascii_search");
    }
}
