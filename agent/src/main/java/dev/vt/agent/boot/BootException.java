package dev.vt.agent.boot;

import org.jspecify.annotations.Nullable;

/** Thrown when a step of a boot fails. Carries the reason code and detail to report. */
public final class BootException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String detail;

    public BootException(String reason, String detail, @Nullable Throwable cause) {
        super(reason + "/" + detail, cause);
        this.reason = reason;
        this.detail = detail;
    }

    BootOutcome outcome() {
        return new BootOutcome.PlatformFailure(reason, detail);
    }
}
