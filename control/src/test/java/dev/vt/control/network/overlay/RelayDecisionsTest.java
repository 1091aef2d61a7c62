package dev.vt.control.network.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.OverlayRelays.Known;
import dev.vt.control.network.overlay.RelayDecisions.Step;
import dev.vt.control.testing.EventGoldens;
import dev.vt.eventlog.NewEvent;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests when relays start and stop. */
class RelayDecisionsTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Relay BY_C = new Relay("node_a", "node_b", "node_c");

    private final RelayDecisions decisions = new RelayDecisions();

    /**
     * @param cells each node's view of a peer, such as {@code a>b down 200} with the age of the last handshake in
     *     seconds
     */
    private static PeerLinks links(Instant now, String... cells) {
        Map<String, ObjectNode> reported = new TreeMap<>();
        for (String cell : cells) {
            String[] parts = cell.split("[> ]");
            ObjectNode observed = reported.computeIfAbsent("node_" + parts[0], node -> Json.object());
            ArrayNode peers = observed.withObject("/overlay").withArray("peers");
            peers.addObject()
                    .put("node_id", "node_" + parts[1])
                    .put("state", parts[2])
                    .put("handshake_age_s", parts.length > 3 ? Integer.parseInt(parts[3]) : 10);
        }
        Map<String, Heartbeats.Last> last = new TreeMap<>();
        reported.forEach((node, observed) -> last.put(node, new Heartbeats.Last(now, 9, Duration.ZERO, 1, observed)));
        return new PeerLinks(last, now);
    }

    private static PeerLinks cut(Instant now) {
        return links(now, "a>b down 200", "b>a down 200", "a>c up", "b>c up", "c>a up", "c>b up", "d>a up", "d>b up");
    }

    @Test
    void eventsAreGolden() {
        for (NewEvent event :
                List.of(OverlayRelays.created("relay_1", BY_C), OverlayRelays.deleted("relay_1", "healed"))) {
            String verb = event.type().substring(event.type().indexOf('.') + 1);
            EventGoldens.check(OverlayFeature.class, "overlay_relay", verb, event.type(), event.payload());
        }
    }

    @Test
    void theLowestNodeThatBothReachRelaysOnceTheyHaveBeenCutForAWhile() {
        assertThat(decisions.next(cut(START), List.of(), true, START)).isEmpty();
        Instant later = START.plus(RelayDecisions.CUT_FOR);
        assertThat(decisions.next(cut(later.minusSeconds(1)), List.of(), true, later.minusSeconds(1)))
                .isEmpty();
        assertThat(decisions.next(cut(later), List.of(), false, later))
                .as("switched off")
                .isEmpty();
        assertThat(decisions.next(cut(later), List.of(), true, later)).containsExactly(new Step.Begin(BY_C));
    }

    @Test
    void aOneSidedFailureOrAnIsolatedNodeGetsNoRelay() {
        String[] oneSided = {"a>b down", "b>a up", "a>c up", "b>c up", "c>a up", "c>b up"};
        String[] gone = {"a>b down", "b>a down", "a>c up", "c>a up", "c>b down", "b>c down"};
        for (String[] cells : List.of(oneSided, gone)) {
            decisions.next(links(START, cells), List.of(), true, START);
            Instant later = START.plusSeconds(100);
            assertThat(decisions.next(links(later, cells), List.of(), true, later))
                    .isEmpty();
        }
    }

    @Test
    void aPartitionWithoutARelayIsACondition() {
        String[] alone = {"a>b down", "b>a down", "a>c up", "c>a up", "c>b down", "b>c down"};
        assertThat(NetworkConditions.of(links(START, alone), List.of(), 3, 0.8))
                .extracting(NetworkConditions.Condition::code)
                .containsExactly("overlay_partition", "overlay_partition");
        assertThat(NetworkConditions.of(cut(START), List.of(), 50, 0)).isEmpty();
        assertThat(NetworkConditions.of(cut(START), List.of(BY_C), 51, 0.81))
                .extracting(NetworkConditions.Condition::code)
                .containsExactly("mesh_large", "ipam_low");
    }

    @Test
    void aRelayEndsWhenTheTwoAgreeOnKeysAgainForAWhileOrWhenItIsLost() {
        Known relay = new Known("relay_1", 1, START, BY_C);
        Instant healed = START.plusSeconds(100);
        String[] direct = {"a>b up 20", "b>a up 20", "c>a up", "c>b up"};

        assertThat(decisions.next(cut(healed), List.of(relay), true, healed))
                .as("the relay continues")
                .isEmpty();
        assertThat(decisions.next(links(healed, direct), List.of(relay), true, healed))
                .isEmpty();
        Instant later = healed.plus(RelayDecisions.HEALED_FOR);
        assertThat(decisions.next(links(later, direct), List.of(relay), true, later))
                .containsExactly(new Step.End(relay, "healed"));
        assertThat(decisions.next(
                        links(later, "a>b down 300", "b>a down 300", "c>a up", "c>b down"),
                        List.of(relay),
                        true,
                        later))
                .containsExactly(new Step.End(relay, "relay_lost"));
        assertThat(decisions.next(cut(later), List.of(relay), false, later))
                .containsExactly(new Step.End(relay, "switched_off"));
    }
}
