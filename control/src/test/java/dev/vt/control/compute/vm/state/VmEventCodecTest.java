package dev.vt.control.compute.vm.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.GoldenEvents;
import dev.vt.kernel.Json;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VmEventCodecTest {
    private final GoldenEvents goldens = new GoldenEvents(VmEvent.class, "vm");

    private void check(VmEvent event, String variant) {
        String type = VmEvent.CODEC.type(event);
        ObjectNode payload =
                (ObjectNode) Json.parse(VmEvent.CODEC.payload(event).toString());
        goldens.check(type, variant, payload);
        assertThat(VmEvent.CODEC.parse(type, payload)).isEqualTo(event);
    }

    @Test
    void everyFormMatchesItsGoldenAndRoundTrips() {
        check(new VmEvent.Created(VmSamples.definition(true)), "");
        check(new VmEvent.Updated("cache", null, null, null, false), "");
        check(
                new VmEvent.Updated(
                        null, List.of(), new Resources(50, VmSamples.GIB, VmSamples.GIB), Map.of("a", "b"), null),
                "size");
        check(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null), "");
        check(new VmEvent.DesiredStateSet(VmDesired.STOPPED, 5), "stopped");
        check(new VmEvent.Placed(VmSamples.PLACE, 3, "start"), "");
        check(new VmEvent.StatusChanged(VmStatus.RUNNING, 3, null, null, null), "");
        check(new VmEvent.StatusChanged(VmStatus.STOPPED, 3, "exited", "code_1", 1), "ended");
        check(VmEvent.StatusChanged.own(VmStatus.SCHEDULING, "memory_insufficient", "2 of 2 nodes"), "waiting");
        check(new VmEvent.Deleted(), "");
        check(new VmEvent.Created(VmSamples.definition(false).copied("web", "vm_1", true)), "template");
        check(new VmEvent.Created(VmSamples.withDisk()), "firmware");
        check(new VmEvent.Created(VmSamples.withDisk(VmSamples.SSH_KEY)), "ssh-key");
        check(new VmEvent.Placed(VmSamples.PLACE, 1, "copy"), "copy");
        check(new VmEvent.OperationStarted(VmOperation.snapshot("op_1", "snap_1"), "before 18", 3600), "");
        check(new VmEvent.OperationStarted(VmOperation.clone("op_1", "snap_1", "vm_2"), null, 3600), "clone");
        check(new VmEvent.OperationStarted(VmOperation.create("op_1", "tpl_1"), null, 3600), "create");
        check(new VmEvent.OperationEnded("op_1", null, null, VmSamples.GIB, "application"), "");
        check(VmEvent.OperationEnded.failed("op_1", "pool_low_space", "no room"), "failed");
        check(new VmEvent.SnapshotDeleted("snap_1"), "");
        check(new VmEvent.OperationStarted(VmOperation.migrate("op_1", "node_2"), null, 3600), "migrate");
        check(new VmEvent.Placed(VmSamples.PLACE, 3, "migrate", "node_2"), "migrate");
        check(new VmEvent.DiskFreed("node_2"), "");
        check(new VmEvent.NestedSet(true), "");
        check(
                new VmEvent.GuestSet(new VmGuest(
                        new VmGuest.UserData("udata_1", 42, 2),
                        new VmGuest.Iso("registry.test/iso:1", "sha256:aa", "sha256:bb"))),
                "");
        check(new VmEvent.GuestSet(VmGuest.NONE), "none");
    }

    @Test
    void everyEventHasAGolden() {
        goldens.checkComplete();
    }
}
