package dev.vt.control.postgres.archive;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An object that a restore needs is missing or corrupt, so a retry cannot succeed. */
public final class DamagedArchiveException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedArchiveException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
