package dev.vt.backup.recovery;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.backup.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Clock;
import java.util.List;

/**
 * What a new machine needs before it can read the backup of the control plane. The leader keeps it current, so that a recovery file outlives a
 * rotation of the master key.
 *
 * @param masterKey the content of {@code master.key}
 * @param caPem the certificates of the cluster's CAs
 * @param serverUrls the API of each server
 * @param domain the public name of the API; empty if it has none
 * @param acme whether the certificate of that name comes from an ACME CA
 * @param operatorEmail the first enabled operator
 */
@JsonNaming(SnakeCaseStrategy.class)
public record ClusterAccess(
        String masterKey, String caPem, List<String> serverUrls, String domain, boolean acme, String operatorEmail) {
    /** Its name among the {@link RecoveryObjects}. */
    public static final String OBJECT = "access";

    public ClusterAccess {
        serverUrls = List.copyOf(serverUrls);
    }

    public static ClusterAccess fetch(RecoveryFile file, Clock clock) throws IOException {
        try (ObjectStore store = file.openStore(clock)) {
            return new RecoveryObjects(store, file.clusterId()).get(file, OBJECT, ClusterAccess.class);
        }
    }

    @Override
    public String toString() {
        return "ClusterAccess[redacted]";
    }
}
