package dev.vt.identity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;

/**
 * The certificate state that a node or edge reports in each heartbeat, and the CA updates that it receives.
 * Thread-safe.
 */
@FunctionalInterface
public interface MemberCredentials {
    /** Returns the current problems, by condition name. */
    Map<String, String> conditions();

    /**
     * Returns {@code authorities}, the fingerprints of the trusted CAs with the issuing CA first, and {@code issuer},
     * the CA that signed this machine's certificate.
     */
    default ObjectNode observed() {
        return Json.object();
    }

    /**
     * Replaces the trusted CAs.
     *
     * @param certificates in DER format, with the issuing CA first
     */
    default void trust(List<ByteString> certificates) {}
}
