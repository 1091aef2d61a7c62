package dev.vt.control.fleet.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.Json;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EdgePresenceTest {
    @Test
    void anEdgeThatMovedToAnotherServerIsConnected() {
        Set<String> elsewhere = new HashSet<>();
        EdgePresence presence = new EdgePresence(Clock.systemUTC(), elsewhere::contains);
        presence.heard("edge_1", 1, Json.object());
        presence.gone("edge_1");
        assertThat(presence.isConnected("edge_1")).isFalse();

        elsewhere.add("edge_1");

        assertThat(presence.isConnected("edge_1")).isTrue();
    }
}
