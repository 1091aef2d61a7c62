package dev.vt.control.framework.http;

import dev.vt.kernel.DiskUsage;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.Optional;
import java.util.function.Supplier;

/** Refuses writes while this server's disk is full, and names the disk in the failures that it causes. Thread-safe. */
final class DiskGuard {
    private final Supplier<DiskUsage> disk;

    DiskGuard(Supplier<DiskUsage> disk) {
        this.disk = disk;
    }

    /** The remaining space is left to sign-ins, to deletions, which may free space, and to the reconcilers. */
    void requireSpace(Endpoint endpoint) {
        boolean exempt = endpoint.method() == HttpMethod.GET
                || endpoint.method() == HttpMethod.DELETE
                || endpoint.access() instanceof Access.Anonymous;
        if (!exempt) {
            Optional<DiskUsage> full = full();
            if (full.isPresent()) {
                throw refusal(ErrorCode.SERVER_DISK_FULL, "", full.get());
            }
        }
    }

    /**
     * Returns the failure unchanged unless a full disk explains it. Only {@code no_leader} gets another code, because
     * the other codes tell clients that the request may have taken effect or that another server can answer it.
     */
    ProblemException explain(ProblemException failure) {
        Optional<DiskUsage> full = full();
        if (full.isEmpty()) {
            return failure;
        }
        Problem problem = failure.problem();
        return switch (problem.code()) {
            case NO_LEADER -> refusal(ErrorCode.SERVER_DISK_FULL, "", full.get());
            case COMMIT_UNKNOWN, UNAVAILABLE, STALE_SERVER, APPLY_HALTED, READ_WAIT_TIMEOUT ->
                refusal(problem.code(), problem.detail() + "; ", full.get());
            default -> failure;
        };
    }

    private Optional<DiskUsage> full() {
        return Optional.of(disk.get()).filter(usage -> usage.level() == DiskUsage.Level.FULL);
    }

    private static ProblemException refusal(ErrorCode code, String prefix, DiskUsage disk) {
        return new ProblemException(
                Problem.of(code, prefix + "on the server, " + disk.problem()).withHint("on the server, " + disk.fix()));
    }
}
