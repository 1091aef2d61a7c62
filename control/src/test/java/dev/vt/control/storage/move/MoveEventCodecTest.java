package dev.vt.control.storage.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;

class MoveEventCodecTest {
    private final GoldenEvents goldens = new GoldenEvents(VolumeMoveFeature.class, "volume_move");

    private void check(MoveEvent event, String variant) {
        String type = MoveEvent.CODEC.type(event);
        ObjectNode payload =
                (ObjectNode) Json.parse(MoveEvent.CODEC.payload(event).toString());
        goldens.check(type, variant, payload);
        assertThat(MoveEvent.CODEC.parse(type, payload)).isEqualTo(event);
    }

    @Test
    void everyFormMatchesItsGoldenAndRoundTrips() {
        check(new MoveEvent.Created("vol_1", "node_1", "node_2", "att_1", "bak_1"), "");
        check(new MoveEvent.Created("vol_1", "node_1", "node_2", null, "bak_1"), "detached");
        check(MoveEvent.Advanced.to(MoveStep.STOPPING), "");
        check(new MoveEvent.Advanced(MoveStep.RESTORING, null, "rst_1", "vol_2"), "restoring");
        check(new MoveEvent.Ended(MoveStatus.SUCCEEDED, null, null), "");
        check(new MoveEvent.Ended(MoveStatus.FAILED, "stop_timeout", "an instance may still use the volume"), "failed");
    }

    @Test
    void everyEventHasAGolden() {
        goldens.checkComplete();
    }
}
