package dev.vt.agent.backup;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A backup was not made, or not read back. */
public final class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why; its name in lower case is the reason code of storage.md §5 or §6. */
    public enum Problem {
        STORE_UNREACHABLE,
        STORE_CREDENTIALS,
        STORE_FULL,
        /** Somebody else has locked the repository. */
        STORE_BUSY,
        /** What was to be stored could not be read. */
        READ_FAILED,
        ENGINE_FAILED,
        /** Not as many bytes as there should be. */
        TRUNCATED,
        /** The repository does not open with this key. */
        KEY_UNAVAILABLE,
        /** There is no such backup in the repository. */
        BACKUP_NOT_USABLE,
        /** What was read back could not be written. */
        WRITE_FAILED;

        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Problem problem;

    public BackupException(Problem problem, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.problem = problem;
    }

    public BackupException(Problem problem, String message) {
        this(problem, message, null);
    }

    public Problem problem() {
        return problem;
    }
}
