package dev.vt.cli.image;

import dev.vt.cli.core.Session;
import java.util.Optional;

/** Finds where in the built-in registry a service principal may push that is bound to a part of its org: below {@code ORG/ID}. */
final class BoundNamespace {
    private record Token(String resource) {}

    private BoundNamespace() {}

    /** Returns the ID and a slash; empty for any other caller. */
    static Optional<String> prefix(Session session) {
        if (!session.shell().env().containsKey("VT_CLIENT_ID")) {
            return Optional.empty();
        }
        Token token = session.api()
                .get("/v1/auth/whoami", "reading the token")
                .at("token")
                .as(Token.class);
        return Optional.of(token.resource() + "/").filter(prefix -> prefix.matches("(prj|app|env)_.*"));
    }
}
