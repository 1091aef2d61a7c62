package dev.vt.cli.launch.convert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComposeDatabaseTest {
    @TempDir
    Path directory;

    private Conversion convert(String image, String web) throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), """
                services:
                  web: {image: "shop:1", ports: ["80:80"], depends_on: [postgres], %s}
                  cache: {image: redis}
                  postgres:
                    image: "%s"
                    mem_limit: 128m
                    environment: {POSTGRES_PASSWORD: hunter2, POSTGRES_DB: shop}
                    volumes: ["./init.sql:/docker-entrypoint-initdb.d/init.sql"]
                """.formatted(web, image));
        Conversion conversion = SourceFile.convert(
                file,
                "compose.yaml",
                new SourceFile.Options(directory, null, null, "managed.internal", _ -> ImageFacts.NONE));
        assertThat(Manifests.read(manifest(conversion).getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(ManifestResult.Valid.class);
        assertThat(manifest(conversion) + conversion.skipped()).doesNotContain("hunter2");
        return conversion;
    }

    private static String manifest(Conversion conversion) {
        return conversion.manifest("shop", "default", "shop:1", "shop.example.com");
    }

    @ParameterizedTest
    @CsvSource({
        "postgres,postgres",
        "postgres:17.2,postgres:17.2",
        "postgres:16-alpine3.20,postgres:16",
        "postgres:alpine,postgres",
        "mirror.example.com:5000/library/postgres:18,mirror.example.com:5000/library/postgres:18",
        "postgres:9.6,"
    })
    void theDatabaseKeepsTheVersionOfTheServiceIfThatIsSupported(String image, @Nullable String managed)
            throws IOException {
        assertThat(convert(image, "").postgres()).contains(new PostgresService("postgres", managed, 256L << 20));
    }

    @Test
    void otherImagesStayProcesses() throws IOException {
        assertThat(manifest(convert("postgis/postgis:17", ""))).contains("[processes.postgres]");
        assertThat(convert("postgrest/postgrest", "").postgres()).isEmpty();
    }

    @Test
    void aUrlBecomesTheSecretOfTheAttachmentOnlyForItsProcess() throws IOException {
        Files.writeString(
                directory.resolve("web.env"), "STORE=postgres://postgres:hunter2@postgres:5432/shop?sslmode=disable\n");
        Conversion result = convert(
                "postgres", "env_file: web.env, environment: {DATABASE_URL: 'postgres://postgres:x@elsewhere/shop'}");

        assertThat(manifest(result))
                .contains(
                        "only = [\"STORE=DATABASE_URL\", \"DATABASE_URL=WEB_DATABASE_URL\"]",
                        "cache.secrets]\nenv = true\nonly = []")
                .doesNotContain("postgres");
        assertThat(result.secretValues()).containsOnlyKeys("WEB_DATABASE_URL");
        assertThat(result.needsDatabaseRole()).isFalse();
        assertThat(result.skipped()).anyMatch(line -> line.contains("initdb.d do not run"));
    }

    @Test
    void separateVariablesAndTheUrlsOfDriversGetTheHostAndTheirOwnRole() throws IOException {
        Conversion result = convert(
                "postgres",
                "environment: {DB_TYPE: postgres, DB_HOST: postgres, DB_USER: postgres, DB_NAME: shop, SITE_NAME: shop,"
                        + " ASYNC: 'postgresql+asyncpg://postgres:hunter2@postgres/shop', JDBC: 'jdbc:postgresql://postgres/shop'}");

        assertThat(manifest(result)).contains("""
                DB_TYPE = "postgres"
                DB_HOST = "managed.internal"
                DB_USER = "compose"
                DB_NAME = "app"
                SITE_NAME = "shop"
                JDBC = "jdbc:postgresql://managed.internal:5432/app"
                """);
        assertThat(result.secretValues().get("ASYNC"))
                .asString()
                .isEqualTo("postgresql+asyncpg://compose:hunter2@managed.internal:5432/app");
        assertThat(result.needsDatabaseRole()).isTrue();
        assertThat(result.skipped()).noneMatch(line -> line.startsWith("services.web"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "environment: {STORE: 'Host=postgres;Password=hunter2'} | services.web.environment.STORE: it still names postgres",
                "environment: {STORE: 'postgres://postgres:hunter2@postgres/other'} | services.web.environment.STORE: it still names postgres",
                "environment: {PGHOST: postgres} | no variable has the user or the database name; use the host managed.internal",
                "command: 'wait-for postgres:5432 serve' | services.web: a command or a file in vt.toml still names postgres",
                "user: web | connects with the secret DATABASE_URL"
            })
    void whatCannotBeChangedIsReported(String web, String line) throws IOException {
        assertThat(String.join("\n", convert("postgres", web).skipped())).contains(line);
    }
}
