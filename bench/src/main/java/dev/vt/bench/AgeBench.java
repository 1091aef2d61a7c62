package dev.vt.bench;

import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.cluster.continuousbackup.Chain;
import dev.vt.control.cluster.continuousbackup.ChainWriter;
import dev.vt.control.cluster.continuousbackup.SealedObjects;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.server.Catalogue;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.FileTrees;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventStore;
import dev.vt.eventlog.store.LogSegments;
import dev.vt.kernel.Ids;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/**
 * {@code ./dev bench age [EVENTS [STEP...]]}: measures the operations whose cost can grow with the log, on an {@link AgedLog}. It always measures
 * start-up and uploads. The other steps are {@code upgrade} and {@code restore}, which are the default; {@code rebuild}, a replay of every event;
 * and {@code whole}, an upload without shared blocks.
 */
public final class AgeBench {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final double TICKS_PER_SECOND = 100;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private final Path home;
    private final Path store;
    private final Catalogue catalogue;
    private final MasterKeyFile keys;

    private AgeBench(Path home) throws IOException {
        this.home = home;
        this.store = Files.createDirectory(home.resolve("store"));
        this.catalogue = Catalogue.of(home);
        SecureRandom random = new SecureRandom();
        this.keys = MasterKeyFile.createIfAbsent(home.resolve("master.key"), Ids.uuidV7(CLOCK, random), random);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        long size = args.length == 0 ? 500_000 : Long.parseLong(args[0]);
        List<String> steps =
                args.length < 2 ? List.of("upgrade", "restore") : List.of(args).subList(1, args.length);
        Path home = Files.createTempDirectory(
                "vt-age-", PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        try {
            new AgeBench(home).run(size, steps);
        } finally {
            FileTrees.delete(home);
        }
    }

    private void run(long size, List<String> steps) throws IOException, InterruptedException {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(home.resolve("pg")))) {
            PostgresAddress database = postgres.database("vt");
            Jdbi sql = Jdbi.create(database.dataSource());
            open(database).close();
            AgedLog log = new AgedLog(database, catalogue, size);
            measure("generate", () -> log.growTo(Math.max(size / 2, size - AgedLog.EVENTS_PER_DAY)));
            measure("first upload", () -> upload(database, log, true));
            log.growTo(size);
            // Otherwise PostgreSQL does this during a measurement.
            sql.useHandle(handle -> List.of("VACUUM", "CHECKPOINT").forEach(handle::execute));
            if (steps.contains("whole")) {
                measure("upload without blocks", () -> upload(database, log, false));
            }
            measure("daily upload", () -> upload(database, log, true));
            measure("upload after election", () -> upload(database, log, true));
            measure("start-up", () -> open(database).close());
            if (steps.contains("upgrade")) {
                sql.useHandle(handle ->
                        handle.execute("UPDATE log.checkpoints SET code_version = 0 WHERE projection = 'placement'"));
                measure("upgrade", () -> open(database).close());
            }
            try (EventStore opened = open(database)) {
                System.out.println(log.head() + " events, " + opened.logBytes() / 1_000_000 + " MB with indexes");
                if (steps.contains("rebuild")) {
                    measure("rebuild", () -> opened.rebuild("placement"));
                }
            }
        }
        FileTrees.delete(home.resolve("pg"));
        if (steps.contains("restore")) {
            measure("restore", this::restore);
        }
    }

    private EventStore open(PostgresAddress database) {
        return EventStore.open(database, catalogue.projections(), catalogue.schemas(), EventStore.Config.DEFAULT);
    }

    /** Starts a chain, as the leader does every day and after its election. */
    private void upload(PostgresAddress database, AgedLog log, boolean withBlocks) throws IOException {
        try (ObjectStore objects = ObjectStore.of(BackupStores.directory("main", store.toString()), CLOCK)) {
            Instant history = Jdbi.create(database.dataSource())
                    .withHandle(handle -> LogSegments.lastRestore(handle, log.clusterId()))
                    .orElse(Instant.EPOCH);
            Chain.Id id = new Chain.Id(history, log.head(), CLOCK.instant(), keys.primaryKeyId());
            var _ = new ChainWriter(
                    new SealedObjects(objects, log.clusterId(), keys, home, CLOCK), database, id, withBlocks);
        }
    }

    /** Runs the command with the heap limit of a server. */
    private void restore() throws IOException, InterruptedException {
        Process restore = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx768m",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "dev.vt.distribution.Main",
                        "server",
                        "restore",
                        "--data-dir",
                        home.resolve("restored").toString(),
                        "--master-key-file",
                        home.resolve("master.key").toString(),
                        "--from-store",
                        "dir:" + store)
                .inheritIO()
                .start();
        if (restore.waitFor() != 0) {
            throw new IllegalStateException("the restore failed");
        }
    }

    private void measure(String name, Step step) throws IOException, InterruptedException {
        long bytes = storedBytes();
        double cpu = cpuSeconds();
        long start = System.nanoTime();
        step.run();
        System.out.printf(
                Locale.ROOT,
                "%-22s %8.1f s %8.1f s of CPU %8.1f MB uploaded%n",
                name,
                (System.nanoTime() - start) / 1e9,
                cpuSeconds() - cpu,
                (storedBytes() - bytes) / 1e6);
    }

    private long storedBytes() throws IOException {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** Includes PostgreSQL and all other descendants, also those that have exited. */
    private static double cpuSeconds() throws InterruptedException {
        // A process that exits during the count would be missed.
        Thread.sleep(500);
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                        .mapToLong(AgeBench::ticks)
                        .sum()
                / TICKS_PER_SECOND;
    }

    /** Sums utime, stime, cutime and cstime; see proc_pid_stat(5). */
    private static long ticks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1), 11, 15)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException exited) {
            return 0;
        }
    }
}
