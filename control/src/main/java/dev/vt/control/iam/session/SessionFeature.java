package dev.vt.control.iam.session;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Invitations;
import dev.vt.control.iam.user.Users;
import java.util.List;
import java.util.stream.Stream;

/** Registers the sign-in and authenticator endpoints. Sessions have no events of their own. */
public final class SessionFeature implements Feature {
    private final SessionHandlers handlers;
    private final AuthenticatorHandlers authenticators;

    public SessionFeature(
            SignIns signIns,
            Sessions sessions,
            Passwords passwords,
            Authenticators authenticators,
            Invitations invitations,
            Users users,
            Tokens tokens,
            AuthWrites writes,
            DenyAudits denials) {
        this.handlers = new SessionHandlers(
                signIns, sessions, passwords, authenticators, invitations, users, tokens, writes, denials);
        this.authenticators = new AuthenticatorHandlers(authenticators, signIns, sessions, tokens, users, writes);
    }

    @Override
    public String name() {
        return "session";
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(Authenticators.RECORDS);
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.concat(handlers.endpoints().stream(), authenticators.endpoints().stream())
                .toList();
    }
}
