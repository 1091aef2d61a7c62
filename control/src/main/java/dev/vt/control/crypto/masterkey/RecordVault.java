package dev.vt.control.crypto.masterkey;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/** Encrypts records into side records and decrypts them. A record opens only under its own key. Thread-safe. */
public class RecordVault {
    private record Sealed(String masterKeyId, byte[] wrappedKey, byte[] ciphertext) {}

    private final String kind;
    private final String purpose;
    private final StateReader state;
    private final KeyWrapper keys;
    private final SecureRandom random;

    /**
     * @param kind the kind of the side records
     * @param purpose authenticated with each record, so it cannot change
     */
    public RecordVault(String kind, String purpose, StateReader state, KeyWrapper keys, SecureRandom random) {
        this.kind = kind;
        this.purpose = purpose;
        this.state = state;
        this.keys = keys;
        this.random = random;
    }

    /** Describes the records for {@code Feature.sealedRecords}. */
    public SealedRecords records() {
        return new SealedRecords(kind, "", "wrapped_key", (key, record) -> Optional.of(context(key)));
    }

    /** @param key unique in the cluster; start it with the id of the resource that owns the secret */
    public void put(Draft draft, String key, Record secret) {
        byte[] context = context(key);
        byte[] dataKey = new byte[Sealing.KEY_BYTES];
        random.nextBytes(dataKey);
        try {
            byte[] ciphertext = Sealing.seal(dataKey, Json.bytes(RecordJson.write(secret)), context);
            Sealed envelope = new Sealed(keys.primaryKeyId(), keys.wrap(dataKey, context), ciphertext);
            draft.side(new SideOperation.Put(kind, key, Json.bytes(RecordJson.write(envelope)), null));
        } catch (MasterKeyUnavailableException e) {
            throw unavailable();
        } finally {
            Arrays.fill(dataKey, (byte) 0);
        }
    }

    /** @throws ProblemException {@code master_key_unavailable} */
    public <T extends Record> Optional<T> open(String key, Class<T> type) {
        return state.side(kind, key)
                .map(record -> RecordJson.read(Json.parse(record.content()), Sealed.class))
                .map(envelope -> RecordJson.read(Json.parse(open(envelope, context(key))), type));
    }

    public boolean contains(String key) {
        return state.side(kind, key).isPresent();
    }

    public void delete(Draft draft, String key) {
        draft.side(new SideOperation.Delete(kind, key));
    }

    private byte[] open(Sealed envelope, byte[] context) {
        try {
            byte[] dataKey = keys.unwrap(envelope.masterKeyId(), envelope.wrappedKey(), context);
            try {
                return Sealing.open(dataKey, envelope.ciphertext(), context, "a record of the kind " + kind);
            } finally {
                Arrays.fill(dataKey, (byte) 0);
            }
        } catch (MasterKeyUnavailableException e) {
            throw unavailable();
        }
    }

    private static ProblemException unavailable() {
        return new ProblemException(Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
    }

    private byte[] context(String key) {
        return Sealing.context(purpose, key);
    }
}
