package dev.vt.control.compute.exec;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a session ended, and how many bytes it carried.
 *
 * @param exitCode null if the command did not exit on its own
 * @param reason the {@code end_reason} of the API
 * @param bytesIn bytes from the client; null if unknown
 * @param bytesOut bytes to the client; null if unknown
 */
public record ExecEnd(
        @Nullable Integer exitCode,

        @JsonProperty("end_reason")
        @OneOf({
            "exited",
            "killed",
            "timeout",
            "idle",
            "connect_timeout",
            "client_disconnect",
            "operator_revoked",
            "instance_stopped",
            "node_lost"
        })
        String reason,

        @Range(min = 0) @Nullable Long bytesIn,
        @Range(min = 0) @Nullable Long bytesOut) {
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
