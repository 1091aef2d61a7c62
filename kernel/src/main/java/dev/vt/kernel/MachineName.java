package dev.vt.kernel;

import java.util.Locale;

/** Derives the default name of a server, node or edge. */
public final class MachineName {
    private static final int MAX_LENGTH = 32;

    private MachineName() {}

    /** Converts a host name to a valid name. */
    public static String of(String hostName) {
        String label = hostName.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("\\..*", "")
                .replaceAll("[^a-z0-9]+", "-");
        String named = label.matches("[a-z].*") ? label : "node-" + label;
        return named.substring(0, Math.min(named.length(), MAX_LENGTH)).replaceFirst("-+$", "");
    }
}
