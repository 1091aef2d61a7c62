package dev.vt.agent.diskjob;

import java.util.ArrayList;
import java.util.List;

/** Describes a failure for an operator. The text may name files of the node, so tenants must not see it. */
public final class Causes {
    private static final int MAX_DEPTH = 5;

    private Causes() {}

    /** Returns the messages of an exception and of its causes on one line, without repetitions. */
    public static String of(Throwable failure) {
        List<String> parts = new ArrayList<>();
        Throwable each = failure;
        for (int depth = 0; each != null && depth < MAX_DEPTH; depth++, each = each.getCause()) {
            String message = each.getMessage();
            if (message != null && parts.stream().noneMatch(part -> part.contains(message))) {
                parts.add(message);
            }
        }
        return parts.isEmpty()
                ? failure.getClass().getSimpleName()
                : String.join(": ", parts).replaceAll("\\s+", " ").strip();
    }
}
