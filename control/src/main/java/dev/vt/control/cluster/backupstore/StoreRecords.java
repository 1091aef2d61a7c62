package dev.vt.control.cluster.backupstore;

import dev.vt.api.node.BackupStore;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Digests;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The encrypted side records of backup stores. Thread-safe. */
public final class StoreRecords {
    private static final String KIND = "backup_store";
    private static final String RECOVERY_KEYS = "recovery-keys";

    /** The settings of an S3 store that are not in the configuration. */
    public record Credentials(
            @Nullable String accessKeyId,
            @Nullable String secretAccessKey,
            @Nullable String region,
            @Nullable String caPem) {
        public static final Credentials NONE = new Credentials(null, null, null, null);

        /** @param settings returns {@code ACCESS_KEY_ID}, {@code SECRET_ACCESS_KEY}, {@code REGION} and {@code CA_PEM} */
        public static Credentials of(Function<String, @Nullable String> settings) {
            return new Credentials(
                    settings.apply("ACCESS_KEY_ID"),
                    settings.apply("SECRET_ACCESS_KEY"),
                    settings.apply("REGION"),
                    settings.apply("CA_PEM"));
        }

        public static Credentials of(BackupStore store) {
            return new Credentials(store.accessKeyId(), store.secretAccessKey(), store.region(), store.ca());
        }

        @Override
        public String toString() {
            return "Credentials[redacted]";
        }
    }

    /**
     * The public half of a recovery file.
     *
     * @param location of the store that the file names
     * @param revoked whether its documents remain to be deleted
     */
    public record RecoveryKey(String id, String publicKey, String location, Instant createdAt, boolean revoked) {
        public RecoveryKey asRevoked() {
            return new RecoveryKey(id, publicKey, location, createdAt, true);
        }
    }

    private record RecoveryKeys(List<RecoveryKey> keys) {}

    private final StateReader state;
    private final RecordVault vault;

    public StoreRecords(StateReader state, KeyWrapper keys, SecureRandom random) {
        this.state = state;
        this.vault = new RecordVault(KIND, "vt-backup-store-v1", state, keys, random);
    }

    public SealedRecords sealedRecords() {
        return vault.records();
    }

    /** Credentials belong to a location, so they follow a renamed store and never reach another one. */
    public Credentials credentials(String location) {
        return vault.open(key(location), Credentials.class).orElse(Credentials.NONE);
    }

    public void putCredentials(Draft draft, BackupStore store) {
        vault.put(draft, key(store.location()), Credentials.of(store));
    }

    private static String key(String location) {
        return "credentials/" + Digests.sha256Hex(location.getBytes(StandardCharsets.UTF_8));
    }

    /** Oldest first. */
    public List<RecoveryKey> recoveryKeys() {
        return vault.open(RECOVERY_KEYS, RecoveryKeys.class)
                .map(RecoveryKeys::keys)
                .orElse(List.of());
    }

    public void changeRecoveryKeys(Draft draft, UnaryOperator<List<RecoveryKey>> change) {
        draft.race(new Precondition.Side(
                KIND,
                RECOVERY_KEYS,
                state.side(KIND, RECOVERY_KEYS).map(SideRecord::version).orElse(0)));
        vault.put(draft, RECOVERY_KEYS, new RecoveryKeys(change.apply(recoveryKeys())));
    }
}
