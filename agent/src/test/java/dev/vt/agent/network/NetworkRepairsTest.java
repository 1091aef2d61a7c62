package dev.vt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.network.NetworkRepairs.Part;
import dev.vt.agent.plan.NodeConditions;
import dev.vt.runtime.host.HostCommand.CommandException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkRepairsTest {
    private final NodeConditions conditions = new NodeConditions();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final NetworkRepairs repairs = new NetworkRepairs(conditions, () -> now);

    @Test
    void aRepairIsShownForAWhileAndStaysCounted() {
        repairs.attempt(Part.ANTI_SPOOFING, () -> List.of("vta", "vtb", "vtc"));
        now = now.plus(NetworkRepairs.SHOWN_FOR).minusSeconds(1);
        repairs.attempt(Part.ANTI_SPOOFING, List::of);
        assertThat(conditions.active().get("network_repaired"))
                .contains("2026-01-01T00:00:00Z: anti_spoofing (vta, vtb and 1 more)");

        now = now.plusSeconds(1);
        repairs.attempt(Part.ANTI_SPOOFING, List::of);
        assertThat(conditions.active()).isEmpty();
        assertThat(repairs.counts()).containsEntry("anti_spoofing", 1L).containsEntry("routing", 0L);
    }

    @Test
    void aFailureIsShownUntilItsOwnPartIsIntact() {
        assertThat(repairs.attempt(Part.PACKET_FILTER, () -> {
                    throw new CommandException("could not run nft");
                }))
                .isFalse();
        repairs.attempt(Part.ROUTING, List::of);
        assertThat(conditions.active().get("network_repair_failed")).contains("packet_filter: could not run nft");

        repairs.attempt(Part.PACKET_FILTER, List::of);
        assertThat(conditions.active()).isEmpty();
    }
}
