package dev.vt.control.compute.vm.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.vm.state.VmState.Live;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class VmRestoreDeciderTest {
    private static final RestorePoint BACKUP =
            new RestorePoint("vbk_1", Instant.EPOCH, "clu/vms/vm_1/vbk_1", "a".repeat(64), "amd64");
    private static final VmCommand FAILOVER = VmCommand.Restore.failover("op_r", BACKUP);
    private static final VmCommand SUCCEEDED =
            new VmCommand.End(new VmEvent.OperationEnded("op_r", null, null, 1, null));
    private static final VmLocation HOME = VmSamples.PLACE;

    private final List<VmEvent> events = new ArrayList<>();
    private VmState state = live(VmDesired.RUNNING, VmStatus.RUNNING);

    private static Live live(VmDesired desired, VmStatus status) {
        return new Live(VmSamples.definition(false), desired, 30, status, null, 1, HOME, null);
    }

    private static VmLocation on(String nodeId) {
        return new VmLocation(nodeId, HOME.driver(), HOME.overlayIpv6(), HOME.overheadBytes());
    }

    private static VmCommand failed(String reason) {
        return new VmCommand.End(VmEvent.OperationEnded.failed("op_r", reason, null));
    }

    private static VmCommand onRequest(boolean start) {
        return new VmCommand.Restore("op_r", BACKUP, null, start, false, false);
    }

    private void apply(VmCommand... commands) {
        for (VmCommand command : commands) {
            for (VmEvent event : ((Decision.Accepted<VmEvent>) VmDecider.decide(state, command)).events()) {
                events.add(event);
                state = VmDecider.evolve(state, event);
            }
        }
    }

    private ErrorCode refusal(VmCommand command) {
        return ((Decision.Refused<VmEvent>) VmDecider.decide(state, command))
                .problem()
                .code();
    }

    private String summary() {
        Live live = (Live) state;
        return live.status().word() + "@" + live.runEpoch() + " "
                + Objects.requireNonNull(live.place()).nodeId() + " " + live.reasonCode()
                + (live.operation() == null ? "" : " busy");
    }

    @Test
    void aFailoverStartsOnTheNewNodeOnlyAfterTheRestore() {
        apply(FAILOVER);
        assertThat(summary()).isEqualTo("scheduling@1 node_1 restoring busy");
        apply(new VmCommand.Place(on("node_2")), new VmCommand.Report(2, VmStatus.STOPPED, null, null, null));
        assertThat(summary()).isEqualTo("starting@2 node_2 restoring busy");
        assertThat(refusal(new VmCommand.Delete(true))).isEqualTo(ErrorCode.VM_BUSY);
        apply(SUCCEEDED, new VmCommand.Report(2, VmStatus.STOPPED, null, null, null));
        assertThat(summary()).isEqualTo("starting@3 node_2 null");
        assertThat(events).contains(new VmEvent.Restored("vbk_1", Instant.EPOCH, true));
    }

    @Test
    void aFailoverEndsTheOperationOfTheFencedNode() {
        apply(new VmCommand.Begin(VmOperation.snapshot("op_s", "snap_1"), null));
        assertThat(refusal(onRequest(false))).isEqualTo(ErrorCode.VM_BUSY);
        apply(FAILOVER);
        assertThat(events)
                .anyMatch(event -> event instanceof VmEvent.OperationEnded ended
                        && ended.operationId().equals("op_s"));
        assertThat(summary()).isEqualTo("scheduling@1 node_1 restoring busy");
    }

    @Test
    void aNodeThatReturnsInTimeKeepsItsNewerDisks() {
        apply(FAILOVER, new VmCommand.Place(HOME));
        assertThat(summary()).isEqualTo("starting@2 node_1 null");
        assertThat(events).noneMatch(VmEvent.Restored.class::isInstance);
    }

    @Test
    void aRestoreWhoseNodeFailsIsPlacedAgain() {
        apply(FAILOVER, new VmCommand.Place(on("node_2")), FAILOVER, new VmCommand.Place(on("node_3")));
        apply(new VmCommand.Lose(), new VmCommand.Place(on("node_4")), failed("store_unreachable"));
        assertThat(summary()).isEqualTo("error@5 node_1 restore_failed");
        assertThat(((Live) state).desired()).isEqualTo(VmDesired.RUNNING);
    }

    @Test
    void aCancelledFailoverLeavesTheVmStopped() {
        apply(FAILOVER, failed("cancelled"));
        assertThat(summary()).isEqualTo("stopped@2 node_1 restore_failed");
    }

    @Test
    void aRestoreOnRequestNeedsAStoppedVmAndGoesBackOnFailure() {
        assertThat(refusal(onRequest(false))).isEqualTo(ErrorCode.VM_MUST_STOP);
        state = live(VmDesired.STOPPED, VmStatus.STOPPED);
        apply(onRequest(true), new VmCommand.Place(on("node_2")), failed("integrity_check_failed"));
        assertThat(summary()).isEqualTo("stopped@3 node_1 restore_failed");
        apply(onRequest(false), new VmCommand.Place(HOME), SUCCEEDED);
        assertThat(summary()).isEqualTo("stopped@4 node_1 null");
        assertThat(events).contains(new VmEvent.Restored("vbk_1", Instant.EPOCH, false));
    }

    @Test
    void aNewVmIsDeletedIfItsRestoreFails() {
        state = new VmState.Absent();
        apply(
                new VmCommand.Create(VmSamples.definition(false)),
                onRequest(true),
                new VmCommand.Place(HOME),
                failed("timeout"));
        assertThat(state).isInstanceOf(VmState.Deleting.class);
    }
}
