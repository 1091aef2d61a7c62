package dev.vt.control.iam.devicelogin;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Stores grants in {@code device_grant} side records, keyed by the hash of the device code and indexed by the hash of
 * the user code.
 */
final class DeviceGrants {
    static final Duration LIFE = Duration.ofMinutes(10);
    private static final String KIND = "device_grant";
    /** Omits vowels, so that codes spell no words, and letters that look like digits. */
    private static final String ALPHABET = "BCDFGHJKLMNPQRSTVWXZ";

    /** A grant with the key and version of its record. */
    record Stored(String key, int version, DeviceGrant grant) {}

    private final StateReader state;
    private final SecureRandom random;

    DeviceGrants(StateReader state, SecureRandom random) {
        this.state = state;
        this.random = random;
    }

    String newUserCode() {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            out.append(i == 4 ? "-" : "").append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return out.toString();
    }

    /** Normalizes a user code typed in any case, with or without the dash. */
    static String normal(String userCode) {
        String letters = userCode.toUpperCase(Locale.ROOT).replaceAll("[^A-Z]", "");
        return letters.length() == 8 ? letters.substring(0, 4) + "-" + letters.substring(4) : letters;
    }

    void store(Draft draft, String deviceCode, DeviceGrant grant) {
        Instant end = Instant.parse(grant.expiresAt());
        String key = TokenSecrets.hash(deviceCode);
        draft.race(new Precondition.Side(KIND, pointer(grant.userCode()), 0))
                .side(new SideOperation.Put(KIND, key, Json.bytes(grant), end))
                .side(new SideOperation.Put(
                        KIND,
                        pointer(grant.userCode()),
                        Json.bytes(Json.object().put("key", key)),
                        end));
    }

    Optional<Stored> byDeviceCode(String deviceCode) {
        return TokenSecrets.isWellFormed(deviceCode) ? byKey(TokenSecrets.hash(deviceCode)) : Optional.empty();
    }

    Optional<Stored> byUserCode(String userCode) {
        return state.side(KIND, pointer(normal(userCode)))
                .flatMap(
                        record -> byKey(Json.parse(record.content()).path("key").asText()));
    }

    private Optional<Stored> byKey(String key) {
        return state.side(KIND, key)
                .map((SideRecord record) ->
                        new Stored(key, record.version(), Json.read(record.content(), DeviceGrant.class)));
    }

    static void replace(Draft draft, Stored stored, DeviceGrant grant) {
        draft.require(new Precondition.Side(KIND, stored.key(), stored.version()))
                .side(new SideOperation.Put(KIND, stored.key(), Json.bytes(grant), Instant.parse(grant.expiresAt())));
    }

    /** Deletes a grant, so that it issues tokens only once. */
    static void remove(Draft draft, Stored stored) {
        draft.require(new Precondition.Side(KIND, stored.key(), stored.version()))
                .side(new SideOperation.Delete(KIND, stored.key()))
                .side(new SideOperation.Delete(KIND, pointer(stored.grant().userCode())));
    }

    private static String pointer(String userCode) {
        return "user:" + Digests.sha256Hex(userCode.getBytes(StandardCharsets.UTF_8));
    }
}
