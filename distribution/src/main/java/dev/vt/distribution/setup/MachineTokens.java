package dev.vt.distribution.setup;

import java.util.Optional;

/** The enrollment tokens in a command of {@code vt setup --add-servers}, which has them in one word. */
record MachineTokens(String server, String node, String edge) {
    private static final String SEPARATOR = ":";

    /** Returns empty for a single token. */
    static Optional<MachineTokens> parse(String word) {
        String[] parts = word.split(SEPARATOR, -1);
        return parts.length == 3 ? Optional.of(new MachineTokens(parts[0], parts[1], parts[2])) : Optional.empty();
    }

    String word() {
        return String.join(SEPARATOR, server, node, edge);
    }

    @Override
    public String toString() {
        return "MachineTokens[redacted]";
    }
}
