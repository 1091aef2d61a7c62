package dev.vt.control.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.eventlog.EventSchemas;
import dev.vt.kernel.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigEventCodecTest {
    private final GoldenEvents golden = new GoldenEvents("config", ConfigEvent.registered(EventSchemas.builder()));

    /** A fixed document, so that adding a key does not change the golden files. */
    private static ObjectNode document() {
        return ConfigDocuments.parse("""
                {"raft": {"desired_voters": 5}, "scheduler": {"strategy": "spread", "rebalance": false,
                 "driver_order": ["firecracker", "qemu"]}}""");
    }

    @Test
    void everyEventReadsAsItWasWritten() {
        ConfigEvent set = new ConfigEvent.Set(7, document(), List.of("raft.desired_voters"), null, "more voters");
        ConfigEvent bare = new ConfigEvent.Set(1, document(), List.of(), null, null);
        ConfigEvent back = new ConfigEvent.RolledBack(8, document(), List.of("raft.desired_voters"), null, null, 6L);
        check(set, "");
        check(bare, "bare");
        check(back, "");
        check(new ConfigEvent.Reset(2, document(), List.of("raft.desired_voters"), null), "");
        golden.checkComplete();

        assertThat(ConfigEvent.CODEC.parse("config.set", golden.read("config.set@1")))
                .isEqualTo(set);
        assertThat(ConfigEvent.CODEC.parse("config.set", golden.read("config.set@1-bare")))
                .isEqualTo(bare);
        assertThat(ConfigEvent.CODEC.parse("config.rolled_back", golden.read("config.rolled_back@1")))
                .isEqualTo(back);
    }

    /** Compares the parsed form, in which a small long becomes an int. */
    private void check(ConfigEvent event, String variant) {
        byte[] written = Json.bytes(ConfigEvent.CODEC.payload(event));
        golden.check(ConfigEvent.CODEC.type(event), variant, (ObjectNode) Json.parse(written));
    }
}
