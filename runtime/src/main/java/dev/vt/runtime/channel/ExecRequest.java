package dev.vt.runtime.channel;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import java.util.Map;

/**
 * A command to run in the guest with the workload's user, working directory and environment variables.
 *
 * @param argv 1 to 64 elements
 * @param tty whether to allocate a terminal of {@code cols} × {@code rows} instead of three pipes
 * @param env added to the workload's variables
 * @param stdin if false, standard input is empty
 * @param substituteSecrets whether {@link GuestConfig#substituteSecrets} applies to {@code argv}
 */
@JsonNaming(SnakeCaseStrategy.class)
public record ExecRequest(
        List<String> argv,
        boolean tty,
        int cols,
        int rows,
        Map<String, String> env,
        boolean stdin,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean substituteSecrets) {
    public ExecRequest {
        argv = List.copyOf(argv);
        env = Map.copyOf(env);
    }

    /** Runs {@code argv} as written. */
    public ExecRequest(List<String> argv, boolean tty, int cols, int rows, Map<String, String> env, boolean stdin) {
        this(argv, tty, cols, rows, env, stdin, false);
    }
}
