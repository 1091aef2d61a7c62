package dev.vt.control.postgres.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.release.ManifestProblems;
import dev.vt.control.postgres.database.Database;
import dev.vt.manifest.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;

/** Builds the manifest of the app that runs a database. */
public final class PostgresManifest {
    public static final String PROCESS = "postgres";

    private PostgresManifest() {}

    /** The images disagree on the data directory, so none of their defaults is used. */
    public static Manifest of(long memoryBytes, long diskBytes) {
        return ManifestProblems.require(
                String.format(Locale.ROOT, """
            schema_version = "v1"

            [processes.postgres]
            command = ["sh", "/opt/vt-postgres/start.sh"]
            user = "postgres"
            vars = { PGDATA = "/var/lib/vt-postgres/data", PGHOST = "/tmp/vt-postgres", PGPORT = "%1$d", MEMORY_MB = "%2$d", DISK_MB = "%3$d" }
            resources.memory = "%2$dMi"
            ports = [{ name = "postgres", internal = %1$d }]
            mounts = [{ volume = "data", path = "/var/lib/vt-postgres" }]
            stop = { signal = "INT", grace_seconds = 120 }
            deploy = { startup_timeout_seconds = 1800, progress_timeout_seconds = 3600 }

            [processes.postgres.health]
            type = "command"
            command = ["sh", "-c", '[ ! -d "$PGDATA" ] || pg_isready -q -U postgres']
            timeout_seconds = 10

            [[processes.postgres.files]]
            path = "/opt/vt-postgres/start.sh"
            content = '''
            %4$s'''

            [[volumes]]
            name = "data"
            size = "%3$dMi"
            backup_enabled = false
            """, Database.PORT, memoryBytes >> 20, diskBytes >> 20, script("start.sh")));
    }

    static String script(String name) {
        try (InputStream in = requireNonNull(PostgresManifest.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }
}
