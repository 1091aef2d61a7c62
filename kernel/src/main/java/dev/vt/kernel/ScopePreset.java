package dev.vt.kernel;

import java.util.Set;

/** The scopes that a CI job needs for one purpose. Each includes those with which the CLI finds an app by name. */
public enum ScopePreset {
    PREVIEWS,
    DEPLOYS;

    public Set<String> scopes() {
        return switch (this) {
            case PREVIEWS -> Set.of("orgs:read", "projects:read", "apps:read", "previews:read", "previews:write");
            case DEPLOYS ->
                Set.of(
                        "orgs:read",
                        "projects:read",
                        "apps:read",
                        "envs:read",
                        "routes:read",
                        "events:read",
                        "logs:read",
                        "secrets:read-metadata",
                        "releases:read",
                        "releases:write",
                        "deploys:write",
                        "rollbacks:write");
        };
    }
}
