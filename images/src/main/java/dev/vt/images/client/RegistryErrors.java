package dev.vt.images.client;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.RegistryHost;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** The errors of registry requests. Each names the registry, the cause and, where one exists, the fix. Pure. */
final class RegistryErrors {
    private static final int MAX_CAUSES = 16;

    private RegistryErrors() {}

    private static String login(RegistryHost host) {
        return "vt registries login " + host.shellWord() + " --username USER --password-stdin";
    }

    static ImageException loginNeeded(RegistryHost host) {
        return new ImageException(
                        ImageFailure.AUTH, "registry " + host + " requires a login, or the repository does not exist")
                .withFix(login(host));
    }

    static ImageException loginRejected(RegistryHost host) {
        return new ImageException(ImageFailure.AUTH, "registry " + host + " rejected the username or password")
                .withFix(login(host));
    }

    static ImageException accessDenied(RegistryHost host, String repository) {
        String what = repository.isEmpty() ? "" : " to " + repository + ", or the repository does not exist";
        return new ImageException(ImageFailure.AUTH, "registry " + host + " denies this login access" + what)
                .withFix(login(host));
    }

    static ImageException writeRefused(RegistryHost host, int status, String explanation) {
        return new ImageException(
                status == 403 && !explanation.contains("quota") && !explanation.contains("the disk of")
                        ? ImageFailure.AUTH
                        : ImageFailure.UNSUPPORTED,
                "registry " + host + " refused the push: "
                        + (explanation.isEmpty() ? "HTTP status " + status : explanation));
    }

    static TransientRegistryException rateLimited(RegistryHost host, boolean anonymous, Optional<Duration> retryAfter) {
        String when =
                retryAfter.map(wait -> "; retry in " + wait.toSeconds() + " s").orElse("");
        return new TransientRegistryException(
                new ImageException(
                                ImageFailure.RATE_LIMITED,
                                "the rate limit of registry " + host + " is exceeded"
                                        + (anonymous ? " for anonymous requests" : "") + when)
                        .withFix(anonymous ? login(host) : "wait, or copy the image to the built-in registry"),
                retryAfter);
    }

    static ImageException privateAddress(RegistryHost host, InetAddress address) {
        String which = host.literal().isPresent()
                ? "a private address"
                : "the private address " + RegistryHost.of(address, host.port()).name();
        return new ImageException(
                        ImageFailure.PRIVATE_ADDRESS,
                        "registry " + host + " has " + which + ", which an operator must add to registry.private_hosts")
                .withFix("vt registries allow " + host.shellWord());
    }

    static ImageException unknownHost(RegistryHost host, Throwable cause) {
        return new ImageException(
                        ImageFailure.UNKNOWN_HOST,
                        "unknown registry host " + host.name() + ": DNS lookup failed",
                        cause)
                .withFix("check the spelling, and the DNS of servers and nodes: getent hosts " + host.name());
    }

    /**
     * Classifies a request that got no response.
     *
     * @param reached whether the registry has answered before, so that it is probably restarting
     * @throws ImageException if a retry cannot help
     */
    static TransientRegistryException noResponse(RegistryHost host, IOException failure, boolean reached) {
        if (has(failure, CertificateException.class)) {
            throw certificate(host, failure);
        }
        if (has(failure, SSLException.class) && text(failure).contains("plaintext connection")) {
            throw new ImageException(ImageFailure.TLS, "registry " + host + " does not use TLS", failure)
                    .withFix("enable TLS on it, or start the servers with --plain-registries " + host.shellWord());
        }
        String check = "check that it is running and reachable: curl -gI 'https://" + host + "/v2/'";
        ImageException error;
        if (has(failure, UnresolvedAddressException.class) || has(failure, UnknownHostException.class)) {
            error = unknownHost(host, failure);
        } else if (failure instanceof HttpConnectTimeoutException) {
            error = new ImageException(ImageFailure.TIMEOUT, "connecting to registry " + host + " timed out", failure)
                    .withFix(check);
        } else if (failure instanceof HttpTimeoutException) {
            return new TransientRegistryException(
                    new ImageException(ImageFailure.TIMEOUT, "registry " + host + " did not answer in time", failure));
        } else if (has(failure, NoRouteToHostException.class) || text(failure).contains("unreachable")) {
            error = new ImageException(ImageFailure.NETWORK, "there is no route to registry " + host, failure)
                    .withFix(check);
        } else if (failure instanceof ConnectException) {
            error = new ImageException(
                            ImageFailure.CONNECTION_REFUSED,
                            "cannot connect to registry " + host + ": connection refused or no route",
                            failure)
                    .withFix(check);
        } else {
            return new TransientRegistryException(interrupted("the connection to registry " + host, failure));
        }
        return reached ? new TransientRegistryException(error) : TransientRegistryException.neverReached(error);
    }

    /** @param what the subject of the message */
    static ImageException interrupted(String what, IOException failure) {
        return new ImageException(
                ImageFailure.NETWORK,
                what + " failed: "
                        + Objects.requireNonNullElse(
                                failure.getMessage(), failure.getClass().getSimpleName()),
                failure);
    }

    private static ImageException certificate(RegistryHost host, IOException failure) {
        String certificate = "the TLS certificate of registry " + host;
        if (has(failure, CertificateExpiredException.class) || has(failure, CertificateNotYetValidException.class)) {
            return new ImageException(ImageFailure.TLS, certificate + " has expired or is not valid yet", failure)
                    .withFix("renew the registry's certificate, or correct the clock");
        }
        if (has(failure, CertPathBuilderException.class) || has(failure, CertPathValidatorException.class)) {
            return new ImageException(
                            ImageFailure.UNTRUSTED_CERTIFICATE,
                            certificate + " is untrusted: it is signed by an unknown CA",
                            failure)
                    .withFix(login(host) + " --ca-file CA.pem");
        }
        return new ImageException(ImageFailure.TLS, certificate + " is not valid for " + host.name(), failure)
                .withFix("use a name or address that the certificate lists");
    }

    private static boolean has(Throwable failure, Class<? extends Throwable> type) {
        return causes(failure).anyMatch(type::isInstance);
    }

    /** The JDK reports some causes only in the text of an exception. */
    private static String text(Throwable failure) {
        return String.join(" ", causes(failure).map(Throwable::toString).toList());
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
