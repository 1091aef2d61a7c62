package dev.vt.control.compute.exec;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a session ended, and how much went through it (§5).
 *
 * @param exitCode null if the command did not end by itself
 * @param reason of api.md A16
 * @param bytesIn that the client sent; null if nobody knows any more
 * @param bytesOut that it was sent
 */
public record ExecEnd(
        @Nullable Integer exitCode,
        String reason,
        @Nullable Long bytesIn,
        @Nullable Long bytesOut) {
    private static final Set<String> RECORDED = Set.of(
            "exited",
            "killed",
            "timeout",
            "idle",
            "connect_timeout",
            "client_disconnect",
            "operator_revoked",
            "instance_stopped",
            "node_lost");

    /** Maps a node's reason to one that the event allows. A guest that refuses a command gives its own, such as {@code busy}. */
    static String recordedReason(String reported) {
        if (RECORDED.contains(reported)) {
            return reported;
        }
        return reported.equals("not_running") ? "instance_stopped" : "killed";
    }

    static ExecEnd uncounted(String reason) {
        return new ExecEnd(null, reason, null, null);
    }
}
