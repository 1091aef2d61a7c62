package dev.vt.control.iam.ssoprovider;

import dev.vt.control.iam.user.Emails;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a provider has confirmed about a user.
 *
 * @param email null unless it is valid, and verified or trusted
 * @param authenticatedAt when the user last entered credentials at the provider; the epoch if that is unknown
 */
public record Assertion(
        String subject,
        @Nullable String email,
        @Nullable String displayName,
        List<String> groups,
        boolean secondFactor,
        Instant authenticatedAt,
        OidcSecret refreshToken) {
    private static final int MAX_NAME_LENGTH = 200;

    /** The methods of RFC 8176 that prove possession. One alone, such as a code by SMS, is a single factor. */
    private static final Set<String> POSSESSION = Set.of("otp", "hwk", "swk", "sms", "sc");

    /** @throws ProblemException {@code sso_failed} if the groups claim is missing */
    static Assertion of(Map<String, Object> claims, ProviderSettings settings, OidcSecret refreshToken) {
        Object groups = claims.get(settings.groupsClaim());
        if (!(groups instanceof List<?> || groups instanceof String)) {
            throw OidcClient.failed(
                    "the provider sent no claim named " + settings.groupsClaim(),
                    "add the user to a group at the provider, and include the groups in the ID token");
        }
        String email = claims.get("email") instanceof String text ? Emails.normal(text) : "";
        Object verified = claims.get("email_verified");
        boolean trusted =
                verified == null ? settings.trustEmail() : verified.toString().equals("true");
        List<String> methods = strings(claims.get("amr"));
        return new Assertion(
                String.valueOf(claims.get("sub")),
                trusted && Emails.valid(email) ? email : null,
                claims.get("name") instanceof String name && name.length() <= MAX_NAME_LENGTH
                        ? name.replaceAll("\\p{Cc}", "")
                        : null,
                strings(groups),
                settings.trustSecondFactor()
                        || methods.contains("mfa")
                        || (methods.size() > 1 && methods.stream().anyMatch(POSSESSION::contains)),
                claims.get("auth_time") instanceof Number time
                        ? Instant.ofEpochSecond(time.longValue())
                        : Instant.EPOCH,
                refreshToken);
    }

    private static List<String> strings(@Nullable Object claim) {
        Stream<?> values = claim instanceof List<?> list ? list.stream() : Stream.ofNullable(claim);
        return values.filter(String.class::isInstance)
                .map(String.class::cast)
                .distinct()
                .sorted()
                .toList();
    }
}
