package dev.vt.control.iam.principal;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.text.ParseException;
import java.time.Clock;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks the ID tokens of CI jobs against the trust rules of a service principal. Thread-safe. */
final class IdTokens {
    private final TrustRules rules;
    private final Supplier<CiIssuers> issuers;
    private final Clock clock;

    /** Has only issuers that an operator has allowed. */
    private final Map<String, IssuerKeys> keys = new ConcurrentHashMap<>();

    IdTokens(TrustRules rules, Supplier<CiIssuers> issuers, Clock clock) {
        this.rules = rules;
        this.issuers = issuers;
        this.clock = clock;
    }

    /**
     * Returns the repository, run and commit of the job.
     *
     * @throws ProblemException {@code invalid_credentials} unless a rule admits the token
     */
    String admit(Principal principal, String token) {
        try {
            SignedJWT jwt = parse(token);
            String issuer = jwt.getJWTClaimsSet().getIssuer();
            List<TrustRule.Match> candidates = rules.of(principal).stream()
                    .map(TrustRule::match)
                    .filter(match -> match.issuer().equals(issuer))
                    .toList();
            if (candidates.isEmpty()) {
                throw unknownClient();
            }
            return match(principal, candidates, verify(jwt, issuer, principal.clientId()));
        } catch (ParseException quotesTheToken) {
            throw refusal("the ID token is not a signed JWT");
        } catch (BadJOSEException | JOSEException e) {
            throw refusal("the ID token is not valid: " + e.getMessage());
        }
    }

    /** Nimbus throws unchecked exceptions for some input, such as a header that is JSON's null. */
    private static SignedJWT parse(String token) throws ParseException {
        try {
            return SignedJWT.parse(token);
        } catch (RuntimeException malformed) {
            throw new ParseException("malformed JWT", 0);
        }
    }

    private Map<String, String> verify(SignedJWT jwt, String issuer, String audience)
            throws BadJOSEException, JOSEException, ParseException {
        CiIssuers allowed = issuers.get();
        allowed.require(issuer);
        if (!jwt.getJWTClaimsSet().getAudience().equals(List.of(audience))) {
            throw refusal("the only audience of the ID token must be the client id " + audience);
        }
        JWKSet signers = keys.computeIfAbsent(issuer, IssuerKeys::new)
                .get(jwt.getHeader().getKeyID(), allowed.trustedCa(), clock.instant());
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, new ImmutableJWKSet<>(signers)));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(null, Set.of("exp")) {
            @Override
            protected Date currentTime() {
                return Date.from(clock.instant());
            }
        });
        Map<String, String> claims = new HashMap<>();
        processor.process(jwt, null).getClaims().forEach((name, value) -> {
            if (value instanceof String || value instanceof Long || value instanceof Boolean) {
                claims.put(name, value.toString());
            }
        });
        return claims;
    }

    /** A refusal quotes only the job's own claims, because any user of the issuer can obtain a valid token. */
    private static String match(Principal principal, List<TrustRule.Match> candidates, Map<String, String> claims) {
        // The principal may have gained scopes since a rule was created.
        Function<TrustRule.Match, Optional<String>> weakness =
                match -> match.provider().weakness(match.claims(), principal.scopes());
        TrustRule.Match nearest = Collections.min(
                candidates,
                Comparator.comparingInt((TrustRule.Match match) ->
                                match.differences(claims).size())
                        .thenComparing(match -> weakness.apply(match).isPresent()));
        List<String> differences = nearest.differences(claims);
        if (!differences.isEmpty()) {
            throw refusal("no trust rule admits a job with "
                    + differences.stream()
                            .map(name -> claims.containsKey(name) ? name + "=" + claims.get(name) : "no " + name)
                            .collect(Collectors.joining(" and ")));
        }
        weakness.apply(nearest).ifPresent(reason -> {
            throw refusal(reason);
        });
        return nearest.provider().describe(claims);
    }

    static ProblemException unknownClient() {
        return refusal("the client id is unknown, or has no trust rule for the issuer of the ID token");
    }

    private static ProblemException refusal(String detail) {
        return new ProblemException(
                Problem.of(ErrorCode.INVALID_CREDENTIALS, detail).withHint("vt orgs trust-rules list"));
    }
}
