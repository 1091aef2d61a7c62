package dev.vt.kernel;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 (FIPS 180-4) digests in the formats that vt stores. */
public final class Digests {
    private Digests() {}

    public static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available on this Java platform", e);
        }
    }

    public static byte[] sha256(byte[] data) {
        return newSha256().digest(data);
    }

    /** Returns the digest as 64 lower-case hexadecimal characters. */
    public static String sha256Hex(byte[] data) {
        return HexFormat.of().formatHex(sha256(data));
    }

    /** Returns {@code sha256:} followed by the hash of the document's RFC 8785 form. */
    public static String ofJson(JsonNode document) {
        return "sha256:" + sha256Hex(CanonicalJson.bytes(document));
    }
}
