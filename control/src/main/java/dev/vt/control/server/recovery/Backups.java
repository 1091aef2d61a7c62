package dev.vt.control.server.recovery;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.control.cluster.backup.BackupKey;
import dev.vt.control.cluster.backup.ServerFiles;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.cluster.continuousbackup.Chain;
import dev.vt.control.cluster.continuousbackup.StoredBackup;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.cluster.store.DataDirBusyException;
import dev.vt.control.cluster.store.RaftFile;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.server.Catalogue;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.postgres.EmbeddedPostgres;
import dev.vt.eventlog.postgres.FileTrees;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.LogArchive;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Ids;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@code vt server backup} and {@code restore}. */
public final class Backups {
    private static final Logger log = LoggerFactory.getLogger(Backups.class);
    static final int OK = 0;
    static final int INVALID_USAGE = 2;
    private static final int NOT_FOUND = 4;
    static final int CONFLICT = 5;
    private static final int UNAVAILABLE = 6;
    static final int NOT_CLEAN = 9;
    static final String DATABASE = "vt";
    static final String AFTER_RESTORE =
            "then: vt cluster recovery status, and vt cluster orphans list; nothing is allocated until the nodes have reported";

    private final PrintStream out;
    private final PrintStream err;
    private final Clock clock = Clock.systemUTC();
    private final SecureRandom random = new SecureRandom();

    Backups(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /** Performs the operation, prints its result and returns the exit code. */
    public static int run(BackupOptions options, PrintStream out, PrintStream err) {
        return new Backups(out, err).run(options);
    }

    private int run(BackupOptions options) {
        try {
            return switch (options.action()) {
                case BACKUP -> backup(options);
                case VERIFY -> verify(options);
                case RESTORE -> restore(options);
                case SURVIVE ->
                    new SurvivorRestore(out, err, Ids.uuidV7(clock, random), clock)
                            .run(Objects.requireNonNull(options.dataDir()), options.confirmed());
            };
        } catch (BackupFormatException | MasterKeyUnavailableException e) {
            return refuse(INVALID_USAGE, String.valueOf(e.getMessage()));
        } catch (DataDirBusyException e) {
            return refuse(CONFLICT, String.valueOf(e.getMessage()));
        } catch (LogArchive.NotEmptyException e) {
            return refuse(CONFLICT, "already_bootstrapped: " + e.getMessage() + "; restore into an empty directory");
        } catch (NoSuchFileException e) {
            return refuse(NOT_FOUND, "file " + e.getFile() + " does not exist");
        } catch (FileAlreadyExistsException e) {
            return refuse(CONFLICT, "file " + e.getFile() + " already exists");
        } catch (IOException e) {
            throw new UncheckedIOException("backup or restore failed", e);
        }
    }

    private int refuse(int exit, String message) {
        err.println("error: " + message);
        return exit;
    }

    private int backup(BackupOptions options) throws IOException {
        Path dataDir = Objects.requireNonNull(options.dataDir());
        if (Files.exists(options.file())) {
            throw new FileAlreadyExistsException(options.file().toString());
        }
        BackupKey key = key(options);
        try (Source source = Source.of(options, dataDir)) {
            LogArchive.Contents[] written = new LogArchive.Contents[1];
            BackupFile.create(options.file(), key, Ids.uuidV7(clock, random), clock.instant(), random, plain -> {
                written[0] = LogArchive.write(source.address(), plain);
                out.println("writing the images and local site backups");
                print(ServerFiles.write(dataDir, plain));
            });
            print("backed up", written[0]);
        }
        return OK;
    }

    private void print(String what, LogArchive.Contents contents) {
        out.println(what + ": last event " + contents.lastEventId() + ", chain " + contents.chainHash() + ", "
                + contents.sideRecords() + " side records");
    }

    private void print(ServerFiles.Totals totals) {
        out.println("images and local site backups: " + totals.files() + " files, " + totals.bytes() + " bytes");
    }

    /** Replays the backup in a temporary database, without touching the server or its data. */
    private int verify(BackupOptions options) throws IOException {
        BackupKey key = key(options);
        Path scratch = Files.createTempDirectory("vt-backup-verify-");
        try (InputStream content = BackupFile.open(options.file(), key);
                EmbeddedPostgres postgres =
                        EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(scratch.resolve("pg")))) {
            LogArchive.Contents contents = LogArchive.read(postgres.database(DATABASE), content, Long.MAX_VALUE);
            print(ServerFiles.read(content, null));
            Verification found = Catalogue.of(scratch).replay(postgres.address(DATABASE));
            print(found.ok() ? "verified" : "not verified", contents);
            found.differences().forEach(difference -> err.println("error: " + difference));
            return found.ok() ? OK : NOT_CLEAN;
        } finally {
            FileTrees.delete(scratch);
        }
    }

    private int restore(BackupOptions options) throws IOException {
        try (DataDir dataDir = DataDir.open(Objects.requireNonNull(options.dataDir()))) {
            if (options.recoveryFile() instanceof Path file) {
                return restoreWithRecoveryFile(options, dataDir, file);
            }
            if (options.masterKeyFile() != null) {
                MasterKeyFile.open(options.masterKeyFile());
                install(options.masterKeyFile(), dataDir.masterKey());
            }
            // Require the master key even with a passphrase: the restored server cannot decrypt its keys without it.
            BackupKey.Master master = new BackupKey.Master(MasterKeyFile.open(dataDir.masterKey()));
            StoreSource store = options.store();
            return store != null
                    ? restoreFromStore(options, dataDir, store.resolve(), store.clusterId(), master.keys())
                    : restoreFromFile(options, dataDir, options.passphraseFile() == null ? master : key(options));
        }
    }

    private int restoreFromFile(BackupOptions options, DataDir dataDir, BackupKey key) throws IOException {
        try (InputStream content = BackupFile.open(options.file(), key);
                Source target = emptyTarget(options, dataDir)) {
            out.println("reading the backup");
            LogArchive.Contents contents = LogArchive.read(target.address(), content, options.toEvent());
            dataDir.recover();
            print(ServerFiles.read(content, dataDir.root()));
            return finish(
                    dataDir,
                    target.address(),
                    contents,
                    Math.max(contents.archivedTo(), options.seenEvent()),
                    RestoredImages.Source.NONE,
                    options.rehearsal());
        }
    }

    private int restoreWithRecoveryFile(BackupOptions options, DataDir dataDir, Path path) {
        if (dataDir.isInitialised()) {
            return refuse(
                    CONFLICT,
                    "already_bootstrapped: " + dataDir.root() + " has a cluster; restore into an empty directory");
        }
        try {
            RecoveryFile file = RecoveryFile.read(path);
            MasterKeyFile keys =
                    MasterKeyFile.restore(ClusterAccess.fetch(file, clock).masterKey(), dataDir.masterKey());
            return restoreFromStore(options, dataDir, file.store(), file.clusterId(), keys);
        } catch (IOException e) {
            return refuse(UNAVAILABLE, "cannot use the recovery file: " + IoErrors.describe(e));
        }
    }

    private int restoreFromStore(
            BackupOptions options, DataDir dataDir, BackupStore location, @Nullable String clusterId, KeyWrapper keys) {
        try (ObjectStore store = ObjectStore.of(location.asReadOnly(), clock)) {
            String cluster = StoreSource.cluster(store, clusterId);
            StoredBackup backup = new StoredBackup(store, cluster, keys, dataDir.root(), clock);
            List<Chain.Piece> pieces = backup.select(options.toEvent());
            out.println("reading cluster " + cluster + ": a full backup and " + (pieces.size() - 1)
                    + " segments, last written at "
                    + pieces.getLast().storedAt().truncatedTo(ChronoUnit.SECONDS));
            try (Source target = emptyTarget(options, dataDir)) {
                LogArchive.Contents contents = backup.readLog(pieces, target.address(), options.toEvent());
                dataDir.recover();
                return finish(
                        dataDir,
                        target.address(),
                        contents,
                        Math.max(backup.highestEventId(), options.seenEvent()),
                        backup::readBlob,
                        options.rehearsal());
            }
        } catch (IOException e) {
            return refuse(
                    UNAVAILABLE,
                    "cannot restore from the store: " + e.getMessage() + "; correct that and repeat the command");
        }
    }

    /** Discards the embedded database of an interrupted restore, unless it is that of a survivor, which has no other copy. */
    private static Source emptyTarget(BackupOptions options, DataDir dataDir) throws IOException {
        boolean interrupted = dataDir.isHalfRecovered()
                && !dataDir.isInitialised()
                && RaftFile.load(dataDir.root()).isEmpty();
        if (interrupted && Files.exists(dataDir.postgres())) {
            // Starting it first stops a PostgreSQL process that a killed restore has left running.
            EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(dataDir.postgres()))
                    .close();
            FileTrees.delete(dataDir.postgres());
        }
        return Source.restored(options, dataDir);
    }

    /** @param seen the newest event that is known to have existed */
    private int finish(
            DataDir dataDir,
            PostgresAddress database,
            LogArchive.Contents contents,
            long seen,
            RestoredImages.Source images,
            boolean rehearsal)
            throws IOException {
        out.println("replaying and verifying " + contents.events() + " events");
        Verification found = RecoveredCluster.begin(
                        database,
                        Catalogue.of(dataDir.root()),
                        "backup",
                        seen,
                        Optional.empty(),
                        rehearsal ? List.of(Rehearsal.mark()) : List.of(),
                        Ids.uuidV7(clock, random),
                        clock,
                        state -> RestoredImages.complete(state, dataDir.root(), images, clock, out, err))
                .verification();
        found.differences().forEach(difference -> err.println("error: " + difference));
        if (!found.ok()) {
            print("restored, but verification failed", contents);
            return NOT_CLEAN;
        }
        dataDir.recovered();
        print("restored", contents);
        out.println(
                "next: vt server run on this directory, with --mode raft if other servers will join; they join with empty directories");
        out.println(AFTER_RESTORE);
        return OK;
    }

    private static void install(Path from, Path to) throws IOException {
        if (Files.exists(to)) {
            if (!Arrays.equals(Files.readAllBytes(from), Files.readAllBytes(to))) {
                throw new FileAlreadyExistsException(to.toString());
            }
            return;
        }
        DurableFiles.write(to, Files.readAllBytes(from), "r--------");
    }

    private BackupKey key(BackupOptions options) throws IOException {
        Path passphrase = options.passphraseFile();
        if (passphrase != null) {
            byte[] secret = Files.readAllBytes(passphrase);
            int length = secret.length;
            while (length > 0 && (secret[length - 1] == '\n' || secret[length - 1] == '\r')) {
                length--;
            }
            if (length < 12) {
                throw new BackupFormatException("the passphrase has fewer than 12 characters");
            }
            return new BackupKey.Passphrase(Arrays.copyOf(secret, length));
        }
        Path master = options.masterKeyFile();
        if (master == null && options.dataDir() == null) {
            throw new BackupFormatException("--data-dir, --master-key-file or --passphrase-file is required");
        }
        KeyWrapper keys = MasterKeyFile.open(
                master != null
                        ? master
                        : Objects.requireNonNull(options.dataDir()).resolve("master.key"));
        return new BackupKey.Master(keys);
    }

    /** A database, and the resources to close after using it. */
    private record Source(PostgresAddress address, List<AutoCloseable> owned) implements AutoCloseable {
        Source {
            owned = List.copyOf(owned);
        }

        /** Uses a running server's embedded PostgreSQL, or starts it if the server is stopped. */
        static Source of(BackupOptions options, Path dataDir) {
            if (options.postgresUrl() != null) {
                return new Source(PostgresAddress.of(options.postgresUrl()), List.of());
            }
            Optional<PostgresAddress> running = EmbeddedPostgres.running(dataDir.resolve("postgres"), DATABASE);
            if (running.isPresent()) {
                return new Source(running.get(), List.of());
            }
            DataDir directory = DataDir.open(dataDir);
            EmbeddedPostgres postgres = EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(directory.postgres()));
            return new Source(postgres.database(DATABASE), List.of(postgres, directory));
        }

        static Source restored(BackupOptions options, DataDir dataDir) {
            if (options.postgresUrl() != null) {
                return new Source(PostgresAddress.of(options.postgresUrl()), List.of());
            }
            EmbeddedPostgres postgres = EmbeddedPostgres.start(EmbeddedPostgres.Config.durable(dataDir.postgres()));
            return new Source(postgres.database(DATABASE), List.of(postgres));
        }

        @Override
        public void close() {
            for (AutoCloseable each : owned) {
                try {
                    each.close();
                } catch (Exception e) {
                    log.warn("cannot close what={}", each.getClass().getSimpleName(), e);
                }
            }
        }
    }
}
