package dev.vt.control.iam.principal;

import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Passwords;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Registers the endpoints, events and view of service principals, and the endpoint that issues their tokens. */
public final class PrincipalFeature implements Feature {
    private final PrincipalHandlers handlers;
    private final TokenMint mint;

    public PrincipalFeature(
            Mutations mutations,
            StateReader state,
            Supplier<CiIssuers> issuers,
            Passwords passwords,
            AuthWrites writes,
            DenyAudits denials,
            RateLimiter limiter,
            Supplier<RateLimiter.Limits> limits,
            Clock clock,
            SecureRandom random,
            CredentialRetention retention) {
        Principals principals = new Principals(state);
        this.handlers = new PrincipalHandlers(mutations, state, principals, passwords, random);
        this.mint = new TokenMint(
                principals,
                new IdTokens(new TrustRules(state), issuers, clock),
                passwords,
                writes,
                denials,
                limiter,
                limits,
                clock,
                random,
                retention);
    }

    @Override
    public String name() {
        return "service_principal";
    }

    @Override
    public List<Endpoint> endpoints() {
        List<Endpoint> all = new ArrayList<>(handlers.endpoints());
        all.add(mint.endpoint());
        return all;
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        PrincipalEvent.CODEC.register(schemas);
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new PrincipalProjection());
    }
}
