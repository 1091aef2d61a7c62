package dev.vt.control.apps.registrylogin;

import dev.vt.images.RegistryCredentials;
import java.nio.charset.StandardCharsets;

/**
 * The encrypted part of a login.
 *
 * @param username empty, like the password, for a registry that needs only its CA
 * @param caPem certificates of the registry's CA; empty if it has a public certificate
 */
public record LoginSecret(String username, String password, String caPem) {
    public RegistryCredentials credentials() {
        return username.isEmpty()
                ? RegistryCredentials.anonymous()
                : new RegistryCredentials.Basic(username, password.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "LoginSecret[redacted]";
    }
}
