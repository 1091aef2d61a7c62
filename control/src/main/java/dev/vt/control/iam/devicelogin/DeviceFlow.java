package dev.vt.control.iam.devicelogin;

import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.audit.AuditEntry;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.iam.auth.TokenSecrets;
import dev.vt.control.iam.session.AuthWrites;
import dev.vt.control.iam.session.Client;
import dev.vt.control.iam.user.User;
import dev.vt.control.iam.user.Users;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** The steps of the device authorization flow: start, look up, approve or deny, and poll. Thread-safe. */
final class DeviceFlow {
    /** The codes of a new grant: the client keeps the device code secret and displays the user code. */
    record Started(String deviceCode, String userCode) {
        @Override
        public String toString() {
            return "Started[redacted]";
        }
    }

    private final DeviceGrants grants;
    private final TokenFamilies families;
    private final Users users;
    private final AuthWrites writes;
    private final PollThrottle throttle;
    private final Clock clock;
    private final SecureRandom random;

    DeviceFlow(
            DeviceGrants grants,
            TokenFamilies families,
            Users users,
            AuthWrites writes,
            Clock clock,
            SecureRandom random) {
        this.grants = grants;
        this.families = families;
        this.users = users;
        this.writes = writes;
        this.throttle = new PollThrottle(clock);
        this.clock = clock;
        this.random = random;
    }

    Started start(String clientName, Set<String> scopes, Client client) {
        AtomicReference<Started> started = new AtomicReference<>();
        writes.run(Actor.system("auth"), draft -> {
            Started codes = new Started(TokenSecrets.next(TokenSecrets.DEVICE, random), grants.newUserCode());
            grants.store(
                    draft,
                    codes.deviceCode(),
                    new DeviceGrant(
                            codes.userCode(),
                            clientName,
                            client.address(),
                            scopes.stream().sorted().toList(),
                            DeviceGrant.Status.PENDING,
                            null,
                            draft.now().plus(DeviceGrants.LIFE).toString()));
            started.set(codes);
        });
        return Objects.requireNonNull(started.get());
    }

    /** Returns the grant with this user code, if it is pending and has not expired. */
    Optional<DeviceGrant> pending(String userCode) {
        return findPending(userCode).map(DeviceGrants.Stored::grant);
    }

    private Optional<DeviceGrants.Stored> findPending(String userCode) {
        return grants.byUserCode(userCode)
                .filter(stored -> stored.grant().status() == DeviceGrant.Status.PENDING)
                .filter(stored -> !stored.grant().expired(clock.instant()));
    }

    /**
     * Approves or denies a grant.
     *
     * @throws ProblemException {@code not_found} if no pending grant has this code
     */
    void decide(String userCode, boolean approve, String userId, Client client) {
        writes.run(new Actor("user", userId), draft -> {
            DeviceGrants.Stored stored = findPending(userCode)
                    .orElseThrow(() ->
                            new ProblemException(Problem.of(ErrorCode.NOT_FOUND, "no pending request has this code")));
            DeviceGrant.Status decision = approve ? DeviceGrant.Status.APPROVED : DeviceGrant.Status.DENIED;
            DeviceGrants.replace(draft, stored, stored.grant().decided(decision, userId));
            Set<String> scopes = Set.copyOf(stored.grant().scopes());
            String agent = client.userAgent();
            AuditEntry entry = approve
                    ? AuditEntry.allowed("device.decide", userId, scopes, client.address(), agent)
                    : AuditEntry.denied(
                            "device.decide", userId, ErrorCode.ACCESS_DENIED, scopes, client.address(), agent);
            Audit.allowed(draft, Owner.NONE, entry);
        });
    }

    /**
     * Handles one poll, and issues tokens if the grant is approved.
     *
     * @throws ProblemException {@code authorization_pending}, {@code slow_down}, {@code access_denied},
     *     {@code expired_token} or {@code user_disabled}
     */
    TokenFamilies.Issued poll(String deviceCode, Client client) {
        DeviceGrants.Stored stored = grants.byDeviceCode(deviceCode)
                .filter(found -> !found.grant().expired(clock.instant()))
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.EXPIRED_TOKEN, "the device code is unknown, already used or expired")
                                .withHint("start the sign-in again")));
        long wait = throttle.poll(stored.key());
        if (wait > 0) {
            throw new ProblemException(Problem.of(ErrorCode.SLOW_DOWN, "poll every " + wait + " seconds")
                    .withDetails(Map.of("interval", wait, "retry_after_seconds", wait)));
        }
        return switch (stored.grant().status()) {
            case PENDING ->
                throw new ProblemException(
                        Problem.of(ErrorCode.AUTHORIZATION_PENDING, "the request has not been approved or denied yet")
                                .withDetails(Map.of("retry_after_seconds", throttle.interval(stored.key()))));
            case DENIED -> {
                writes.run(
                        Actor.system("auth"),
                        draft -> grants.byDeviceCode(deviceCode).ifPresent(found -> DeviceGrants.remove(draft, found)));
                throw new ProblemException(Problem.of(ErrorCode.ACCESS_DENIED, "the user denied the request"));
            }
            case APPROVED -> issue(deviceCode, stored.grant(), client);
        };
    }

    private TokenFamilies.Issued issue(String deviceCode, DeviceGrant grant, Client client) {
        String userId = Objects.requireNonNull(grant.userId());
        if (users.find(userId).map(User::disabled).orElse(true)) {
            throw new ProblemException(Problem.of(ErrorCode.USER_DISABLED, "the user is disabled"));
        }
        AtomicReference<TokenFamilies.Issued> issued = new AtomicReference<>();
        writes.run(new Actor("user", userId), draft -> {
            DeviceGrants.Stored stored = grants.byDeviceCode(deviceCode)
                    .orElseThrow(() -> new ProblemException(
                            Problem.of(ErrorCode.EXPIRED_TOKEN, "the device code was already used")));
            DeviceGrants.remove(draft, stored);
            Set<String> scopes = Set.copyOf(grant.scopes());
            String nonce = draft.newId("non");
            issued.set(families.create(draft, grant.clientName(), scopes, nonce));
            Audit.allowed(
                    draft,
                    Owner.NONE,
                    AuditEntry.allowed("token.create", userId, scopes, client.address(), client.userAgent()));
        });
        return Objects.requireNonNull(issued.get());
    }

    /** Returns the scopes of a client that requests no specific ones. */
    static List<String> allScopes() {
        return Scopes.all().stream().sorted().toList();
    }
}
