package dev.vt.control.server.recovery;

import static dev.vt.control.server.recovery.BackupOptions.ALL_EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.server.Catalogue;
import dev.vt.control.server.recovery.BackupOptions.Action;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import dev.vt.kernel.Ids;
import dev.vt.kernel.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BackupsTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @TempDir
    Path temp;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private Path file;

    @BeforeEach
    void fill() {
        file = temp.resolve("backup.vt");
        TestClient operator = server.operator();
        String org = "/v1/orgs/" + server.orgId();
        for (int i = 0; i < 5; i++) {
            operator.post(org + "/projects", Json.object().put("name", "p-" + i));
        }
        String id = operator.post(org + "/projects", Json.object().put("name", "gone"))
                .id();
        operator.delete(org + "/projects/" + id);
    }

    private int run(BackupOptions options) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return Backups.run(options, out, out);
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    private String url() {
        PostgresAddress address = server.database().address();
        URI jdbc = URI.create(address.url().substring("jdbc:".length()));
        return "postgresql://" + address.user() + ":" + address.password() + "@" + jdbc.getHost() + ":" + jdbc.getPort()
                + jdbc.getPath();
    }

    private void backUp() {
        assertThat(backUp(null)).as(output()).isZero();
    }

    private int backUp(@Nullable Path passphrase) {
        return run(new BackupOptions(
                Action.BACKUP, server.dataDir(), file, passphrase, null, URI.create(url()), ALL_EVENTS, ""));
    }

    private int verify(Path backup, @Nullable Path dataDir, @Nullable Path passphrase, @Nullable Path masterKey) {
        return run(new BackupOptions(Action.VERIFY, dataDir, backup, passphrase, masterKey, null, ALL_EVENTS, ""));
    }

    private int restore(Path target, @Nullable Path masterKey, long toEvent) {
        return run(new BackupOptions(Action.RESTORE, target, file, null, masterKey, null, toEvent, ""));
    }

    private static List<StoredEvent> events(EventStore store) {
        return store.events().read(0, 1000, EventFilter.ALL).events();
    }

    @Test
    void aBackupOfARunningServerRestoresIntoAnEmptyOne() throws IOException {
        backUp();
        Verification original = server.control().store().store().verify();
        assertThat(verify(file, server.dataDir(), null, null)).as(output()).isZero();

        Path target = temp.resolve("restored");
        Path key = server.dataDir().resolve("master.key");
        assertThat(restore(target, key, ALL_EVENTS)).as(output()).isZero();

        assertThat(output()).contains("restored: last event " + original.head() + ", chain " + original.chainHash());
        Catalogue catalogue = Catalogue.of(target);
        try (EmbeddedPostgres postgres =
                        EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(target.resolve("postgres")));
                EventStore store = EventStore.open(
                        postgres.database("vt"),
                        catalogue.projections(),
                        catalogue.schemas(),
                        EventStore.Config.DEFAULT)) {
            // The server has kept running, and may have raised alerts since.
            List<StoredEvent> before = events(server.control().store().store()).stream()
                    .filter(event -> event.eventId() <= original.head())
                    .toList();
            List<StoredEvent> after = events(store);
            assertThat(after.subList(0, before.size())).isEqualTo(before);
            assertThat(after.subList(before.size(), after.size()))
                    .extracting(StoredEvent::type)
                    .as("the old server is no longer a member")
                    .containsExactly("cluster.recovered", "server.left");
            assertThat(after.getLast().eventId())
                    .as("above every event id that a client may have seen")
                    .isGreaterThan(original.head() + 1_000_000);
            Map<String, String> views = new TreeMap<>(store.verify().digests());
            Map<String, String> wanted = new TreeMap<>(original.digests());
            List.of("clusters", "servers").forEach(changed -> {
                views.remove(changed);
                wanted.remove(changed);
            });
            assertThat(views).isEqualTo(wanted);
            assertThat(store.sideRecords()
                            .find("recovery", "epoch")
                            .orElseThrow()
                            .version())
                    .isEqualTo(1);
            assertThat(store.sideRecords().list("wrapped_key", "", 100))
                    .usingRecursiveFieldByFieldElementComparator()
                    .isEqualTo(server.control().store().store().sideRecords().list("wrapped_key", "", 100));
        }
        assertThat(restore(target, null, ALL_EVENTS))
                .as("the directory is not empty any more")
                .isEqualTo(5);
        assertThat(output()).contains("already_bootstrapped");
    }

    @Test
    void aRestoreCanEndBeforeTheBackupDoes() {
        long head = server.control().store().head();
        backUp();
        long wanted = head - 3;
        Path key = server.dataDir().resolve("master.key");

        assertThat(restore(temp.resolve("restored"), key, wanted)).as(output()).isZero();

        assertThat(output()).contains("restored: last event " + wanted);
    }

    @Test
    void aDamagedTruncatedOrForeignBackupIsRefused() throws IOException {
        backUp();
        byte[] whole = Files.readAllBytes(file);
        for (int at : new int[] {0, 5, 60, whole.length / 2, whole.length - 1}) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertThat(verifies(changed)).as("byte " + at + ": " + output()).isEqualTo(2);
        }
        for (int length : new int[] {0, 3, 100, whole.length - 1}) {
            assertThat(verifies(java.util.Arrays.copyOf(whole, length)))
                    .as("cut to " + length)
                    .isEqualTo(2);
        }
        MasterKeyFile.createIfAbsent(
                temp.resolve("other.key"), Ids.uuidV7(Clock.systemUTC(), new SecureRandom()), new SecureRandom());
        assertThat(verify(file, null, null, temp.resolve("other.key"))).isEqualTo(2);
        assertThat(verify(temp.resolve("nothing"), server.dataDir(), null, null))
                .isEqualTo(4);
        assertThat(restore(temp.resolve("keyless"), null, ALL_EVENTS))
                .as("without the master key")
                .isEqualTo(2);
        assertThat(new String(whole, StandardCharsets.ISO_8859_1))
                .doesNotContain("project.created", "owner@example.com", "acme");
    }

    private int verifies(byte[] content) throws IOException {
        Path damaged = temp.resolve("damaged.vt");
        Files.write(damaged, content);
        return verify(damaged, server.dataDir(), null, null);
    }

    @Test
    void aPassphraseOpensWhatItClosed() throws IOException {
        Path phrase = Files.writeString(temp.resolve("phrase"), "correct horse battery\n");
        Path wrong = Files.writeString(temp.resolve("wrong"), "correct horse batterie\n");
        assertThat(backUp(phrase)).as(output()).isZero();

        assertThat(verify(file, null, wrong, null)).isEqualTo(2);
        assertThat(verify(file, server.dataDir(), null, null)).isEqualTo(2);
        assertThat(verify(file, null, phrase, null)).as(output()).isZero();
        assertThat(backUp(null)).as("a backup is never overwritten").isEqualTo(5);
    }
}
