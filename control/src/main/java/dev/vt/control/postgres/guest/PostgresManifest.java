package dev.vt.control.postgres.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.release.ManifestProblems;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.replication.Replication;
import dev.vt.manifest.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.stream.Collectors;

/** Builds the manifest of the app that runs a database. */
public final class PostgresManifest {

    private PostgresManifest() {}

    /**
     * The manifest has every possible member. They are deployed one at a time, as needed.
     *
     * @param restarts is a part of a file, so that a higher number restarts the members
     */
    public static Manifest of(long memoryBytes, long diskBytes, int restarts) {
        return ManifestProblems.require("schema_version = \"v1\"\n"
                + Replication.MEMBERS.stream()
                        .map(name -> member(name, memoryBytes, diskBytes) + settingsScript(name, restarts))
                        .map(PostgresManifest::compact)
                        .collect(Collectors.joining()));
    }

    /** Returns the name of a member's volume in the manifest. */
    public static String volumeOf(String member) {
        return member.replace("postgres", "data");
    }

    /** Whether the member's {@code member.sh} admits no clients until its promotion is recorded. */
    public static boolean gatesPromotion(Manifest manifest, String member) {
        return manifest.effective(Database.ENV)
                .process(member)
                .filter(process -> process.vars().containsKey("GATED_PROMOTION"))
                .isPresent();
    }

    /** The images disagree on the data directory, so none of their defaults is used. */
    private static String member(String name, long memoryBytes, long diskBytes) {
        return String.format(
                Locale.ROOT,
                """
            [processes.%1$s]
            command = ["sh", "/opt/vt-postgres/start.sh"]
            user = "postgres"
            resources.memory = "%4$dMi"
            ports = [{ name = "postgres", internal = %3$d }]
            mounts = [{ volume = "%2$s", path = "/var/lib/vt-postgres" }]
            stop = { signal = "INT", grace_seconds = 120 }
            deploy = { startup_timeout_seconds = 1800, progress_timeout_seconds = 3600 }
            health = { type = "command", command = ["sh", "/opt/vt-postgres/start.sh", "health"], timeout_seconds = 10, failure_threshold = 30 }

            [processes.%1$s.vars]
            PGDATA = "/var/lib/vt-postgres/data"
            PGHOST = "/tmp/vt-postgres"
            PGPORT = "%3$d"
            MEMORY_MB = "%4$d"
            DISK_MB = "%5$d"
            LEASE_SECONDS = "%6$d"
            GATED_PROMOTION = "yes"

            [[processes.%1$s.files]]
            path = "/opt/vt-postgres/start.sh"
            content = '''
            %7$s'''

            [[processes.%1$s.files]]
            path = "/opt/vt-postgres/member.sh"
            content = '''
            %8$s'''

            [[volumes]]
            name = "%2$s"
            size = "%5$dMi"
            backup_enabled = false
            """,
                name,
                volumeOf(name),
                Database.PORT,
                memoryBytes >> 20,
                diskBytes >> 20,
                Replication.LEASE.toSeconds(),
                script("start.sh"),
                script("member.sh"));
    }

    /** Removes indentation and comment lines, because a manifest has at most 64 KiB and contains each script three times. */
    static String compact(String text) {
        return text.replaceAll("(?m)^ *(# .*\n)?", "");
    }

    private static String settingsScript(String member, int restarts) {
        return "[[processes." + member + ".files]]\npath = \"/opt/vt-postgres/settings.sh\"\ncontent = '''\n"
                + script("settings.sh") + "#restart=" + restarts + "\n'''\n";
    }

    static String script(String name) {
        try (InputStream in = requireNonNull(PostgresManifest.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }
}
