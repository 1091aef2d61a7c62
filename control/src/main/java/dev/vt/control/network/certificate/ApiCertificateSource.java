package dev.vt.control.network.certificate;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Where a server gets the certificate for the public name of its API. */
public sealed interface ApiCertificateSource {
    /** The normalized public name. */
    String domain();

    /** The cluster's CA. */
    record ClusterCa(String domain) implements ApiCertificateSource {}

    /** The operator's own PEM files, which are read again when they change. */
    record OwnFiles(String domain, Path certificate, Path key) implements ApiCertificateSource {}

    /**
     * The cluster's ACME directory.
     *
     * @param challengeDir the directory from which an edge on this host serves challenges; null if there is none
     */
    record Acme(String domain, @Nullable Path challengeDir) implements ApiCertificateSource {}
}
