package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the password of the backup repositories of each volume or VM: 256 random bits, wrapped by the master key in a side record
 * and created with its first backup. Destroying the record makes every copy of its backups
 * unreadable. Thread-safe.
 */
public final class RepositoryKeys {
    private static final String KIND = "wrapped_key";
    private static final String PREFIX = "volume_backup/";

    private static final int SUFFIX_BYTES = 6;

    /** @param suffix from {@link #newSuffix} */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record WrappedKey(
            String masterKeyId, byte[] wrapped, @Nullable String suffix) {
        @Override
        public String toString() {
            return "WrappedKey[masterKeyId=" + masterKeyId + "]";
        }
    }

    static final SealedRecords RECORDS = new SealedRecords(
            KIND, PREFIX, "wrapped", (key, record) -> Optional.of(context(key.substring(PREFIX.length()))));

    private final StateReader state;
    private final KeyWrapper wrapper;
    private final SecureRandom random;

    RepositoryKeys(StateReader state, KeyWrapper wrapper, SecureRandom random) {
        this.state = state;
        this.wrapper = wrapper;
        this.random = random;
    }

    /** Adds a new key to the draft unless the volume or VM has one. */
    public void ensure(Draft draft, String ownerId) {
        if (exists(ownerId)) {
            return;
        }
        byte[] key = new byte[Sealing.KEY_BYTES];
        random.nextBytes(key);
        try {
            WrappedKey wrapped = new WrappedKey(
                    wrapper.primaryKeyId(),
                    wrapper.wrap(key, context(ownerId)),
                    newSuffix(state, random).orElse(null));
            draft.require(new Precondition.Side(KIND, PREFIX + ownerId, 0))
                    .side(new SideOperation.Put(KIND, PREFIX + ownerId, Json.bytes(wrapped), null));
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    /**
     * Returns what a new key appends to the path of its repository; empty unless the control plane was ever restored. A restore can lose a key whose
     * repository is still in the store, and a new key could never open that repository.
     */
    public static Optional<String> newSuffix(StateReader state, SecureRandom random) {
        if (state.side("recovery", "epoch").isEmpty()) {
            return Optional.empty();
        }
        byte[] unique = new byte[SUFFIX_BYTES];
        random.nextBytes(unique);
        return Optional.of("-" + HexFormat.of().formatHex(unique));
    }

    /** Returns the last part of the path of a volume's repository. */
    String directory(String volumeId) {
        return volumeId
                + state.side(KIND, PREFIX + volumeId)
                        .map(found ->
                                Json.read(found.content(), WrappedKey.class).suffix())
                        .orElse("");
    }

    boolean exists(String ownerId) {
        return state.side(KIND, PREFIX + ownerId).isPresent();
    }

    public void destroy(Draft draft, String ownerId) {
        if (exists(ownerId)) {
            draft.side(new SideOperation.Delete(KIND, PREFIX + ownerId));
        }
    }

    /**
     * Returns the password as 64 hexadecimal digits, so that it fits on one line of a file. The caller must wipe it.
     *
     * @return empty if the key was never created or was destroyed
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException if this server lacks the master key
     */
    public Optional<byte[]> open(String ownerId) {
        Optional<SideRecord> record = state.side(KIND, PREFIX + ownerId);
        return record.map(found -> {
            WrappedKey wrapped = Json.read(found.content(), WrappedKey.class);
            byte[] key = wrapper.unwrap(wrapped.masterKeyId(), wrapped.wrapped(), context(ownerId));
            try {
                return HexFormat.of().formatHex(key).getBytes(StandardCharsets.US_ASCII);
            } finally {
                Arrays.fill(key, (byte) 0);
            }
        });
    }

    private static byte[] context(String ownerId) {
        return Sealing.context("vt-volume-backup-v1", ownerId);
    }
}
