package dev.vt.control.cluster.config.section;

/**
 * The ACME CA from which HTTP routes get their certificates (RFC 8555).
 *
 * @param directory the CA's directory URL; a server with {@code --dev} never contacts the default
 * @param email the contact address of the cluster's account; may be empty
 * @param trustedCa the PEM certificates to trust for the directory's HTTPS; empty uses the system's
 * @param dnsServer the {@code HOST[:PORT]} that the DNS check of hostnames queries; empty uses the system's name
 *     servers
 * @param certificatesPerWeek the CA's weekly limit of new certificates per registered domain, which also limits each
 *     hostname to 5; 0 means 50 for the default directory, and no limits for any other
 */
public record AcmeSection(
        @Key(words = DEFAULT_DIRECTORY, form = ".{1,512}") String directory,

        @Key(words = "", form = ".{0,254}") String email,
        @Key(words = "", form = "(?s).{0,16384}") String trustedCa,
        @Key(words = "", form = ".{0,260}") String dnsServer,
        @Key(value = 0, min = 0, max = 100_000) int certificatesPerWeek) {
    public static final String DEFAULT_DIRECTORY = "https://acme-v02.api.letsencrypt.org/directory";
}
