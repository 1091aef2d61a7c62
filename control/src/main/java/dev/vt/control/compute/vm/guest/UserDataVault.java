package dev.vt.control.compute.vm.guest;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.Ids;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;

/** Stores user data under envelope encryption. Thread-safe. */
public final class UserDataVault {
    static final String KIND = "vm_user_data";

    private static final String ID_PREFIX = "udata";

    private record Content(String text) {
        @Override
        public String toString() {
            return "Content[redacted]";
        }
    }

    private final RecordVault records;

    public UserDataVault(StateReader state, KeyWrapper keys, SecureRandom random) {
        this.records = new RecordVault(KIND, "vt-vm-user-data-v1", state, keys, random);
    }

    public static boolean isId(String id) {
        return Ids.isValid(ID_PREFIX, id);
    }

    public SealedRecords sealedRecords() {
        return records.records();
    }

    /** Returns the id of the new record. */
    String put(Draft draft, String text) {
        String id = draft.newId(ID_PREFIX);
        records.put(draft, id, new Content(text));
        return id;
    }

    /** @throws ProblemException {@code master_key_unavailable} */
    public Optional<byte[]> open(String id) {
        return records.open(id, Content.class).map(content -> content.text().getBytes(StandardCharsets.UTF_8));
    }

    void delete(Draft draft, String id) {
        records.delete(draft, id);
    }
}
