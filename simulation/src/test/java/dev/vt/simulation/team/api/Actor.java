package dev.vt.simulation.team.api;

import java.util.Locale;

/** A member of the team. The owner is also the operator of the cluster, and {@code CI} is the admin's service principal. */
public enum Actor {
    OWNER,
    ADMIN,
    DEVELOPER,
    READONLY,
    CI;

    public String role() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String email() {
        return role() + "@example.com";
    }
}
