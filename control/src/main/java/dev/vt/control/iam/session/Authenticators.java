package dev.vt.control.iam.session;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.Totp;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores TOTP authenticators, one per user. A side record holds the secret, wrapped by the master key, and the last
 * time step used. An authenticator takes effect once it is confirmed. If two requests use the same code concurrently,
 * the record's version lets only one succeed. Thread-safe.
 */
public final class Authenticators {
    private static final Logger log = LoggerFactory.getLogger(Authenticators.class);

    /**
     * The stored authenticator.
     *
     * @param lastStep the time step of the last accepted code; each code works once
     */
    @JsonNaming(SnakeCaseStrategy.class)
    private record Sealed(
            String kind, String credentialId, String masterKeyId, byte[] wrapped, boolean confirmed, long lastStep) {
        Sealed used(long step) {
            return new Sealed(kind, credentialId, masterKeyId, wrapped, true, step);
        }
    }

    static final SealedRecords RECORDS = new SealedRecords(
            Credentials.KIND,
            "totp:",
            "wrapped",
            (key, record) -> Optional.of(context(
                    key.substring("totp:".length()),
                    record.path("credential_id").asText())));

    private final StateReader state;
    private final KeyWrapper keys;
    private final SecureRandom random;

    public Authenticators(StateReader state, KeyWrapper keys, SecureRandom random) {
        this.state = state;
        this.keys = keys;
        this.random = random;
    }

    /** Returns whether the user needs a code to sign in. */
    public boolean required(String userId) {
        return find(userId).map(Authenticators::parse).map(Sealed::confirmed).orElse(false);
    }

    /**
     * Creates an unconfirmed authenticator, replacing any earlier unconfirmed one.
     *
     * @return the secret in base 32, to be shown once
     */
    String enrol(Draft draft, String userId) {
        Optional<SideRecord> old = find(userId);
        if (old.map(Authenticators::parse).map(Sealed::confirmed).orElse(false)) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, "you already have an authenticator")
                    .withHint("remove it first: POST /v1/auth/totp/remove"));
        }
        String credentialId = draft.newId("cred");
        byte[] secret = new byte[Totp.SECRET_BYTES];
        random.nextBytes(secret);
        byte[] wrapped = keys.wrap(secret, context(userId, credentialId));
        put(draft, userId, old, new Sealed("totp", credentialId, keys.primaryKeyId(), wrapped, false, 0));
        String shown = Totp.base32(secret);
        Arrays.fill(secret, (byte) 0);
        return shown;
    }

    /** Accepts the first code, after which every sign-in requires one. */
    void confirm(Draft draft, String userId, String code) {
        Optional<SideRecord> record = find(userId);
        Sealed kept = record.map(Authenticators::parse)
                .filter(found -> !found.confirmed())
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.INVALID_STATE, "no authenticator is awaiting confirmation")));
        take(draft, userId, record, kept, code);
        Users.credentialChanged(draft, userId, "totp", kept.credentialId());
    }

    /** Checks and consumes a code, if the user has a confirmed authenticator. */
    void use(Draft draft, String userId, String code) {
        Optional<SideRecord> record = find(userId);
        record.map(Authenticators::parse).filter(Sealed::confirmed).ifPresent(kept -> {
            if (code.isEmpty()) {
                throw new ProblemException(
                        Problem.of(ErrorCode.STEP_UP_REQUIRED, "an authenticator code is also required")
                                .withDetails(Map.of("totp", true))
                                .withHint("send it in the totp field"));
            }
            take(draft, userId, record, kept, code);
        });
    }

    /** Removes the user's authenticator, if there is one. */
    public void remove(Draft draft, String userId) {
        find(userId).ifPresent(found -> {
            draft.require(new Precondition.Side(Credentials.KIND, key(userId), found.version()))
                    .side(new SideOperation.Delete(Credentials.KIND, key(userId)));
            Users.credentialChanged(draft, userId, "totp", parse(found).credentialId());
        });
    }

    private void take(Draft draft, String userId, Optional<SideRecord> record, Sealed kept, String code) {
        byte[] secret = open(userId, kept);
        // Authenticator apps display codes with a space, which users may type.
        OptionalLong step = Totp.accept(secret, code.replace(" ", ""), draft.now(), kept.lastStep());
        Arrays.fill(secret, (byte) 0);
        put(
                draft,
                userId,
                record,
                kept.used(step.orElseThrow(() -> new ProblemException(Problem.of(
                        ErrorCode.INVALID_CREDENTIALS, "the authenticator code is incorrect or was already used")))));
    }

    private byte[] open(String userId, Sealed kept) {
        try {
            return keys.unwrap(kept.masterKeyId(), kept.wrapped(), context(userId, kept.credentialId()));
        } catch (MasterKeyUnavailableException e) {
            log.warn("cannot check authenticator codes reason=master_key_unavailable", e);
            throw new ProblemException(Problem.of(
                    ErrorCode.MASTER_KEY_UNAVAILABLE,
                    "this server cannot check authenticator codes because it lacks the master key"));
        }
    }

    private static void put(Draft draft, String userId, Optional<SideRecord> old, Sealed next) {
        draft.require(new Precondition.Side(
                        Credentials.KIND,
                        key(userId),
                        old.map(SideRecord::version).orElse(0)))
                .side(new SideOperation.Put(Credentials.KIND, key(userId), Json.bytes(next), null));
    }

    private Optional<SideRecord> find(String userId) {
        return state.side(Credentials.KIND, key(userId));
    }

    private static Sealed parse(SideRecord record) {
        return Json.read(record.content(), Sealed.class);
    }

    private static byte[] context(String userId, String credentialId) {
        return Sealing.context("vt-totp-v1", userId, credentialId);
    }

    private static String key(String userId) {
        return "totp:" + userId;
    }
}
