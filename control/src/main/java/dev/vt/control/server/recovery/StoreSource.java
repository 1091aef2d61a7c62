package dev.vt.control.server.recovery;

import dev.vt.api.node.BackupStore;
import dev.vt.control.cluster.backup.BackupFormatException;
import dev.vt.control.cluster.continuousbackup.StoredBackup;
import dev.vt.control.cluster.objectstore.ObjectStore;
import dev.vt.control.storage.volumebackup.BackupStores;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final Pattern LINE = Pattern.compile("(?:export +)?(\\w+) *= *([\"']?)(.*)\\2");
    private static final long MAX_FILE_BYTES = 1 << 20;

    /** @throws BackupFormatException if the location is invalid or the credentials are missing */
    BackupStore resolve() throws IOException {
        Map<String, String> file = credentialsFile == null ? Map.of() : variables(text(credentialsFile));
        String ca = caFile == null ? null : text(caFile);
        BackupStore store = BackupStores.parse(location, setting -> {
                    String name = "AWS_" + setting;
                    return setting.equals("CA_PEM")
                            ? ca
                            : file.containsKey(name) ? file.get(name) : environment.apply(name);
                })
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

    private static Map<String, String> variables(String text) {
        return text.lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        line -> line.group(1).toUpperCase(Locale.ROOT), line -> line.group(3), (first, last) -> last));
    }

    /** @throws BackupFormatException unless the store and the options identify one cluster */
    String cluster(ObjectStore store) throws IOException {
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
