package dev.vt.control.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Runs databases on PostgreSQL 17, the default version, with pgvector. micromamba installs them. */
@SuppressWarnings("NullAway.Init")
abstract class RunningPostgres17 extends RunningDatabases {
    @TempDir
    static Path installation;

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        Files.setPosixFilePermissions(installation, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path log = installation.resolve("log");
        Process micromamba = new ProcessBuilder(
                        "micromamba",
                        "create",
                        "-yqp",
                        installation + "/17",
                        "--override-channels",
                        "-c",
                        "conda-forge",
                        "postgresql=17",
                        "pgvector")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!micromamba.waitFor(Duration.ofMinutes(5))) {
            micromamba.destroyForcibly();
        }
        assertThat(micromamba.waitFor()).as("%s", Files.readString(log)).isZero();
    }

    @Override
    Path binaries() {
        return installation.resolve("17/bin");
    }

    String instance(String path) {
        return get(path).path("instance_id").asText();
    }
}
