package dev.vt.control.sites.host;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.util.List;

/** The PHP versions that the check of a host found. */
@Ref("SiteHostPhp")
public record PhpVersions(
        @Doc("The version of the environments that have not chosen one.")
        String defaultVersion,

        @Doc(
                "The versions that an environment can choose: those from 8.1 on that are installed or in the package sources.")
        List<String> offered,

        List<String> installed) {
    public static final String PATTERN = "^[0-9]{1,2}\\.[0-9]{1,2}$";

    /** vt's own PHP code, which runs in every request, needs this version. */
    public static final String OLDEST = "8.1";

    /** Returns a number that orders versions which match {@link #PATTERN}. */
    public static int rank(String version) {
        int dot = version.indexOf('.');
        return Integer.parseInt(version, 0, dot, 10) * 100 + Integer.parseInt(version, dot + 1, version.length(), 10);
    }
}
