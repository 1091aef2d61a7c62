package dev.vt.control.iam.ssoprovider;

/** A client secret or a refresh token. */
public record OidcSecret(String value) {
    @Override
    public String toString() {
        return "OidcSecret[redacted]";
    }
}
