package dev.vt.control.iam.quota;

import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.Optional;

/** Decides whether a new quota is valid and differs from the current one. Pure. */
final class QuotaDecider {
    private QuotaDecider() {}

    /** @param now the current quota; empty if none was ever set */
    static Decision<QuotaEvent> decide(Optional<QuotaEvent> now, QuotaEvent wanted) {
        if (wanted.limits().values().stream().anyMatch(limit -> limit < 0)) {
            return Decision.refuse(ErrorCode.INVALID_ARGUMENT, "a limit must not be negative");
        }
        return now.filter(wanted::equals).isPresent() ? Decision.unchanged() : Decision.accept(wanted);
    }
}
