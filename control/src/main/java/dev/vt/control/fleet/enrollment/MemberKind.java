package dev.vt.control.fleet.enrollment;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The kind of member that an enrollment token admits. */
public enum MemberKind {
    NODE,
    EDGE,
    SERVER;

    public String wire() {
        return name().toLowerCase(Locale.ROOT);
    }

    String idPrefix() {
        return this == SERVER ? "srv" : wire();
    }

    static Optional<MemberKind> of(String wire) {
        return Arrays.stream(values()).filter(kind -> kind.wire().equals(wire)).findFirst();
    }
}
