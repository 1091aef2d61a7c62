package dev.vt.control.sites.settings;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings that a request to a host carries, with defaults applied. Contains credentials. */
public record HostSettings(
        String wordpressDownloadsUrl,
        String wordpressApiUrl,
        String wpCliUrl,
        String wpCliSha256,
        String acmeDirectory,
        String acmeEmail,
        @Nullable String acmeCaPem,
        @Nullable String previewDomain,
        @Nullable Smtp smtp,
        @Nullable Dns01 dns01,
        List<String> trustedProxies) {
    private static final String WP_CLI_URL =
            "https://github.com/wp-cli/wp-cli/releases/download/v2.12.0/wp-cli-2.12.0.phar";
    private static final String WP_CLI_SHA256 = "ce34ddd838f7351d6759068d09793f26755463b4a4610a5a5c0a97b68220d85c";
    private static final int SUBMISSION_PORT = 587;

    public record Smtp(
            String host,
            int port,
            @Nullable String username,
            @Nullable String password) {
        @Override
        public String toString() {
            return "Smtp[" + host + "]";
        }
    }

    public record Dns01(String provider, Map<String, String> credentials) {
        @Override
        public String toString() {
            return "Dns01[" + provider + "]";
        }
    }

    /** Whether the settings that a host stores are equal. It receives the others with each request. */
    boolean storesSameAs(HostSettings other) {
        return Objects.equals(smtp, other.smtp)
                && trustedProxies.equals(other.trustedProxies)
                && wpCliUrl.equals(other.wpCliUrl)
                && wpCliSha256.equals(other.wpCliSha256);
    }

    static HostSettings of(SiteSettings settings, Credentials credentials) {
        String smtpHost = settings.smtpHost();
        int smtpPort = requireNonNullElse(settings.smtpPort(), SUBMISSION_PORT);
        String provider = settings.dns01Provider();
        return new HostSettings(
                requireNonNullElse(settings.wordpressDownloadsUrl(), "https://downloads.wordpress.org"),
                requireNonNullElse(settings.wordpressApiUrl(), "https://api.wordpress.org"),
                requireNonNullElse(settings.wpCliUrl(), WP_CLI_URL),
                requireNonNullElse(settings.wpCliSha256(), WP_CLI_SHA256),
                requireNonNullElse(settings.acmeDirectory(), "https://acme-v02.api.letsencrypt.org/directory"),
                requireNonNullElse(settings.acmeEmail(), ""),
                settings.acmeCaPem(),
                settings.previewDomain(),
                smtpHost == null
                        ? null
                        : new Smtp(smtpHost, smtpPort, settings.smtpUsername(), credentials.smtpPassword()),
                provider == null
                        ? null
                        : new Dns01(provider, requireNonNullElse(credentials.dns01Credentials(), Map.of())),
                requireNonNullElse(settings.trustedProxies(), List.of()));
    }
}
