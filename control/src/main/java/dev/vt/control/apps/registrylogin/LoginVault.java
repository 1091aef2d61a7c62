package dev.vt.control.apps.registrylogin;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.Sealing;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/** Encrypts logins into side records and decrypts them. A record opens only for its own org and host. Thread-safe. */
public final class LoginVault {
    private static final String KIND = "registry_login";

    static final SealedRecords RECORDS =
            new SealedRecords(KIND, "", "wrapped_key", (key, record) -> Optional.of(context(key)));

    @JsonNaming(SnakeCaseStrategy.class)
    private record Sealed(String masterKeyId, byte[] wrappedKey, byte[] ciphertext) {}

    private final StateReader state;
    private final KeyWrapper keys;
    private final SecureRandom random;

    public LoginVault(StateReader state, KeyWrapper keys, SecureRandom random) {
        this.state = state;
        this.keys = keys;
        this.random = random;
    }

    /** @throws ProblemException {@code master_key_unavailable} */
    public Optional<LoginSecret> open(String orgId, RegistryHost host) {
        String key = key(orgId, host);
        try {
            return state.side(KIND, key).map(record -> open(Json.read(record.content(), Sealed.class), context(key)));
        } catch (MasterKeyUnavailableException e) {
            throw new ProblemException(Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
        }
    }

    private LoginSecret open(Sealed sealed, byte[] context) {
        byte[] dataKey = keys.unwrap(sealed.masterKeyId(), sealed.wrappedKey(), context);
        try {
            return Json.read(
                    Sealing.open(dataKey, sealed.ciphertext(), context, "a registry login"), LoginSecret.class);
        } finally {
            Arrays.fill(dataKey, (byte) 0);
        }
    }

    void put(Draft draft, String orgId, RegistryHost host, LoginSecret secret) {
        String key = key(orgId, host);
        byte[] context = context(key);
        byte[] dataKey = new byte[Sealing.KEY_BYTES];
        random.nextBytes(dataKey);
        try {
            Sealed sealed = new Sealed(
                    keys.primaryKeyId(),
                    keys.wrap(dataKey, context),
                    Sealing.seal(dataKey, Json.bytes(secret), context));
            draft.side(new SideOperation.Put(KIND, key, Json.bytes(sealed), null));
        } finally {
            Arrays.fill(dataKey, (byte) 0);
        }
    }

    /** Deletes the login and its secret, and frees its host. */
    static void delete(Draft draft, RegistryLogin login) {
        draft.require(new Precondition.ReleaseAll(login.key())).append(login.deleted());
        draft.side(new SideOperation.Delete(KIND, key(login.orgId(), login.host())));
    }

    private static String key(String orgId, RegistryHost host) {
        return orgId + "/" + host;
    }

    private static byte[] context(String key) {
        return Sealing.context("vt-registry-login-v1", key);
    }
}
