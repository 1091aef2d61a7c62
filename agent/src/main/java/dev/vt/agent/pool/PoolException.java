package dev.vt.agent.pool;

import dev.vt.api.node.VmBackupJob;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when a pool operation fails. The operation leaves nothing behind. */
public final class PoolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The cause of the failure, with the reason code reported to servers. */
    public enum Problem {
        /** Less than a tenth of the pool is free, or the disk is full. */
        POOL_LOW_SPACE("pool_low_space"),
        /** The device or snapshot does not exist. */
        NOT_ON_NODE("not_on_node"),
        /** A VM is using the device. */
        BUSY("busy"),
        /** The operation was cancelled. */
        CANCELLED("cancelled"),
        /** The copy would pause its VM for longer than allowed. */
        PAUSE_LIMIT(VmBackupJob.PAUSE_LIMIT),
        DRIVER_ERROR("driver_error");

        private final String code;

        Problem(String code) {
            this.code = code;
        }

        public String code() {
            return code;
        }
    }

    private final Problem problem;

    public PoolException(Problem problem, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.problem = problem;
    }

    public PoolException(Problem problem, String message) {
        this(problem, message, null);
    }

    /** Wraps an I/O error, classifying a full disk as {@code POOL_LOW_SPACE}. */
    static PoolException failed(String what, IOException cause) {
        String text = String.valueOf(cause.getMessage());
        boolean full = text.contains("No space left") || text.contains("Disk quota exceeded");
        return new PoolException(full ? Problem.POOL_LOW_SPACE : Problem.DRIVER_ERROR, "could not " + what, cause);
    }

    public Problem problem() {
        return problem;
    }
}
