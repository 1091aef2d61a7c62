package dev.vt.control.iam.token;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.function.Predicate;

/** Registers the endpoints, events and view of tokens. */
public final class TokenFeature implements Feature {
    private final TokenHandlers handlers;

    /** @param hasAuthenticator whether the user with this id needs an authenticator code to sign in */
    public TokenFeature(
            Mutations mutations,
            StateReader state,
            Tokens tokens,
            Users users,
            Orgs orgs,
            ResourceDirectory directory,
            Predicate<String> hasAuthenticator) {
        this.handlers = new TokenHandlers(mutations, state, tokens, users, orgs, directory, hasAuthenticator);
    }

    @Override
    public String name() {
        return "token";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        TokenEvent.CODEC.register(schemas);
    }

    @Override
    public List<History> histories() {
        return TokenProjection.HISTORIES;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new TokenProjection());
    }
}
