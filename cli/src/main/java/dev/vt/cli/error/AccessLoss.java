package dev.vt.cli.error;

import dev.vt.kernel.ErrorCategory;
import dev.vt.kernel.ErrorCode;
import java.util.Optional;

/**
 * The reason the server closed a stream or session after its caller lost access.
 *
 * @param code the error code with which the server would now reject the same request
 */
public record AccessLoss(ErrorCode code) {
    /** Returns empty if the reason is not a loss of access and reconnecting may work, as after a server restart. */
    public static Optional<AccessLoss> of(String reason) {
        return ErrorCode.of(reason)
                .filter(code -> code.category() == ErrorCategory.AUTH || code.category() == ErrorCategory.NOT_FOUND)
                .map(AccessLoss::new);
    }

    /** @param what the subject of the message, for example {@code the stream} */
    public CliError error(String what) {
        return CliError.of(
                code.category() == ErrorCategory.AUTH ? "auth" : "not_found",
                code.category().exitCode(),
                code.code(),
                what + " ended because " + cause(),
                fix());
    }

    public String cause() {
        return switch (code) {
            case TOKEN_REVOKED -> "your token or session was revoked";
            case TOKEN_EXPIRED -> "your token or session expired";
            case UNAUTHORIZED -> "your token or session is no longer valid";
            case USER_DISABLED -> "your user was disabled";
            case POLICY_VIOLATION -> "the org's policy no longer admits your sign-in";
            case NOT_FOUND -> "you no longer have access to the org or environment";
            case PROTECTED_ENV -> "the environment is protected and you are not an admin";
            default -> "your role or token no longer permits it";
        };
    }

    public String fix() {
        return switch (code) {
            case TOKEN_REVOKED, TOKEN_EXPIRED, UNAUTHORIZED -> "vt auth login";
            case USER_DISABLED, FORBIDDEN -> "ask an operator for access";
            default -> "ask an admin of the org for access";
        };
    }
}
