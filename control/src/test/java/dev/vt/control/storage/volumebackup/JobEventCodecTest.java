package dev.vt.control.storage.volumebackup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.kernel.Json;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobEventCodecTest {
    private static final String SHA = "9c1e6f4d0b7a2c58e3f1d6b9a4870c25f3e8d1b6a7c09542e6f81b3d7a5c0e94";

    private final Map<String, GoldenEvents> goldens = new TreeMap<>();

    JobEventCodecTest() {
        for (String aggregate : new String[] {"snapshot", "backup", "restore"}) {
            goldens.put(aggregate, new GoldenEvents(VolumeJobFeature.class, aggregate));
        }
    }

    private void check(String aggregate, JobEvent event, String variant) {
        String type = JobEventCodec.type(aggregate, event);
        ObjectNode payload =
                (ObjectNode) Json.parse(JobEventCodec.payload(event).toString());
        Objects.requireNonNull(goldens.get(aggregate)).check(type, variant, payload);
        assertThat(JobEventCodec.parse(type, payload)).isEqualTo(event);
    }

    @Test
    void everyFormMatchesItsGoldenAndRoundTrips() {
        check("snapshot", new JobEvent.SnapshotCreated("vol_1", "node_1", "user", true, "before the change"), "");
        check("snapshot", new JobEvent.SnapshotCreated("vol_1", "node_1", "backup", false, null), "backup");
        check(
                "snapshot",
                new JobEvent.StatusChanged(JobState.SUCCEEDED, null, null, 1 << 20, 0, "application", null),
                "");
        check("snapshot", new JobEvent.SnapshotDeleted(), "");
        check("backup", new JobEvent.BackupCreated("snap_1", "vol_1", "main", "schedule"), "");
        check("backup", new JobEvent.StatusChanged(JobState.SUCCEEDED, null, null, 1 << 30, 1 << 20, null, SHA), "");
        check("backup", JobEvent.StatusChanged.failed("store_unreachable", "no such directory"), "failed");
        check("backup", new JobEvent.BackupPruned("keep_last"), "");
        check("restore", new JobEvent.RestoreCreated("bak_1", "vol_1", "vol_2", "restored", "node_1"), "");
        check("restore", new JobEvent.StatusChanged(JobState.RUNNING, null, null, 0, 0, null, null), "");
    }

    @Test
    void everyEventHasAGolden() {
        goldens.values().forEach(GoldenEvents::checkComplete);
    }
}
