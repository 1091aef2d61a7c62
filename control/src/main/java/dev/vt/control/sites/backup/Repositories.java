package dev.vt.control.sites.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.BackupEngine;
import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import dev.vt.backup.Repository;
import dev.vt.backup.ResticEngine;
import dev.vt.backup.recovery.Catalog;
import dev.vt.control.cluster.backup.ServerFiles;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.vault.SiteVault;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.control.storage.volumebackup.RepositoryKeys;
import dev.vt.images.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The restic repositories of sites. The methods that reach a store block, and throw {@link HostException}. Thread-safe. */
public final class Repositories {
    static final String CONFIGURE_STORE = "vt backups setup s3:https://HOST/BUCKET";

    private static final Logger log = LoggerFactory.getLogger(Repositories.class);
    private static final String LOCAL_PREFIX = "server:";
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long POLL_MILLIS = 200;

    /** @param suffix from {@link RepositoryKeys#newSuffix} */
    private record Key(String password, @Nullable String suffix) {
        @Override
        public String toString() {
            return "Key[redacted]";
        }
    }

    @FunctionalInterface
    private interface Operation<T> {
        T run(BackupEngine engine, Repository repository, Cancellation cancellation);
    }

    private final StateReader state;
    private final BackupStores stores;
    private final SiteVault vault;
    private final SecureRandom random;
    private final String localStore;
    private final Path localDirectory;
    private final String keyDirectoryPrefix;

    /** @param localDirectory receives the backups while the cluster has no store */
    public Repositories(
            StateReader state,
            BackupStores stores,
            SiteVault vault,
            SecureRandom random,
            String serverId,
            Path localDirectory) {
        this.state = state;
        this.stores = stores;
        this.vault = vault;
        this.random = random;
        this.localStore = LOCAL_PREFIX + serverId;
        this.localDirectory = localDirectory;
        this.keyDirectoryPrefix = "vt-site-backup-" + serverId + "-";
    }

    /** Deletes the keys that a crash of this server left in memory. Call it before the first job. */
    public void deleteLeftovers() {
        File[] leftovers = MEMORY.toFile().listFiles((directory, name) -> name.startsWith(keyDirectoryPrefix));
        for (File leftover : requireNonNullElse(leftovers, new File[0])) {
            // Any user can create a directory there, which must not keep the server from starting.
            try {
                DurableFiles.deleteTree(leftover.toPath());
            } catch (UncheckedIOException e) {
                log.warn("cannot delete a leftover key directory path={}", leftover, e);
            }
        }
    }

    String storeForNewBackups() {
        return stores.first().orElse(localStore);
    }

    static boolean isLocal(String store) {
        return store.startsWith(LOCAL_PREFIX);
    }

    /** Whether this server can delete what the backup has stored. */
    boolean canDelete(SiteBackup backup) {
        String store = backup.store();
        return store == null
                || store.equals(localStore)
                || restoredDirectory(store).isPresent()
                || stores.names().contains(store);
    }

    /** The jobs of a site run one at a time, so two never create a key concurrently. */
    void ensureKey(Draft draft, String siteId) {
        if (vault.open(vaultKey(siteId), Key.class).isEmpty()) {
            byte[] secret = new byte[Sealing.KEY_BYTES];
            random.nextBytes(secret);
            vault.put(
                    draft,
                    vaultKey(siteId),
                    new Key(
                            HexFormat.of().formatHex(secret),
                            RepositoryKeys.newSuffix(state, random).orElse(null)));
        }
    }

    void destroyKey(Draft draft, String siteId) {
        vault.delete(draft, vaultKey(siteId));
    }

    /** Returns how much the repository grew. */
    long write(SiteBackup backup, InputStream archive, BooleanSupplier stop) {
        return run(
                        backup,
                        stop,
                        (engine, repository, cancellation) -> engine.backup(
                                repository,
                                backup.tag(backup.attempt()),
                                archive,
                                BackupEngine.UNKNOWN_LENGTH,
                                cancellation))
                .addedBytes();
    }

    void read(SiteBackup backup, OutputStream out, BooleanSupplier stop) {
        run(backup, stop, (engine, repository, cancellation) -> {
            engine.restore(repository, backup.tag(backup.attempt()), out, cancellation);
            return true;
        });
    }

    /** @param backups of one site in one store */
    void forget(List<SiteBackup> backups, BooleanSupplier stop) {
        Set<String> tags = backups.stream()
                .flatMap(backup -> IntStream.rangeClosed(1, backup.attempt()).mapToObj(backup::tag))
                .collect(Collectors.toSet());
        run(backups.getFirst(), stop, (engine, repository, cancellation) -> {
            engine.forget(repository, tags, cancellation);
            return true;
        });
    }

    /** The engine needs a platform thread, because the kernel kills restic when the thread that started it exits. */
    private <T> T run(SiteBackup backup, BooleanSupplier stop, Operation<T> operation) {
        Repository repository = open(backup);
        Cancellation cancellation = new Cancellation();
        FutureTask<T> task = new FutureTask<>(() -> {
            Path keys = Files.createTempDirectory(MEMORY, keyDirectoryPrefix);
            try {
                return operation.run(new ResticEngine(keys, ResticEngine.SITE_FILE), repository, cancellation);
            } finally {
                repository.wipe();
                DurableFiles.deleteTree(keys);
            }
        });
        Thread.ofPlatform().name("site-backup-restic").daemon().start(task);
        try {
            while (true) {
                try {
                    return task.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (stop.getAsBoolean()) {
                        cancellation.cancel();
                    }
                }
            }
        } catch (InterruptedException e) {
            cancellation.cancel();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for restic", e);
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case BackupException failed ->
                    new HostException(explain(failed, repository.store().name()));
                case RuntimeException unchecked -> unchecked;
                case null, default -> new IllegalStateException("cannot run restic", e);
            };
        }
    }

    private Repository open(SiteBackup backup) {
        Key key = vault.open(vaultKey(backup.siteId()), Key.class)
                .orElseThrow(() -> new HostException(Failure.of(
                        "key_unavailable",
                        "the key of the backups of " + backup.siteName() + " does not exist",
                        null)));
        return new Repository(
                store(requireNonNull(backup.store())),
                path(backup, key),
                key.password().getBytes(StandardCharsets.US_ASCII));
    }

    private BackupStore store(String name) {
        if (name.equals(localStore)) {
            try {
                return BackupStores.directory(
                        name,
                        Files.createDirectories(localDirectory).toAbsolutePath().toString());
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create " + localDirectory, e);
            }
        }
        Optional<Path> restored = restoredDirectory(name);
        if (restored.isPresent()) {
            return BackupStores.directory(name, restored.get().toString());
        }
        if (isLocal(name)) {
            String message = "the backup is in the data directory of server " + name.substring(LOCAL_PREFIX.length())
                    + ", because the cluster had no backup store";
            throw new HostException(Failure.of(
                    "store_unreachable",
                    message,
                    "download it from that server with --server URL, and import the archive"));
        }
        return stores.open(name)
                .orElseThrow(() -> new HostException(Failure.of(
                        "store_unreachable",
                        "the backup store " + name + " is no longer configured",
                        "add it to backup.stores again")));
    }

    /** Returns the local backups of another server, if this one was restored from that server's backup file. */
    private Optional<Path> restoredDirectory(String store) {
        return Optional.of(store)
                .filter(Repositories::isLocal)
                .map(local -> localDirectory
                        .resolve(ServerFiles.RESTORED)
                        .resolve(local.substring(LOCAL_PREFIX.length()))
                        .toAbsolutePath())
                .filter(Files::isDirectory);
    }

    private static Failure explain(BackupException failure, String store) {
        String message = "backup store " + store + ": " + failure.getMessage();
        String code = failure.problem().code();
        return switch (failure.problem()) {
            case STORE_UNREACHABLE, STORE_BUSY ->
                new Failure(code, message, "check that every server can reach the store in backup.stores", true);
            case STORE_CREDENTIALS ->
                Failure.of(code, message, "check the credentials of the store, or the permissions of its directory");
            case STORE_FULL -> Failure.of(code, message, "free space in the store");
            case ENGINE_FAILED ->
                Failure.of(code, message, "check that restic 0.14 or newer is installed on the server: restic version");
            case READ_FAILED, WRITE_FAILED, TRUNCATED, KEY_UNAVAILABLE, BACKUP_NOT_USABLE ->
                Failure.of(code, message, null);
        };
    }

    private static String vaultKey(String siteId) {
        return siteId + "/backups";
    }

    private static String path(SiteBackup backup, Key key) {
        return "sites/" + backup.orgId() + "/" + backup.siteId() + requireNonNullElse(key.suffix(), "");
    }

    /** Returns the environments that have a restorable backup in a store. */
    public List<Catalog.Subject> catalog() {
        return new BackupQueries(state)
                .completed().stream()
                        .filter(backup -> backup.store() != null && !isLocal(backup.store()))
                        .collect(Collectors.groupingBy(SiteBackup::siteEnvId))
                        .values()
                        .stream()
                        .flatMap(backups -> catalogEntry(backups).stream())
                        .toList();
    }

    private Optional<Catalog.Subject> catalogEntry(List<SiteBackup> backups) {
        SiteBackup newest = backups.getLast();
        return vault.open(vaultKey(newest.siteId()), Key.class)
                .map(key -> new Catalog.Subject(
                        Catalog.Kind.SITE,
                        newest.siteEnvId(),
                        newest.orgId(),
                        newest.target(),
                        key.password(),
                        null,
                        backups.stream()
                                .map(backup -> catalogEntry(backup, key))
                                .toList()));
    }

    private static Catalog.Backup catalogEntry(SiteBackup backup, Key key) {
        return new Catalog.Backup(
                backup.id(),
                requireNonNullElse(backup.takenAt(), backup.row().createdAt()).toString(),
                requireNonNull(backup.store()),
                new Catalog.Snapshot(path(backup, key), backup.tag(backup.attempt()), backup.sha256(), Map.of()),
                null,
                backup.scope() == BackupScope.FULL
                        ? null
                        : backup.scope().name().toLowerCase(Locale.ROOT));
    }
}
