package dev.vt.control.iam.devicelogin;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.CredentialRetention;
import dev.vt.control.iam.auth.RateLimiter;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.SignIns;
import dev.vt.control.iam.token.Tokens;
import dev.vt.control.iam.user.Users;
import io.helidon.webserver.http.HttpService;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Registers the endpoints and pages of device login. It has no events of its own. */
public final class DeviceFeature implements Feature {
    private final DeviceHandlers handlers;
    private final ApprovalPage page;

    /** The dependencies of the feature. */
    public record Wiring(
            StateReader state,
            KeyWrapper keys,
            Tokens tokens,
            Users users,
            SignIns signIns,
            Supplier<List<String>> ssoProviders,
            AuthWrites writes,
            Authenticator authenticator,
            RateLimiter limiter,
            Supplier<RateLimiter.Limits> limits,
            boolean tls,
            Clock clock,
            SecureRandom random,
            CredentialRetention retention) {}

    public DeviceFeature(Wiring w) {
        TokenFamilies families = new TokenFamilies(
                w.state(),
                new FamilyKey(w.state(), w.keys(), w.random()),
                w.tokens(),
                w.users(),
                w.writes(),
                w.clock(),
                w.retention());
        DeviceFlow flow = new DeviceFlow(
                new DeviceGrants(w.state(), w.random()), families, w.users(), w.writes(), w.clock(), w.random());
        this.handlers = new DeviceHandlers(flow, families, w.clock(), w.tls());
        this.page = new ApprovalPage(
                flow,
                w.signIns(),
                w.ssoProviders(),
                w.authenticator(),
                w.users(),
                w.limiter(),
                w.limits(),
                w.clock(),
                w.tls());
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(FamilyKey.RECORDS);
    }

    @Override
    public String name() {
        return "device";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public Map<String, HttpService> httpServices() {
        return Map.of(ApprovalPage.PATH, page);
    }
}
