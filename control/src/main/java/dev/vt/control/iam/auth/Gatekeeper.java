package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Authenticator;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Caller;
import dev.vt.control.framework.http.Gate;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.framework.http.Safeguards;
import dev.vt.control.iam.audit.DenyAudits;
import dev.vt.kernel.ErrorCategory;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates and authorizes every HTTP API request. It checks, in order: the credential, CSRF protection for
 * cookies, the rate limit, permissions, step-up authentication and {@code If-Match}. Denials of audited operations are
 * recorded. Thread-safe.
 */
public final class Gatekeeper implements Gate {
    /** Receives each use of a session, to extend its idle timeout. */
    @FunctionalInterface
    public interface SessionUse {
        void used(Caller caller, Caller.SignIn session);
    }

    public static final String COOKIE = "__Host-vt_session";

    /** Anonymous operations with a lower rate limit, because they accept a guessable secret or create a record. */
    private static final Set<String> GUESSABLE = Set.of(
            "bootstrap.run",
            "bootstrap.reset_password",
            "auth.login",
            "auth.device.start",
            "auth.invitations.accept",
            "auth.sso.start",
            "auth.sso.login",
            "auth.links.redeem");

    /** The operations that turn a bearer token into a new credential. */
    private static final Set<String> RENEWING = Set.of("tokens.create", "auth.links.create");

    /** How long after a sign-in or step-up a session may call endpoints that require step-up authentication. */
    public static final Duration PASSWORD_AGE = Duration.ofMinutes(10);

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final RateLimiter limiter;
    private final Supplier<RateLimiter.Limits> limits;
    private final DenyAudits denials;
    private final SessionUse sessions;
    private final Clock clock;
    private final boolean tls;

    /** @param tls whether clients use {@code https}, which is part of their origin */
    public Gatekeeper(
            Authenticator authenticator,
            Authorizer authorizer,
            RateLimiter limiter,
            Supplier<RateLimiter.Limits> limits,
            DenyAudits denials,
            SessionUse sessions,
            Clock clock,
            boolean tls) {
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.limiter = limiter;
        this.limits = limits;
        this.denials = denials;
        this.sessions = sessions;
        this.clock = clock;
        this.tls = tls;
    }

    @Override
    public @Nullable Caller admit(AccessRequest accessRequest, Map<String, String> answerHeaders) {
        if (accessRequest.endpoint().access() instanceof Access.Anonymous) {
            limitByAddress(accessRequest, answerHeaders);
            return null;
        }
        Caller caller = authenticate(accessRequest);
        count(accessRequest, caller, answerHeaders);
        Optional<Problem> refusal = authorizer
                .refusal(accessRequest, caller)
                .or(() -> tooOldToRenew(accessRequest, caller))
                .or(() -> stepUp(accessRequest, caller));
        if (refusal.isPresent()) {
            denied(accessRequest, caller, refusal.get());
            throw new ProblemException(refusal.get());
        }
        if (accessRequest.endpoint().safeguards().ifMatch()
                && accessRequest.header("if-match").isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.IF_MATCH_REQUIRED, "this request requires an If-Match header")
                            .withHint("send the resource_version that you last read, in double quotes"));
        }
        return caller;
    }

    @Override
    public void checkReferences(Call call) {
        authorizer.checkReferences(call);
    }

    @Override
    public void refused(AccessRequest accessRequest, @Nullable Caller caller, Problem problem) {
        if (caller != null && problem.code().category() == ErrorCategory.AUTH) {
            denied(accessRequest, caller, problem);
        }
    }

    private void denied(AccessRequest accessRequest, Caller caller, Problem problem) {
        Safeguards rule = accessRequest.endpoint().safeguards();
        if (rule.audited()) {
            denials.record(accessRequest, caller, rule.action(), problem.code());
        }
    }

    @Override
    public void recheck(AccessRequest accessRequest) {
        authorizer.refusal(accessRequest, credential(accessRequest)).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
    }

    private Caller authenticate(AccessRequest accessRequest) {
        Caller caller = credential(accessRequest);
        Caller.SignIn session = caller.session();
        if (session != null) {
            if (accessRequest.endpoint().method() != HttpMethod.GET) {
                checkSameSite(accessRequest, session);
            }
            sessions.used(caller, session);
        }
        return caller;
    }

    private Caller credential(AccessRequest accessRequest) {
        Optional<String> bearer = accessRequest.bearer();
        if (bearer.isPresent()) {
            return authenticator.authenticate(bearer.get());
        }
        return accessRequest
                .cookie(COOKIE)
                .map(authenticator::session)
                .orElseThrow(
                        () -> new ProblemException(Problem.of(ErrorCode.UNAUTHORIZED, "a bearer token is required")));
    }

    private void checkSameSite(AccessRequest accessRequest, Caller.SignIn session) {
        boolean origin = sameOrigin(
                accessRequest.header("origin").orElse(""),
                accessRequest.header("host").orElse(""),
                tls);
        String given = accessRequest.header("x-csrf-token").orElse("");
        boolean token = MessageDigest.isEqual(
                given.getBytes(StandardCharsets.UTF_8), session.csrfToken().getBytes(StandardCharsets.UTF_8));
        if (!origin || !token) {
            throw new ProblemException(Problem.of(
                    ErrorCode.CSRF_FAILED,
                    origin ? "X-CSRF-Token is missing or wrong" : "the request does not come from the console"));
        }
    }

    /**
     * Returns whether the origin has the same scheme, host and port as the URL at which the browser reached this
     * server.
     */
    public static boolean sameOrigin(String origin, String host, boolean tls) {
        return !host.isEmpty() && origin.equals((tls ? "https://" : "http://") + host);
    }

    private void count(AccessRequest accessRequest, Caller caller, Map<String, String> answerHeaders) {
        boolean read = accessRequest.endpoint().method() == HttpMethod.GET;
        String org = accessRequest.path().getOrDefault("org_id", "");
        String key = (read ? "r " : "w ") + org + " " + caller.actor().id();
        check(limiter.take(key, read ? limits.get().reads() : limits.get().writes()), answerHeaders);
    }

    private void limitByAddress(AccessRequest accessRequest, Map<String, String> answerHeaders) {
        if (accessRequest.endpoint().method() != HttpMethod.GET) {
            String operation = accessRequest.endpoint().operation();
            int limit = GUESSABLE.contains(operation)
                    ? limits.get().authPerAddress()
                    : limits.get().writes();
            check(limiter.take("a " + operation + " " + accessRequest.remoteAddress(), limit), answerHeaders);
        }
    }

    /** @throws ProblemException {@code rate_limited} */
    static void check(RateLimiter.Count count, Map<String, String> answerHeaders) {
        answerHeaders.put("RateLimit-Limit", Integer.toString(count.limit()));
        answerHeaders.put("RateLimit-Remaining", Integer.toString(count.remaining()));
        answerHeaders.put("RateLimit-Reset", Long.toString(count.resetSeconds()));
        if (!count.allowed()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.RATE_LIMITED,
                            "rate limit exceeded: more than " + count.limit() + " requests per minute")
                    .withDetails(Map.of("limit", count.limit(), "retry_after_seconds", count.resetSeconds())));
        }
    }

    /** A token that is too old for an org must not create a fresh one. */
    private static Optional<Problem> tooOldToRenew(AccessRequest accessRequest, Caller caller) {
        return RENEWING.contains(accessRequest.endpoint().operation())
                ? caller.barred().values().stream()
                        .filter(problem -> problem.details().containsKey(CredentialRules.MAX_AGE_DETAIL))
                        .findFirst()
                : Optional.empty();
    }

    private Optional<Problem> stepUp(AccessRequest accessRequest, Caller caller) {
        Caller.SignIn session = caller.session();
        return session == null || !accessRequest.endpoint().safeguards().stepUp()
                ? Optional.empty()
                : stepUp(session, clock.instant())
                        .map(problem -> problem.withHint("authenticate again: POST /v1/auth/step-up"));
    }

    /**
     * Returns a refusal if the session needs step-up authentication. For pages that do not go through an endpoint's
     * rules.
     */
    public static Optional<Problem> stepUp(Caller.SignIn session, Instant now) {
        return session.authenticatedAt().plus(PASSWORD_AGE).isAfter(now)
                ? Optional.empty()
                : Optional.of(
                        Problem.of(ErrorCode.STEP_UP_REQUIRED, "you have not authenticated in the last 10 minutes"));
    }
}
