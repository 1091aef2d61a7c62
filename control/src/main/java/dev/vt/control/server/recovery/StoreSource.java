package dev.vt.control.server.recovery;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.cluster.continuousbackup.StoredBackup;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.kernel.AwsSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The backup store from which {@code vt server restore --from-store} reads.
 *
 * @param location as in {@code backup.stores}
 * @param credentialsFile lines of {@code NAME=VALUE}, which take precedence over the environment
 * @param clusterId null if the store has the backup of only one cluster
 * @param environment returns an environment variable
 */
public record StoreSource(
        String location,
        @Nullable Path credentialsFile,
        @Nullable Path caFile,
        @Nullable String clusterId,
        Function<String, @Nullable String> environment) {

    private static final long MAX_FILE_BYTES = 1 << 20;

    /** @throws BackupFormatException if the location is invalid or the credentials are missing */
    BackupStore resolve() throws IOException {
        Function<String, @Nullable String> settings =
                AwsSettings.of(credentialsFile == null ? "" : text(credentialsFile), environment);
        String ca = caFile == null ? null : text(caFile);
        BackupStore store = BackupStores.parse(
                        location,
                        StoreRecords.Credentials.of(setting -> setting.equals("CA_PEM") ? ca : settings.apply(setting)))
                .orElseThrow(() -> new BackupFormatException(
                        "--from-store: expected dir:/PATH or s3:https://HOST/BUCKET[/PREFIX], without credentials"));
        if (store.path() == null && (store.accessKeyId() == null || store.secretAccessKey() == null)) {
            throw new BackupFormatException(
                    "an S3 store needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the environment or as NAME=VALUE lines in --store-credentials-file");
        }
        return store;
    }

    private static String text(Path file) throws IOException {
        if (Files.size(file) > MAX_FILE_BYTES || Files.isDirectory(file)) {
            throw new BackupFormatException(file + " is not a small text file");
        }
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
    }

    /** @throws BackupFormatException unless the store and the options identify one cluster */
    static String cluster(ObjectStore store, @Nullable String clusterId) throws IOException {
        List<String> clusters = StoredBackup.clusters(store);
        if (clusters.isEmpty()) {
            throw new BackupFormatException(
                    "the store has no backup of a control plane; its location must be the first entry of backup.stores");
        }
        if (clusterId == null ? clusters.size() > 1 : !clusters.contains(clusterId)) {
            throw new BackupFormatException("the store has backups of " + String.join(", ", clusters)
                    + "; choose one: --cluster " + clusters.getLast());
        }
        return clusterId == null ? clusters.getFirst() : clusterId;
    }
}
