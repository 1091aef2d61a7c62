package dev.vt.control.apps.registrylogin;

import dev.vt.control.framework.http.Checks;
import dev.vt.images.RegistryHost;
import dev.vt.images.client.RegistryTrust;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The request body of a registry login. */
record LoginRequest(
        @Nullable String host,
        @Nullable String username,
        @Nullable String password,
        @Nullable String caPem) {
    private static final int MAX_USERNAME = 256;
    /** Cloud registries take JSON keys and signed tokens as passwords. */
    private static final int MAX_PASSWORD = 16 << 10;

    private static final int MAX_CA = 64 << 10;

    /** @throws dev.vt.kernel.ProblemException {@code invalid_argument} with every error */
    void check() {
        LoginSecret secret = secret();
        new Checks()
                .that(host != null && RegistryHost.isValid(host), "/host", "must be HOST or HOST:PORT")
                .text("/username", username, MAX_USERNAME)
                .that(!secret.username().contains(":"), "/username", "must not contain a colon")
                .that(
                        !secret.username().isEmpty()
                                || (secret.password().isEmpty()
                                        && !secret.caPem().isEmpty()),
                        "/username",
                        "is required, unless only ca_pem is given")
                .that(secret.username().isEmpty() || !secret.password().isEmpty(), "/password", "is required")
                .that(secret.password().length() <= MAX_PASSWORD, "/password", "must be at most 16 KiB")
                .that(!secret.caPem().contains("PRIVATE KEY"), "/ca_pem", "must not contain a private key")
                .that(isUsableCa(secret.caPem()), "/ca_pem", "must be PEM certificates of at most 64 KiB")
                .done();
    }

    private static boolean isUsableCa(String pem) {
        try {
            return pem.isEmpty()
                    || (pem.length() <= MAX_CA
                            && !RegistryTrust.certificates(pem).isEmpty());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    RegistryHost registry() {
        return RegistryHost.parse(Objects.requireNonNull(host));
    }

    LoginSecret secret() {
        return new LoginSecret(
                Objects.requireNonNullElse(username, ""),
                Objects.requireNonNullElse(password, ""),
                Objects.requireNonNullElse(caPem, ""));
    }

    @Override
    public String toString() {
        return "LoginRequest[redacted]";
    }
}
