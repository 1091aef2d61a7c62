package dev.vt.control.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports databases in the layouts of hosted providers. */
@Tag("roles")
class DatabaseImportTest extends RunningPostgres17 {
    @BeforeAll
    static void installPostgis() throws Exception {
        run(
                "micromamba",
                "install",
                "-yqp",
                installation + "/17",
                "--override-channels",
                "-c",
                "conda-forge",
                "postgis");
    }

    private static byte[] run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        byte[] output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).isZero();
        return output;
    }

    @Test
    void aDatabaseOfHerokuArrivesFromItsUrl() throws Exception {
        String source = create("source");
        String target = create("target");
        node.asSuperuser(instance(source), Files.readString(Path.of("../e2e/postgres/heroku.sql")));
        // More than the part of the stream that the import stores.
        node.asSuperuser(
                instance(source),
                "SET ROLE u5tenant; CREATE TABLE filler AS SELECT repeat('x', 1000) FROM generate_series(1, 10000)");
        String url = "postgres://u5tenant:made-up@127.0.0.1:" + port(source) + "/app?channel_binding=";

        assertThat(imported(target, Json.object().put("url", url + "require"))).contains("failed", "channel binding");
        assertThat(imported(target, Json.object().put("url", url + "prefer")))
                .isEqualTo("succeeded: left out schemas: _heroku; left out event triggers: validate_extension;"
                        + " added to the search path: heroku_ext; owners and grants are not copied");
        assertThat(sql(target, """
                SELECT concat_ws('|', name, ST_AsText(location), obj_description(tableoid, 'pg_class'), nextval('places_id_seq'),
                  (SELECT max(srid) FROM spatial_ref_sys), (SELECT count(*) FROM filler))
                FROM places WHERE name = 'oslo' AND embedding <-> '[0,0,2]' = 1""")).isEqualTo("Oslo|POINT(10.75 59.91)|Where we deliver|4|990001|10000");
    }

    @Test
    void aDatabaseOfSupabaseArrivesFromEveryKindOfFileOrNotAtAll() throws Exception {
        String source = create("source");
        String target = create("target");
        node.asSuperuser(instance(source), Files.readString(Path.of("src/test/resources/postgres/supabase.sql")));
        String plain = new String(dump(source, "-Fp"), UTF_8);
        byte[] custom = dump(source, "-Fc");

        Map<String, byte[]> broken = Map.of(
                "incomplete", plain.substring(0, plain.indexOf("CREATE POLICY")).getBytes(UTF_8),
                "end of file", Arrays.copyOf(custom, custom.length / 2),
                "text after the end",
                        plain.replace("TO authenticated;", "TO authenticated; SELECT 1;")
                                .getBytes(UTF_8),
                "UTF-16", plain.getBytes(StandardCharsets.UTF_16),
                "the image lacks: absent",
                        plain.replace("EXISTS vector", "EXISTS absent").getBytes(UTF_8),
                "permission denied",
                        plain.replace("EXISTS vector", "EXISTS file_fdw").getBytes(UTF_8));
        for (var file : broken.entrySet()) {
            assertThat(imported(target, upload(target, file.getValue())))
                    .startsWith("failed")
                    .contains(file.getKey());
            assertThat(
                            sql(
                                    target,
                                    "SELECT concat(to_regnamespace('extensions'), to_regrole('authenticated'), to_regclass('ledger'))"))
                    .isEmpty();
        }

        byte[] windows = ("\uFEFF" + plain.replace("\n", "\r\n")).getBytes(UTF_8);
        for (byte[] file :
                List.of(custom, windows, dump(source, "-Ft"), dump(source, "-cZ1"), dump(source, "--inserts"))) {
            ObjectNode request = upload(target, file);
            request.putArray("exclude_schemas").add("Old Data");
            assertThat(imported(target, request))
                    .startsWith("succeeded: left out schemas: Old Data, graphql_public, realtime, supabase_functions;")
                    .contains("triggers: webhook;", "publications: supabase_realtime;", "triggers: pgrst_ddl_watch;");
            assertThat(rows(target)).isEqualTo("GRANT é;,it's;\nGRANT \\.");
            assertThat(sql(target, """
                    SELECT concat_ws('|', script(), encode(lo_get(4242), 'escape'), roles, to_regnamespace('"Old Data"')) FROM pg_policies""")).isEqualTo("a;\nGRANT b;\n|large|{\"Support, 1st\",authenticated}");
            assertThat(node.home(instance(target)).resolve("upload-a")).doesNotExist();
            sql(
                    target,
                    "DROP SCHEMA auth, extensions CASCADE; DROP TABLE ledger; DROP FUNCTION script; SELECT lo_unlink(4242)");
        }
    }

    private byte[] dump(String path, String option) throws Exception {
        return run(
                binaries() + "/pg_dump",
                "-h" + node.home(instance(path)) + "/run",
                "-p" + port(path),
                "-Upostgres",
                option,
                "app");
    }

    private ObjectNode upload(String path, byte[] file) throws IOException {
        Files.write(node.home(instance(path)).resolve("upload-a"), file);
        return Json.object().put("upload", "a");
    }

    private String imported(String path, ObjectNode request) {
        assertThat(shop.client().post(path + "/import", request).code()).isEmpty();
        JsonNode run = await(
                        path,
                        database -> !database.at("/last_import/status").asText().equals("running"))
                .path("last_import");
        return run.path("status").asText() + ": " + run.path("detail").asText();
    }
}
