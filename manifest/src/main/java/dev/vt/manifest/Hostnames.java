package dev.vt.manifest;

import com.ibm.icu.text.IDNA;
import dev.vt.kernel.Hostname;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Converts hostnames entered by users, which may be internationalized, to the form of {@link Hostname}. */
public final class Hostnames {
    /** Longer input is rejected without being mapped. */
    private static final int MAX_GIVEN = 4 * 253;

    /** Errors that are ignored here, because {@link Hostname} checks hyphens and lengths for all names. */
    private static final Set<IDNA.Error> CHECKED_THERE = EnumSet.of(
            IDNA.Error.EMPTY_LABEL,
            IDNA.Error.LABEL_TOO_LONG,
            IDNA.Error.DOMAIN_NAME_TOO_LONG,
            IDNA.Error.LEADING_HYPHEN,
            IDNA.Error.TRAILING_HYPHEN);

    private Hostnames() {}

    /**
     * Maps the name to A-labels with UTS 46 (non-transitional), then applies {@link Hostname#normalize}. Returns empty
     * if the result is not a DNS name of at least two labels, or is an IP literal or a wildcard. Idempotent.
     */
    public static Optional<String> normalize(String name) {
        if (name.length() > MAX_GIVEN) {
            return Optional.empty();
        }
        return Hostname.normalize(needsTables(name) ? Idna.toAscii(name) : name);
    }

    /** Like {@link #normalize}, but also accepts a wildcard for the subdomains of a name, such as {@code *.example.com}. */
    public static Optional<String> normalizeOrWildcard(String name) {
        if (!Hostname.isWildcard(name)) {
            return normalize(name);
        }
        return normalize(Hostname.withoutWildcard(name))
                .flatMap(domain -> Hostname.normalize("a." + domain))
                .map(Hostname::wildcardOf);
    }

    /** A-labels are decoded too, to reject those that no U-label maps to. */
    private static boolean needsTables(String name) {
        return name.chars().anyMatch(c -> c >= 0x80)
                || name.toLowerCase(Locale.ROOT).contains("xn--");
    }

    /** The IDNA mapping, loaded lazily because its tables are large. */
    private static final class Idna {
        private static final IDNA UTS46 = IDNA.getUTS46Instance(IDNA.USE_STD3_RULES
                | IDNA.CHECK_BIDI
                | IDNA.CHECK_CONTEXTJ
                | IDNA.NONTRANSITIONAL_TO_ASCII
                | IDNA.NONTRANSITIONAL_TO_UNICODE);

        /** Returns the A-label form, or an empty string if the name is invalid. */
        static String toAscii(String name) {
            IDNA.Info info = new IDNA.Info();
            String ascii = UTS46.nameToASCII(name, new StringBuilder(), info).toString();
            return CHECKED_THERE.containsAll(info.getErrors()) ? ascii : "";
        }
    }
}
