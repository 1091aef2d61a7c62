package dev.vt.control.cluster.config.section;

import java.util.List;

/**
 * The sign-in of CI jobs by OpenID Connect.
 *
 * @param issuers the issuers that trust rules may name; servers fetch signing keys only for these
 * @param trustedCa the PEM certificates to trust for the issuers' HTTPS, in addition to the system's
 */
public record CiSection(
        @Key(
                words = {GITHUB, GITLAB},
                form = "https://[A-Za-z0-9.:/_\\[\\]-]{1,240}[A-Za-z0-9\\]]")
        List<String> issuers,

        @Key(words = "", form = "(?s).{0,16384}") String trustedCa) {
    public static final String GITHUB = "https://token.actions.githubusercontent.com";
    public static final String GITLAB = "https://gitlab.com";

    public CiSection {
        issuers = List.copyOf(issuers);
    }
}
