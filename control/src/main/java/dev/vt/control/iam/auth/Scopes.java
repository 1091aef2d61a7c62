package dev.vt.control.iam.auth;

import java.util.Set;
import java.util.TreeSet;

/** The permission scopes, grouped by the roles that have them. Add a new scope to its group here. */
public final class Scopes {
    /** The syntax of a scope, for event schemas. */
    public static final String PATTERN = "^[a-z0-9-]+:[a-z-]+$";

    /** The scopes of read-only members. */
    static final Set<String> READ = Set.of(
            "orgs:read",
            "projects:read",
            "apps:read",
            "envs:read",
            "releases:read",
            "previews:read",
            "routes:read",
            "volumes:read",
            "events:read",
            "logs:read",
            "sites:read",
            "secrets:read-metadata");

    /** The additional scopes of developers. */
    static final Set<String> WRITE = Set.of(
            "apps:write",
            "envs:write",
            "releases:write",
            "deploys:write",
            "previews:write",
            "rollbacks:write",
            "routes:write",
            "volumes:write",
            "secrets:write",
            "sites:write");

    /** The scopes that developers have only if the org allows it. */
    static final Set<String> RISKY = Set.of("exec:write", "sites:login");

    /** The additional scopes of admins. */
    static final Set<String> ADMIN = Set.of("projects:write", "ipv4:write", "audit:read", "sites:admin", "orgs:admin");

    /** The scopes that require the operator flag. */
    static final Set<String> OPERATOR = Set.of("cluster:read", "cluster:admin", "nodes:admin", "vms:read", "vms:write");

    private static final Set<String> BILLING = Set.of("billing:read", "billing:write");

    private Scopes() {}

    static Set<String> owner() {
        return union(READ, WRITE, RISKY, ADMIN, BILLING);
    }

    /** Returns all scopes. */
    public static Set<String> all() {
        return union(READ, WRITE, RISKY, ADMIN, BILLING, OPERATOR);
    }

    /** Returns the scopes that only operators, and credentials that they create, can have. */
    public static Set<String> ofOperators() {
        return OPERATOR;
    }

    @SafeVarargs
    static Set<String> union(Set<String>... sets) {
        Set<String> out = new TreeSet<>();
        for (Set<String> set : sets) {
            out.addAll(set);
        }
        return out;
    }
}
