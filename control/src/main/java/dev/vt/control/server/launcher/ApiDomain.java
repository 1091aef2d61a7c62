package dev.vt.control.server.launcher;

import dev.vt.control.network.certificate.ApiCertificate;
import dev.vt.control.network.certificate.ApiCertificateSource;
import dev.vt.kernel.Hostname;
import dev.vt.kernel.ProblemException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The public name of a server's API.
 *
 * @param name empty if there is none
 * @param certificate null if the cluster's CA signs for the name
 */
public record ApiDomain(String name, @Nullable ApiCertificateSource certificate) {
    private static final ApiDomain NONE = new ApiDomain("", null);

    /** Reads the flags {@code --domain}, {@code --acme}, {@code --acme-challenge-dir}, {@code --tls-cert} and {@code --tls-key}. */
    public static ApiDomain of(Map<String, String> given, List<String> errors) {
        String certificate = given.get("--tls-cert");
        String key = given.get("--tls-key");
        String challenges = given.get("--acme-challenge-dir");
        boolean acme = given.containsKey("--acme");
        String name = Hostname.normalize(given.getOrDefault("--domain", "")).orElse("");
        int before = errors.size();
        if (given.containsKey("--domain") && (!name.contains(".") || Hostname.isIpLiteral(name))) {
            errors.add("--domain must be a DNS name, such as vt.example.com");
        }
        Stream.of("--acme", "--tls-cert").filter(given::containsKey).forEach(flag -> {
            if (!given.containsKey("--domain")) {
                errors.add(flag + " requires --domain");
            } else if (name.equalsIgnoreCase(given.get("--advertise"))) {
                errors.add(
                        "--advertise must differ from --domain, because nodes trust only the cluster's CA; use an IP address");
            }
            if (given.containsKey("--dev")) {
                errors.add(flag + " cannot be combined with --dev, which serves plain HTTP");
            }
        });
        if ((certificate == null) != (key == null)) {
            errors.add("--tls-cert and --tls-key must be given together");
        }
        if (acme && certificate != null) {
            errors.add("--acme cannot be combined with --tls-cert");
        }
        if (challenges != null && !acme) {
            errors.add("--acme-challenge-dir requires --acme");
        }
        if (errors.size() > before) {
            return NONE;
        }
        if (certificate != null && key != null) {
            return new ApiDomain(name, new ApiCertificateSource.OwnFiles(name, Path.of(certificate), Path.of(key)));
        }
        return new ApiDomain(
                name,
                acme ? new ApiCertificateSource.Acme(name, challenges == null ? null : Path.of(challenges)) : null);
    }

    /** Returns null if the API has no public name. */
    @Nullable
    ApiCertificateSource source() {
        return certificate != null || name.isEmpty() ? certificate : new ApiCertificateSource.ClusterCa(name);
    }

    /** Checks the operator's files. A server starts without this check, so that an expired certificate cannot stop the cluster. */
    public void checkFiles(List<String> errors, Clock clock) {
        if (certificate instanceof ApiCertificateSource.OwnFiles files) {
            try {
                ApiCertificate.read(files, clock.instant());
            } catch (ProblemException e) {
                errors.add("--tls-cert: " + e.problem().detail() + "; "
                        + e.problem().hint());
            }
        }
    }
}
