package dev.vt.control.crypto.ca;

import java.util.Locale;

/** The step that a rotation of the cluster's CA has reached. */
public enum AuthorityStep {
    /** No rotation is in progress; there is one CA. */
    SETTLED,
    /** The next CA is trusted too, but the old CA still issues certificates. */
    TRUSTING,
    /** The new CA issues certificates. The old CA's key is deleted, but its certificate is still trusted. */
    ISSUING;

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    static AuthorityStep of(String wire) {
        return wire.isEmpty() ? SETTLED : valueOf(wire.toUpperCase(Locale.ROOT));
    }
}
