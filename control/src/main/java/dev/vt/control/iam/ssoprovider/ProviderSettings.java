package dev.vt.control.iam.ssoprovider;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.images.client.RegistryTrust;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How vt uses a provider. Absent components take their defaults. */
@Ref("SsoProviderSettings")
public record ProviderSettings(
        @Text(min = 1, max = 255) String clientId,

        @Doc("The URL at which users open the console, without a path.") @Text(max = 255)
        String consoleUrl,

        @Doc("Default: openid, email, profile and offline_access.") @OmitEmpty @Size(max = 20)
        List<@Text(max = 200, pattern = "^\\S+$") String> scopes,

        @Doc("The claim with the user's groups. Default: groups.") @OmitEmpty @Text(max = 200)
        String groupsClaim,

        @Doc("Accept email addresses without the claim email_verified.") @OmitEmpty
        boolean trustEmail,

        @Doc("Count every sign-in as having a second factor, whatever the claim amr holds.") @OmitEmpty
        boolean trustSecondFactor,

        @Doc("How often each user is checked at the provider. Default: 300.")
        @OmitEmpty
        @Range(min = 10, max = MAX_RECHECK_SECONDS)
        int recheckSeconds,

        @Doc("A private CA of the provider, as PEM.") @Nullable
        String caPem) {
    private static final int MAX_RECHECK_SECONDS = 300;
    private static final int MAX_PEM_LENGTH = 16_384;

    public ProviderSettings {
        scopes = scopes == null || scopes.isEmpty() ? List.of("openid", "email", "profile", "offline_access") : scopes;
        groupsClaim = groupsClaim == null || groupsClaim.isEmpty() ? "groups" : groupsClaim;
        recheckSeconds = recheckSeconds == 0 ? MAX_RECHECK_SECONDS : recheckSeconds;
    }

    void check(Checks checks) {
        checks.that(
                        isSecure(consoleUrl) && consoleUrl.matches("https?://[^/?#]+/?"),
                        "/settings/console_url",
                        "must be an https URL without a path, such as https://vt.example.com:8440")
                .that(scopes.contains("openid"), "/settings/scopes", "must include openid")
                .that(
                        caPem == null || isCertificates(caPem),
                        "/settings/ca_pem",
                        "must be at most 16 KiB of PEM certificates, without a private key");
    }

    RegistryTrust trust() {
        return caPem == null ? RegistryTrust.SYSTEM : RegistryTrust.systemAnd(caPem);
    }

    /** Whether the URL uses TLS or stays on this machine. */
    static boolean isSecure(String url) {
        try {
            URI uri = new URI(url);
            String host = uri.getHost();
            return host != null
                    && uri.getUserInfo() == null
                    && uri.getPort() <= 65_535
                    && ("https".equals(uri.getScheme())
                            || ("http".equals(uri.getScheme())
                                    && Set.of("localhost", "127.0.0.1", "[::1]").contains(host)));
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static boolean isCertificates(String pem) {
        try {
            return pem.length() <= MAX_PEM_LENGTH
                    && !pem.contains("PRIVATE KEY")
                    && !RegistryTrust.certificates(pem).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
