package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Renders a gap record as text, for collectors that accept only lines. */
final class GapMessage {
    private GapMessage() {}

    static String text(ObjectNode gap) {
        return gap.path("count").asLong() + " lines dropped ("
                + gap.path("reason").asText() + ")";
    }
}
