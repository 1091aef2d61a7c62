package dev.vt.control.sites.settings;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.kernel.Hostname;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The target of a merge patch: the components of {@link SiteSettings} and of {@link Credentials}. */
record SettingsRequest(
        @Text(max = 200) @Nullable String previewDomain,
        @Text(max = 254) @Nullable String acmeEmail,
        @Text(max = 500) @Nullable String acmeDirectory,
        @Nullable String acmeCaPem,

        @Text(max = 40, pattern = "^[a-z][a-z0-9-]*$") @Nullable
        String dns01Provider,

        @Doc("Write-only. The entries of the plugin's credentials file.") @Size(max = 16) @Nullable
        Map<@Text(max = 64, pattern = "^[a-z][a-z0-9_]*$") String, @Text(max = 4096) String> dns01Credentials,

        @Range(min = 1, max = 3650) @Nullable Integer backupRetentionDays,

        @Text(max = 253, pattern = "^[A-Za-z0-9][A-Za-z0-9.:-]*$") @Nullable
        String smtpHost,

        @Range(min = 1, max = 65535) @Nullable Integer smtpPort,
        @Text(min = 1, max = 254) @Nullable String smtpUsername,

        @Doc("Write-only.") @Text(min = 1, max = 1024) @Nullable
        String smtpPassword,

        @Text(max = 500) @Nullable String wordpressDownloadsUrl,
        @Text(max = 500) @Nullable String wordpressApiUrl,
        @Text(max = 500) @Nullable String wpCliUrl,

        @Text(max = 64, pattern = "^[0-9a-f]{64}$") @Nullable
        String wpCliSha256,

        @Size(max = 500) @Nullable List<@Text(max = 50) String> trustedProxies)
        implements RequestReader.Rules {
    private static final Pattern EMAIL = Pattern.compile("[^@\\s-][^@\\s]*@[^@\\s]+\\.[^@\\s]+");
    private static final Pattern NETWORK = Pattern.compile("([0-9a-fA-F.:]+)(?:/([1-9]\\d{0,2}))?");
    private static final int MAX_PEM_LENGTH = 16_384;

    static SettingsRequest of(SiteSettings settings, Credentials credentials) {
        ObjectNode fields = RecordJson.write(settings).setAll(RecordJson.write(credentials));
        return RecordJson.read(fields, SettingsRequest.class);
    }

    SiteSettings settings() {
        ObjectNode fields = RecordJson.write(this);
        if (previewDomain != null) {
            fields.put("preview_domain", Hostname.normalize(previewDomain).orElseThrow());
        }
        return RecordJson.read(fields, SiteSettings.class);
    }

    Credentials credentials() {
        return new Credentials(smtpPassword, dns01Credentials);
    }

    @Override
    public void check(Checks checks) {
        checks.that(
                        previewDomain == null || isDomain(previewDomain),
                        "/preview_domain",
                        "must be a domain such as preview.example.com, without '*.'")
                .that(
                        acmeEmail == null || EMAIL.matcher(acmeEmail).matches(),
                        "/acme_email",
                        "must be an e-mail address")
                .that(
                        acmeCaPem == null || isCertificates(acmeCaPem),
                        "/acme_ca_pem",
                        "must be certificates in PEM format, at most 16 KiB, without a private key")
                .that(
                        (dns01Provider == null) == (dns01Credentials == null),
                        "/dns01_credentials",
                        "must be set together with dns01_provider")
                .that(
                        (smtpUsername == null) == (smtpPassword == null),
                        "/smtp_password",
                        "must be set together with smtp_username")
                .that(
                        smtpHost != null || (smtpPort == null && smtpUsername == null),
                        "/smtp_host",
                        "is required by the other SMTP settings")
                .that(wpCliSha256 == null || wpCliUrl != null, "/wp_cli_url", "is required by wp_cli_sha256");
        checks.that(
                trustedProxies == null || trustedProxies.stream().allMatch(proxy -> proxy != null && isNetwork(proxy)),
                "/trusted_proxies",
                "must be IP addresses or networks such as 203.0.113.0/24, and not all addresses");
        checkUrl(checks, "/acme_directory", acmeDirectory);
        checkUrl(checks, "/wordpress_downloads_url", wordpressDownloadsUrl);
        checkUrl(checks, "/wordpress_api_url", wordpressApiUrl);
        checkUrl(checks, "/wp_cli_url", wpCliUrl);
    }

    private static boolean isDomain(String name) {
        return !Hostname.isIpLiteral(name) && Hostname.normalize(name).isPresent();
    }

    private static boolean isNetwork(String text) {
        Matcher parts = NETWORK.matcher(text);
        if (!parts.matches()) {
            return false;
        }
        try {
            InetAddress address = InetAddress.ofLiteral(parts.group(1));
            // Java also reads short forms such as 10.1, which hosts do not.
            boolean complete =
                    address instanceof Inet6Address || address.getHostAddress().equals(parts.group(1));
            return complete
                    && (parts.group(2) == null
                            || Integer.parseInt(parts.group(2)) <= Byte.SIZE * address.getAddress().length);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isCertificates(String pem) {
        return pem.length() <= MAX_PEM_LENGTH
                && pem.contains("-----BEGIN CERTIFICATE-----")
                && !pem.contains("PRIVATE KEY");
    }

    private static void checkUrl(Checks checks, String path, @Nullable String url) {
        checks.that(url == null || isUrl(url), path, "must be an http or https URL without a user name or password");
    }

    private static boolean isUrl(String text) {
        try {
            URI url = new URI(text);
            return ("http".equals(url.getScheme()) || "https".equals(url.getScheme()))
                    && url.getHost() != null
                    && url.getUserInfo() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "SettingsRequest[redacted]";
    }
}
