package dev.vt.control.compute.disktransfer;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The running and the most recent transfers of one kind. Thread-safe. */
final class Transfers<T extends Transfer> {
    private static final int MAX_RUNNING = 4;
    private static final int MAX_RETAINED = 100;

    private final String kind;
    /** By the request that started them, oldest first. */
    private final Map<String, T> byRequest = new LinkedHashMap<>();

    /** @param kind {@code import} or {@code export} */
    Transfers(String kind) {
        this.kind = kind;
    }

    /**
     * Starts a transfer, or returns the one that the same request has started.
     *
     * @throws ProblemException {@code too_many_streams}
     */
    synchronized T start(String request, Supplier<T> create) {
        T known = byRequest.get(request);
        if (known != null) {
            return known;
        }
        if (all().stream().filter(transfer -> !transfer.hasEnded()).count() >= MAX_RUNNING) {
            throw new ProblemException(
                    Problem.of(ErrorCode.TOO_MANY_STREAMS, MAX_RUNNING + " disk " + kind + "s are already running")
                            .withHint("wait for one to end; see vt api GET /v1/disk-" + kind + "s"));
        }
        if (byRequest.size() >= MAX_RETAINED) {
            all().stream().filter(Transfer::hasEnded).findFirst().ifPresent(byRequest.values()::remove);
        }
        T transfer = create.get();
        byRequest.put(request, transfer);
        transfer.start();
        return transfer;
    }

    synchronized List<T> all() {
        return List.copyOf(byRequest.values());
    }

    /** @throws ProblemException {@code not_found} */
    T require(String id) {
        return all().stream()
                .filter(transfer -> transfer.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.NOT_FOUND,
                                "the " + kind + " does not exist, or ended with a restart or change of the leader")
                        .withHint("start the " + kind + " again")));
    }
}
