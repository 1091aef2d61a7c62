package dev.vt.control.sites.settings;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of an org's sites, without credentials. A null component is not set. */
public record SiteSettings(
        @Doc("Environments get the hostname <id>.<preview_domain>.") @Nullable
        String previewDomain,

        @Nullable String acmeEmail,

        @Doc("The URL of the ACME directory. The default is Let's Encrypt.") @Nullable
        String acmeDirectory,

        @Doc("The CA certificates of a private ACME directory, as PEM.") @Nullable
        String acmeCaPem,

        @Doc("The name of a certbot DNS plugin, such as cloudflare.") @Nullable
        String dns01Provider,

        @Doc("The default is the cluster's sites.backups_days.") @Range(min = 1, max = 3650) @Nullable
        Integer backupRetentionDays,

        @Nullable String smtpHost,
        @Range(min = 1, max = 65535) @Nullable Integer smtpPort,
        @Nullable String smtpUsername,

        @Doc("A mirror of downloads.wordpress.org.") @Nullable
        String wordpressDownloadsUrl,

        @Doc("A mirror of api.wordpress.org.") @Nullable String wordpressApiUrl,
        @Nullable String wpCliUrl,
        @Nullable String wpCliSha256,

        @Doc("The addresses or networks of CDNs and load balancers whose X-Forwarded-For header is trusted.") @Nullable
        List<String> trustedProxies) {
    static final SiteSettings NONE =
            new SiteSettings(null, null, null, null, null, null, null, null, null, null, null, null, null, null);

    /** Returns the URL of a preview hostname. It is HTTPS if DNS-01 can obtain a wildcard certificate that covers it. */
    public String previewUrl(String hostname) {
        boolean covered = dns01Provider != null
                && hostname.substring(hostname.indexOf('.') + 1).equals(previewDomain);
        return (covered ? "https://" : "http://") + hostname;
    }
}
