package dev.vt.control.certificate;

import dev.vt.control.cluster.ServerAddresses;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.Json;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The DNS names of the cluster's servers, for which no route may get a certificate from the cluster's CA. Thread-safe. */
public final class ServerNames {
    private volatile Set<String> own = Set.of();

    /** Takes the names of this server from its certificate; called before it serves. */
    public void own(X509Certificate certificate) {
        try {
            own = certificate.getSubjectAlternativeNames().stream()
                    .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (CertificateParsingException e) {
            throw new IllegalStateException("the server's own certificate is malformed", e);
        }
    }

    /** This server's names and the advertised names of all servers, in lower case; within the caller's read. */
    Set<String> all(Handle handle) {
        Set<String> names = new HashSet<>(own);
        handle.createQuery("SELECT addresses FROM servers WHERE deleted_at IS NULL")
                .mapTo(String.class)
                .forEach(json -> ServerAddresses.parse(List.of(Json.convert(Json.parse(json), String[].class)))
                        .ifPresent(addresses -> addresses
                                .hosts()
                                .forEach(host -> Hostname.normalize(host).ifPresent(names::add))));
        return names;
    }
}
