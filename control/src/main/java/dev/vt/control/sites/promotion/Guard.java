package dev.vt.control.sites.promotion;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import org.jspecify.annotations.Nullable;

/** One line of a promotion's checklist. */
@Ref("SitePromotionGuard")
record Guard(
        Name name,
        Status status,
        String message,
        @Doc("What to do about a block.") @Nullable String fix) {
    enum Name {
        DRIFT_CHECK,
        BACKUP,
        FILES,
        OPTIONS,
        ORDERS,
        CONFIRMATION,
        PHP_VERSION
    }

    enum Status {
        PASSED,
        WARNING,
        BLOCKED
    }

    static Guard passed(Name name, String message) {
        return new Guard(name, Status.PASSED, message, null);
    }

    static Guard warning(Name name, String message) {
        return new Guard(name, Status.WARNING, message, null);
    }

    static Guard blocked(Name name, String message, String fix) {
        return new Guard(name, Status.BLOCKED, message, fix);
    }

    boolean blocks() {
        return status == Status.BLOCKED;
    }
}
