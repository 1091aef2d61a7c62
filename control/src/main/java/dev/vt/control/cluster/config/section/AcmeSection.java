package dev.vt.control.cluster.config.section;

/**
 * The ACME CA from which HTTP routes get their certificates (RFC 8555).
 *
 * @param directory the CA's directory URL; a server with {@code --dev} never contacts the default
 * @param email the contact address of the cluster's account; may be empty
 * @param trustedCa the PEM certificates to trust for the directory's HTTPS; empty uses the system's
 * @param dnsServer the {@code HOST[:PORT]} that the DNS check of hostnames queries; empty uses the system's name
 *     servers
 */
public record AcmeSection(
        @Key(words = DEFAULT_DIRECTORY, form = ".{1,512}") String directory,

        @Key(words = "", form = ".{0,254}") String email,
        @Key(words = "", form = "(?s).{0,16384}") String trustedCa,
        @Key(words = "", form = ".{0,260}") String dnsServer) {
    public static final String DEFAULT_DIRECTORY = "https://acme-v02.api.letsencrypt.org/directory";
}
