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
 * Which authorities a node or edge must be told of (SC-7): those in force, for as long as its heartbeats name others. So nothing is lost
 * if it was away when they changed. Thread-safe.
 */
final class AuthorityNotices {
    private final Supplier<AuthoritySet> authorities;

    AuthorityNotices(Supplier<AuthoritySet> authorities) {
        this.authorities = authorities;
    }

    /** Empty if it knows, or does not say what it knows. */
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
                throw new IllegalStateException("a certificate that was read cannot be encoded", e);
            }
        }
        return Optional.of(out.build());
    }
}
