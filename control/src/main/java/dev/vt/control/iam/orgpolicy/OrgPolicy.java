package dev.vt.control.iam.orgpolicy;

import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.iam.auth.CredentialRules;
import dev.vt.control.iam.sso.UserMethods;
import dev.vt.images.ImageReference;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules of an org. Pure. */
@Ref("OrgPolicy")
public record OrgPolicy(
        @Doc("Users other than operators must be linked to an identity provider.")
        boolean requireSso,

        @Doc("Users must sign in with a second factor.") boolean requireSecondFactor,

        @Doc("Older tokens and sign-ins of users are refused. 0 means no limit.") @Range(min = 0, max = 365)
        int maxTokenDays,

        @Doc("Each is HOST[:PORT][/PATH] or built-in. An empty list allows all.") @Size(max = 50)
        List<@Text(min = 1, max = 255) String> allowedRegistries,

        @Doc("A deploy to a protected environment needs the approval of a second person.")
        boolean requireDeployApproval) {
    static final OrgPolicy NONE = new OrgPolicy(false, false, 0, List.of(), false);
    private static final String BUILT_IN = "built-in";

    /** Returns why a user with these ways to sign in may not use the org. */
    Optional<Problem> signInRefusal(UserMethods user, boolean operator) {
        if (requireSso && !operator && user.provider() == null) {
            return violation("the org requires single sign-on", "link your account on the console's Profile page");
        }
        if (requireSecondFactor && !user.secondFactor()) {
            return violation(
                    "the org requires a second factor",
                    user.provider() == null
                            ? "set up an authenticator on the console's Profile page"
                            : "sign in at " + user.provider() + " with a second factor"
                                    + (user.password() ? ", and set up an authenticator for your password" : ""));
        }
        return Optional.empty();
    }

    Optional<Problem> ageRefusal(Instant tokenCreatedAt, Instant now) {
        return maxTokenDays == 0 || now.isBefore(tokenCreatedAt.plus(Duration.ofDays(maxTokenDays)))
                ? Optional.empty()
                : violation(
                                "the org refuses tokens and sign-ins older than " + maxTokenDays
                                        + (maxTokenDays == 1 ? " day" : " days"),
                                "sign in again: vt auth login")
                        .map(problem -> problem.withDetails(Map.of(CredentialRules.MAX_AGE_DETAIL, maxTokenDays)));
    }

    /** @param builtIn whether the image is in the built-in registry */
    public boolean allows(ImageReference image, boolean builtIn) {
        return allowedRegistries.isEmpty()
                || allowedRegistries.stream()
                        .anyMatch(entry -> entry.equals(BUILT_IN) ? builtIn : covers(entry, image));
    }

    private static boolean covers(String entry, ImageReference image) {
        String[] parts = entry.split("/", 2);
        return RegistryHost.parse(parts[0]).equals(image.registry())
                && (parts.length == 1 || (image.path() + "/").startsWith(parts[1] + "/"));
    }

    void check() {
        Checks checks = new Checks();
        for (String entry : allowedRegistries) {
            String[] parts = entry.split("/", 2);
            // As in an image reference, a single word other than localhost is no host.
            boolean host = RegistryHost.isValid(parts[0]) && parts[0].matches("localhost|.*[.:].*");
            checks.that(
                    entry.equals(BUILT_IN) || (host && (parts.length == 1 || ImageReference.isPath(parts[1]))),
                    "/allowed_registries",
                    "must have entries of the form HOST[:PORT][/PATH] or built-in, not " + entry);
        }
        checks.done();
    }

    private static Optional<Problem> violation(String rule, String fix) {
        return Optional.of(Problem.of(ErrorCode.POLICY_VIOLATION, rule).withHint(fix));
    }
}
