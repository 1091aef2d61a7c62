package dev.vt.control.iam.session;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.Credentials;
import dev.vt.control.iam.auth.PasswordHash;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Stores and checks passwords as Argon2id hashes in side records. Each hash needs 64 MiB, so only a few run
 * concurrently. Thread-safe.
 */
public final class Passwords {
    public static final String RULE = "must have 12 to 1024 characters";

    private static final int MAX_CONCURRENT_HASHES = 4;
    private static final int WAIT_SECONDS = 10;

    private final StateReader state;
    private final PasswordHash.Cost cost;
    private final SecureRandom random;
    private final Semaphore running = new Semaphore(MAX_CONCURRENT_HASHES);
    private final String dummyHash;

    public Passwords(StateReader state, PasswordHash.Cost cost, SecureRandom random) {
        this.state = state;
        this.cost = cost;
        this.random = random;
        this.dummyHash = PasswordHash.dummy(cost, random);
    }

    public static boolean acceptable(String password) {
        return password.length() >= 12 && password.length() <= 1024;
    }

    /** Adds the user's new password to the draft. */
    public void set(Draft draft, String userId, String password) {
        String credentialId = draft.newId("cred");
        String hash = bounded(() -> PasswordHash.of(password, cost, random));
        Users.credentialChanged(draft, userId, "password", credentialId);
        draft.side(new SideOperation.Put(
                Credentials.KIND,
                record(userId),
                Json.bytes(Json.object()
                        .put("kind", "password")
                        .put("credential_id", credentialId)
                        .put("hash", hash)),
                null));
    }

    public boolean isSet(String userId) {
        return state.side(Credentials.KIND, record(userId)).isPresent();
    }

    /** Takes the same time whether or not the user exists or has a password. */
    boolean matches(Optional<String> userId, String password) {
        Optional<String> hash = userId.flatMap(id -> state.side(Credentials.KIND, record(id)))
                .map(record -> Json.parse(record.content()).path("hash").asText());
        boolean matches = bounded(() -> PasswordHash.matches(password, hash.orElse(dummyHash)));
        return hash.isPresent() && matches;
    }

    /** Hashes a service principal's client secret. */
    public String hash(String secret) {
        return bounded(() -> PasswordHash.of(secret, cost, random));
    }

    /** @param phc a result of {@link #hash}; if it is empty, the check takes the same time and fails */
    public boolean matchesHash(String secret, Optional<String> phc) {
        boolean matches = bounded(() -> PasswordHash.matches(secret, phc.orElse(dummyHash)));
        return phc.isPresent() && matches;
    }

    private <T> T bounded(Supplier<T> work) {
        try {
            if (!running.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new ProblemException(Problem.of(ErrorCode.RATE_LIMITED, "too many concurrent sign-ins"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"));
        }
        try {
            return work.get();
        } finally {
            running.release();
        }
    }

    private static String record(String userId) {
        return "password:" + userId;
    }
}
