package dev.vt.control.crypto.masterkey;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Json;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at start-up that this server has the cluster's master key, by unwrapping a value that the first server
 * wrapped. Without the key, the server still serves everything except secrets.
 */
public final class MasterKeyCheck {
    private static final Logger log = LoggerFactory.getLogger(MasterKeyCheck.class);
    private static final String KIND = "wrapped_key";
    private static final String KEY = "check";
    private static final byte[] CONTEXT = Sealing.context("vt-master-key-check-v1");
    static final SealedRecords RECORDS = SealedRecords.one(KIND, KEY, "wrapped", CONTEXT);

    @JsonNaming(SnakeCaseStrategy.class)
    private record Check(String masterKeyId, byte[] wrapped) {}

    private MasterKeyCheck() {}

    /** Returns true if the check value can be unwrapped, or if the cluster had none and it was just created. */
    public static boolean passes(StateReader state, SystemMutations system, KeyWrapper keys) {
        Optional<SideRecord> record = state.side(KIND, KEY);
        if (record.isEmpty()) {
            make(system, keys);
            return true;
        }
        Check check = Json.read(record.get().content(), Check.class);
        try {
            keys.unwrap(check.masterKeyId(), check.wrapped(), CONTEXT);
            return true;
        } catch (MasterKeyUnavailableException | SealBrokenException e) {
            log.error(
                    "this server does not have the cluster's master key; secrets are unavailable wanted_key={} own_key={}",
                    check.masterKeyId(),
                    keys.primaryKeyId(),
                    e);
            return false;
        }
    }

    /** Returns the id of the master key that wraps the check value, or empty if there is no check value. */
    static Optional<String> keyId(StateReader state) {
        return state.side(KIND, KEY)
                .map(record -> Json.read(record.content(), Check.class).masterKeyId());
    }

    /** The value itself is not secret. On a standby the append is refused; the leader creates the value. */
    private static void make(SystemMutations system, KeyWrapper keys) {
        Check check = new Check(keys.primaryKeyId(), keys.wrap(new byte[Sealing.KEY_BYTES], CONTEXT));
        system.asSystem(
                "master-key-check",
                draft -> draft.require(new Precondition.Side(KIND, KEY, 0))
                        .side(new SideOperation.Put(KIND, KEY, Json.bytes(check), null)));
    }
}
