package dev.vt.agent.volume;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootOutcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Thrown when a volume cannot be attached, or not yet. */
final class AttachRefused extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String ATTACH_FAILED = "volume_attach_failed";

    private final String reason;
    private final transient @Nullable CompletableFuture<Void> conversion;

    /** @param detail the detail code of {@code volume_attach_failed} */
    AttachRefused(String detail) {
        this(ATTACH_FAILED, detail, null);
    }

    private AttachRefused(String reason, String detail, @Nullable CompletableFuture<Void> conversion) {
        super(detail);
        this.reason = reason;
        this.conversion = conversion;
    }

    /** @param conversion completes when the attachment is worth another attempt */
    static AttachRefused until(CompletableFuture<Void> conversion) {
        return new AttachRefused(ATTACH_FAILED, "busy", conversion);
    }

    static AttachRefused notConverted(String message) {
        return new AttachRefused(BootOutcome.CONVERSION_FAILED, message, null);
    }

    Optional<CompletableFuture<Void>> conversion() {
        return Optional.ofNullable(conversion);
    }

    BootException toBootException() {
        return new BootException(reason, String.valueOf(getMessage()), this);
    }
}
