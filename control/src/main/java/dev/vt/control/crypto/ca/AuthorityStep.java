package dev.vt.control.crypto.ca;

import java.util.Locale;

/** How far a change of the cluster's authority is (SC-7). */
public enum AuthorityStep {
    /** There is one authority. */
    SETTLED,
    /** The next one is trusted, too; the old one still issues. */
    TRUSTING,
    /** The new one issues; the old one, whose key is gone, is still trusted. */
    ISSUING;

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    static AuthorityStep of(String wire) {
        return wire.isEmpty() ? SETTLED : valueOf(wire.toUpperCase(Locale.ROOT));
    }
}
