package dev.vt.control.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;

class VolumeEventCodecTest {
    private final GoldenEvents volumes = new GoldenEvents(VolumeFeature.class, "volume");
    private final GoldenEvents attachments = new GoldenEvents(VolumeFeature.class, "attachment");

    private void check(VolumeEvent event, String variant) {
        String type = VolumeEvent.CODEC.type(event);
        ObjectNode payload =
                (ObjectNode) Json.parse(VolumeEvent.CODEC.payload(event).toString());
        volumes.check(type, variant, payload);
        assertThat(VolumeEvent.CODEC.parse(type, payload)).isEqualTo(event);
    }

    private void check(AttachmentEvent event, String variant) {
        String type = AttachmentEvent.CODEC.type(event);
        ObjectNode payload =
                (ObjectNode) Json.parse(AttachmentEvent.CODEC.payload(event).toString());
        attachments.check(type, variant, payload);
        assertThat(AttachmentEvent.CODEC.parse(type, payload)).isEqualTo(event);
    }

    @Test
    void everyFormMatchesItsGoldenAndRoundTrips() {
        check(new VolumeEvent.Created(VolumeSamples.definition("data", 20 * VolumeSamples.GIB)), "");
        check(
                new VolumeEvent.Created(new VolumeDefinition(
                        "scratch",
                        VolumeSamples.GIB,
                        "ext4",
                        VolumeWriter.fsUuid("vol_scratch"),
                        "default",
                        false,
                        "node_1",
                        "rst_1",
                        VolumeDefinition.API,
                        null)),
                "restored");
        check(new VolumeEvent.Updated("other", null), "");
        check(new VolumeEvent.Updated(null, false), "backup");
        check(new VolumeEvent.Adopted("node_2", "default"), "");
        check(new VolumeEvent.Resized(30 * VolumeSamples.GIB), "");
        check(new VolumeEvent.Deleted(), "");
        check(new VolumeEvent.Undeleted(), "");
        check(new VolumeEvent.StatusChanged(VolumeStatus.AVAILABLE, null, null), "");
        check(new VolumeEvent.StatusChanged(VolumeStatus.ERROR, "io_error", "sector 7"), "error");
        check(
                new AttachmentEvent.Created(
                        VolumeSamples.attachment("data", "db", "/var/lib/shop", VolumeDefinition.MANIFEST)
                                .definition()),
                "");
        check(
                new AttachmentEvent.Created(
                        new AttachmentDefinition("vol_1", "db", "/data", true, VolumeDefinition.API, null)),
                "api");
        check(new AttachmentEvent.Held(), "");
        check(new AttachmentEvent.Released(), "");
        check(new AttachmentEvent.Deleted(), "");
    }

    @Test
    void everyEventHasAGolden() {
        volumes.checkComplete();
        attachments.checkComplete();
    }
}
