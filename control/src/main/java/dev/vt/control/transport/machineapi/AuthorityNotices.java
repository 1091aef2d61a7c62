package dev.vt.control.transport.machineapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.vt.api.proto.TrustedAuthorities;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.fleet.carotation.MemberAuthorities;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Builds the message that sends the active CAs to a node or edge. It is sent for as long as the member's heartbeats
 * list other CAs, so a member that was offline during a rotation catches up. Thread-safe.
 */
final class AuthorityNotices {
    private final Supplier<AuthoritySet> authorities;

    AuthorityNotices(Supplier<AuthoritySet> authorities) {
        this.authorities = authorities;
    }

    /** Returns empty if the member is up to date or does not report its CAs. */
    Optional<TrustedAuthorities> due(JsonNode observed) {
        List<String> known = MemberAuthorities.trusted(observed);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        AuthoritySet now = authorities.get();
        if (known.equals(now.fingerprints())) {
            return Optional.empty();
        }
        TrustedAuthorities.Builder out = TrustedAuthorities.newBuilder();
        for (X509Certificate each : now.trusted()) {
            try {
                out.addCaDer(ByteString.copyFrom(each.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("cannot encode a parsed certificate", e);
            }
        }
        return Optional.of(out.build());
    }
}
