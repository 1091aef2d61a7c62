package dev.vt.agent.forward;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Renders a gap record as text, for collectors that accept only lines. */
final class Gaps {
    private Gaps() {}

    static String text(ObjectNode gap) {
        return gap.path("count").asLong() + " lines dropped ("
                + gap.path("reason").asText() + ")";
    }
}
