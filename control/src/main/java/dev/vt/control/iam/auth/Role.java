package dev.vt.control.iam.auth;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A member's role in an org, defined as a set of scopes. */
public enum Role {
    OWNER(Scopes.owner()),
    ADMIN(Scopes.union(Scopes.READ, Scopes.WRITE, Scopes.RISKY, Scopes.ADMIN)),
    DEVELOPER(Scopes.union(Scopes.READ, Scopes.WRITE)),
    READONLY(Scopes.READ);

    private final Set<String> scopes;

    Role(Set<String> scopes) {
        this.scopes = Set.copyOf(scopes);
    }

    /** @param developersMayExec whether the org grants developers the exec and site login scopes */
    public Set<String> scopes(boolean developersMayExec) {
        return this == DEVELOPER && developersMayExec ? Scopes.union(scopes, Scopes.RISKY) : scopes;
    }

    /** Returns the scopes that the role has in every org. */
    public Set<String> scopes() {
        return scopes;
    }

    /** Returns the name used in events and API responses. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<Role> of(String text) {
        return Stream.of(values()).filter(role -> role.text().equals(text)).findFirst();
    }
}
