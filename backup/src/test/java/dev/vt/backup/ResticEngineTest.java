package dev.vt.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.vt.api.node.BackupStore;
import dev.vt.backup.BackupException.Problem;
import dev.vt.backup.s3.MockBucket;
import dev.vt.images.DurableFiles;
import dev.vt.runtime.host.HostCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the engine against a directory store. Needs restic. */
@Tag("slow")
class ResticEngineTest {
    private static final String PATH = "clu_a/org_b/vol_c";
    private static final String TAG = "bak_1";
    private static final byte[] KEY = "0123456789abcdef0123456789abcdef".getBytes(UTF_8);

    @TempDir
    Path directory;

    private Path memory;
    private Path store;
    private ResticEngine engine;
    private byte[] device;

    @BeforeEach
    void prepare() throws Exception {
        memory = Files.createTempDirectory(Path.of("/dev/shm"), "vvn-restic");
        store = Files.createDirectory(directory.resolve("store"));
        engine = new ResticEngine(memory);
        device = new byte[3 << 20];
        new Random(1).nextBytes(device);
        Arrays.fill(device, 1 << 20, 2 << 20, (byte) 0);
        System.arraycopy("PLAINTEXT-THAT-MUST-NOT-BE-SEEN".getBytes(UTF_8), 0, device, 1 << 20, 31);
    }

    @AfterEach
    void nothingIsLeftOfTheKey() throws IOException {
        try (Stream<Path> files = Files.list(memory)) {
            assertThat(files.toList()).isEmpty();
        }
        assertThat(ProcessHandle.current()
                        .children()
                        .map(child -> child.info().commandLine().orElse("")))
                .noneMatch(line -> line.contains("restic"));
        DurableFiles.deleteTree(memory);
    }

    @Test
    void givesBackWhatItWasGivenAndTheStoreShowsNothingOfIt() throws Exception {
        BackupEngine.Stored stored = backup(TAG, device);
        assertThat(stored.addedBytes()).isGreaterThan(1 << 20);
        assertThat(restore(KEY, TAG)).isEqualTo(device);
        for (Path file : storeFiles()) {
            assertThat(new String(Files.readAllBytes(file), java.nio.charset.StandardCharsets.ISO_8859_1))
                    .doesNotContain("PLAINTEXT-THAT");
        }
    }

    @Test
    void aStreamOfUnknownLengthIsStoredWhole() {
        engine = new ResticEngine(memory, "site.tar");
        engine.backup(
                repository(KEY),
                TAG,
                new ByteArrayInputStream(device),
                BackupEngine.UNKNOWN_LENGTH,
                new Cancellation());
        assertThat(restore(KEY, TAG)).isEqualTo(device);
    }

    /** Unchanged data is not stored again. */
    @Test
    void aSecondBackupStoresTheDifferenceOnly() {
        device = new byte[32 << 20];
        new Random(2).nextBytes(device);
        long first = backup(TAG, device).addedBytes();
        device[12345] ^= 1;
        long second = backup("bak_2", device).addedBytes();
        assertThat(second).isLessThan(first / 4);
        assertThat(restore(KEY, "bak_2")).isEqualTo(device);
    }

    /** Pruning frees the data of the pruned backups and nothing else. */
    @Test
    @Tag("matrix")
    void forgettingABackupFreesItsData() throws Exception {
        engine.forget(repository(KEY), Set.of("bak_0"), new Cancellation());
        device = new byte[16 << 20];
        new Random(2).nextBytes(device);
        backup(TAG, device);
        byte[] other = new byte[16 << 20];
        new Random(3).nextBytes(other);
        backup("bak_2", other);
        backup("bak_3", device);
        long all = storedBytes();
        engine.forget(repository(KEY), Set.of("bak_0", "bak_2"), new Cancellation());
        assertThat(storedBytes()).isLessThan(all * 2 / 3);
        assertProblem(Problem.BACKUP_NOT_USABLE, () -> restore(KEY, "bak_2"));
        assertThat(restore(KEY, TAG)).isEqualTo(device);
        engine.forget(repository(KEY), Set.of("bak_1", "bak_2"), new Cancellation());
        assertThat(restore(KEY, "bak_3")).isEqualTo(device);
    }

    /** Pruning locks the repository exclusively, and may be killed while it holds the lock. */
    @Test
    @Tag("matrix")
    void anExclusiveLockIsRespectedWhileItsOwnerLivesAndNoLonger() throws Exception {
        backup(TAG, device);
        Process owner = lockExclusively();
        try {
            assertProblem(Problem.STORE_BUSY, () -> engine.forget(repository(KEY), Set.of(TAG), new Cancellation()));
        } finally {
            owner.destroyForcibly().waitFor();
        }
        assertThat(restore(KEY, TAG)).isEqualTo(device);
        lockExclusively().destroyForcibly().waitFor();
        backup("bak_2", device);
    }

    /** Holds the lock with a check that reads 1 KiB per second. */
    private Process lockExclusively() throws Exception {
        Path password = Files.write(directory.resolve("password"), KEY);
        Path repository = store.resolve(PATH);
        Process check = new ProcessBuilder(
                        "restic",
                        "--no-cache",
                        "--repo=" + repository,
                        "--password-file=" + password,
                        "--limit-download=1",
                        "check",
                        "--read-data")
                .start();
        assertThat(check.inputReader(UTF_8).lines().anyMatch(line -> line.contains("load indexes")))
                .as("locked")
                .isTrue();
        return check;
    }

    private long storedBytes() throws IOException {
        long sum = 0;
        for (Path file : storeFiles()) {
            sum += Files.size(file);
        }
        return sum;
    }

    @Test
    void anotherKeyOpensNothing() {
        backup(TAG, device);
        byte[] wrong = "another key, just as long as it!".getBytes(UTF_8);
        assertProblem(Problem.KEY_UNAVAILABLE, () -> restore(wrong, TAG));
    }

    /** Neither a read error nor a short stream is mistaken for the end of the device. */
    @Test
    void aStreamThatBreaksOffIsNoBackup() {
        assertProblem(Problem.READ_FAILED, () -> backup(TAG, new FailingStream(device), device.length));
        assertProblem(Problem.TRUNCATED, () -> backup(TAG, new ByteArrayInputStream(device), device.length + 1));
        assertProblem(Problem.TRUNCATED, () -> backup(TAG, new ByteArrayInputStream(device), device.length - 1));
        assertProblem(Problem.BACKUP_NOT_USABLE, () -> restore(KEY, TAG));
        backup(TAG, device);
        assertThat(restore(KEY, TAG)).isEqualTo(device);
    }

    @Test
    void restoringAMissingBackupReportsNotUsable() {
        assertProblem(Problem.BACKUP_NOT_USABLE, () -> restore(KEY, TAG));
        backup(TAG, device);
        assertProblem(Problem.BACKUP_NOT_USABLE, () -> restore(KEY, "bak_2"));
    }

    /** A flipped byte is detected in each kind of object. */
    @Test
    void aFlippedByteIsFound() throws Exception {
        backup(TAG, device);
        for (String kind : List.of("data", "index", "snapshots", "keys", "config")) {
            Path victim = storeFiles().stream()
                    .filter(file ->
                            store.resolve(PATH).relativize(file).toString().startsWith(kind))
                    .findFirst()
                    .orElseThrow();
            byte[] good = Files.readAllBytes(victim);
            byte[] bad = good.clone();
            bad[bad.length / 2] ^= 0x40;
            Files.setPosixFilePermissions(victim, PosixFilePermissions.fromString("rw-------"));
            Files.write(victim, bad);
            assertThatThrownBy(() -> restore(KEY, TAG)).as(kind).isInstanceOf(BackupException.class);
            Files.write(victim, good);
        }
        // The last flip has been undone, so the restore succeeds again.
        assertThat(restore(KEY, TAG)).isEqualTo(device);
    }

    @Test
    void aMissingStoreDirectoryIsNotCreated() throws Exception {
        Files.delete(store);
        assertProblem(Problem.STORE_UNREACHABLE, () -> backup(TAG, device));
        assertThat(Files.exists(store)).isFalse();
    }

    /** An endpoint that refuses connections causes a failure within one command timeout. */
    @Test
    @Tag("matrix")
    void cancellingEndsItAtOnce() throws Exception {
        Cancellation cancellation = new Cancellation();
        InputStream endless = new InputStream() {
            private long read;

            @Override
            public int read() {
                return 0;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                read += length;
                if (read > 8 << 20) {
                    cancellation.cancel();
                }
                new Random(read).nextBytes(buffer);
                return length;
            }
        };
        assertThatThrownBy(() -> engine.backup(repository(KEY), TAG, endless, 1L << 40, cancellation))
                .isInstanceOf(BackupException.class);
        assertProblem(Problem.BACKUP_NOT_USABLE, () -> restore(KEY, TAG));
    }

    /** The store, the key and stock restic are enough to read a backup. */
    @Test
    void stockResticReadsIt() throws Exception {
        backup(TAG, device);
        Path password = directory.resolve("password");
        Files.write(password, KEY);
        Path target = directory.resolve("recovered");
        HostCommand.run(List.of(
                "restic",
                "--no-cache",
                "-r",
                store.resolve(PATH).toString(),
                "--password-file",
                password.toString(),
                "restore",
                "latest",
                "--tag",
                TAG,
                "--target",
                target.toString()));
        assertThat(Files.readAllBytes(target.resolve("volume.raw"))).isEqualTo(device);
    }

    /** The store's response determines the reason code, for both restores and backups. */
    @ParameterizedTest
    @CsvSource({"403, AccessDenied, STORE_CREDENTIALS", "0, none, STORE_UNREACHABLE"})
    void anS3StoreThatRefusesIsNoEmptyStore(int status, String code, Problem problem) throws Exception {
        HttpServer s3 = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        s3.createContext("/", exchange -> {
            byte[] body = ("<Error><Code>" + code + "</Code><Message>Access Denied.</Message></Error>").getBytes(UTF_8);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(status, head ? -1 : body.length);
            if (!head) {
                exchange.getResponseBody().write(body);
            }
            exchange.close();
        });
        if (status != 0) {
            s3.start();
        }
        BackupStore away = new BackupStore(
                "s3",
                "s3",
                null,
                "http://127.0.0.1:" + s3.getAddress().getPort(),
                "us-east-1",
                "bucket",
                "prefix",
                true,
                "id",
                "secret",
                null);
        if (status == 0) {
            s3.stop(0);
        }
        // Allow time for a rejection to arrive. For an unreachable store, a timeout gives the same result.
        ResticEngine hasty = new ResticEngine(memory, "restic", Duration.ofSeconds(status == 0 ? 3 : 20));
        try {
            Repository repository = new Repository(away, PATH, KEY.clone());
            assertProblem(
                    problem, () -> hasty.restore(repository, TAG, new ByteArrayOutputStream(), new Cancellation()));
            assertProblem(
                    problem,
                    () -> hasty.backup(
                            repository, TAG, new ByteArrayInputStream(device), device.length, new Cancellation()));
        } finally {
            s3.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"SCALEWAY,", "GARAGE, us-east-1"})
    void aBucketWithObjectLockWorksWithoutItsRegion(MockBucket.Provider provider, @Nullable String region)
            throws Exception {
        try (MockBucket bucket = new MockBucket(provider)) {
            Repository repository = new Repository(bucket.store("backups", region), PATH, KEY.clone());
            engine.backup(repository, TAG, new ByteArrayInputStream(device), device.length, new Cancellation());
            ByteArrayOutputStream restored = new ByteArrayOutputStream();
            engine.restore(repository, TAG, restored, new Cancellation());
            assertThat(restored.toByteArray()).isEqualTo(device);
        }
    }

    @Test
    void aMissingBucketIsNamedAndNotCreated() throws Exception {
        try (MockBucket bucket = new MockBucket(MockBucket.Provider.AWS)) {
            Repository repository = new Repository(bucket.store("bakups", MockBucket.REGION), PATH, KEY.clone());
            assertThatThrownBy(() -> engine.backup(
                            repository, TAG, new ByteArrayInputStream(device), device.length, new Cancellation()))
                    .hasMessageStartingWith("bucket bakups does not exist");
            assertThat(bucket.requests()).containsExactly("GET /bakups/");
        }
    }

    @Test
    void hostileRepositoryPathsAreRefused() {
        for (String path : List.of("", "..", "../x", "a/../b", "/etc", "a//b", "a b", "-o", "a\n")) {
            assertThatThrownBy(() -> new Repository(storeRecord(), path, KEY.clone()))
                    .as(path)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aStoreNeverPrintsItsCredential() {
        BackupStore s3 =
                new BackupStore("s", "s3", null, "https://s3.test", null, "b", null, true, "id", "very-secret", null);
        assertThat(s3 + " " + new Repository(s3, PATH, KEY.clone())).doesNotContain("very-secret");
    }

    private BackupEngine.Stored backup(String tag, byte[] bytes) {
        return backup(tag, new ByteArrayInputStream(bytes), bytes.length);
    }

    private BackupEngine.Stored backup(String tag, InputStream bytes, long length) {
        return engine.backup(repository(KEY), tag, bytes, length, new Cancellation());
    }

    private byte[] restore(byte[] key, String tag) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        engine.restore(repository(key), tag, out, new Cancellation());
        return out.toByteArray();
    }

    private Repository repository(byte[] key) {
        return new Repository(storeRecord(), PATH, key.clone());
    }

    private BackupStore storeRecord() {
        return new BackupStore("local", "dir", store.toString(), null, null, null, null, false, null, null, null);
    }

    private List<Path> storeFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(store)) {
            all.filter(Files::isRegularFile).forEach(files::add);
        }
        return files;
    }

    private static void assertProblem(Problem problem, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BackupException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }

    /** A stream that fails halfway. */
    private static final class FailingStream extends InputStream {
        private final InputStream bytes;
        private int left;

        FailingStream(byte[] bytes) {
            this.bytes = new ByteArrayInputStream(bytes);
            this.left = bytes.length / 2;
        }

        @Override
        public int read() throws IOException {
            throw new IOException("not read byte by byte");
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (left <= 0) {
                throw new IOException("an error of the medium");
            }
            int count = bytes.read(buffer, offset, Math.min(length, left));
            left -= count;
            return count;
        }
    }
}
