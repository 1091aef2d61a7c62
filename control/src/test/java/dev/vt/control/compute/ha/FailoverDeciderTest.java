package dev.vt.control.compute.ha;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.ha.FailoverDecider.Action;
import dev.vt.control.compute.ha.FailoverDecider.Facts;
import dev.vt.control.compute.ha.FailoverDecider.Phase;
import dev.vt.control.compute.ha.FailoverDecider.Verdict;
import dev.vt.control.compute.vm.VmHaStatus.State;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.kernel.lease.Fencing;
import dev.vt.kernel.lease.LeaseChange;
import dev.vt.kernel.lease.LeaseRecord;
import dev.vt.kernel.lease.LeaseTerms;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverDeciderTest {
    private static final NodeOutage OFFLINE = new NodeOutage("node_1", "fra-1", NodeOutage.Kind.OFFLINE);
    private static final NodeOutage SUSPECT = new NodeOutage("node_1", "fra-1", NodeOutage.Kind.SUSPECT);
    private static final List<LeaseTerms.Witness> WITNESS = List.of(new LeaseTerms.Witness("node_2", "fd00::2"));

    private static LeaseRecord offered(Fencing fencing, List<LeaseTerms.Witness> witnesses) {
        return LeaseRecord.NONE.apply(
                new LeaseChange.Offered(new LeaseTerms(1, 15_000, 4000, false, witnesses, Map.of("vm_1", fencing))));
    }

    private static LeaseRecord held(Fencing fencing) {
        return offered(fencing, WITNESS).apply(new LeaseChange.Adopted());
    }

    private static LeaseRecord fenced(LeaseRecord lease, Fencing by) {
        return lease.apply(new LeaseChange.Suspended()).apply(new LeaseChange.Fenced(by));
    }

    private static Verdict decide(Phase phase, Fencing fencing, @Nullable NodeOutage outage, LeaseRecord lease) {
        return FailoverDecider.decide(new Facts("vm_1", "db", phase, fencing, outage, lease, true, 0, 3));
    }

    @ParameterizedTest
    @CsvSource({
        "SELF, SELF, RESTART",
        "SELF, DEVICE, RESTART",
        "SELF, MANUAL, RESTART",
        "DEVICE, SELF, POWER_OFF",
        "DEVICE, DEVICE, RESTART",
        "DEVICE, MANUAL, RESTART",
        "MANUAL, SELF, NONE",
        "MANUAL, DEVICE, NONE",
        "MANUAL, MANUAL, RESTART"
    })
    void aRestartNeedsAFenceAtLeastAsStrongAsTheVmRequires(Fencing required, Fencing by, Action expected) {
        assertThat(decide(Phase.ACTIVE, required, OFFLINE, fenced(held(required), by))
                        .action())
                .isEqualTo(expected);
    }

    @Test
    void aSwitchToSelfFencingAfterTheFailureDoesNotCount() {
        Verdict verdict = decide(Phase.ACTIVE, Fencing.SELF, OFFLINE, fenced(held(Fencing.MANUAL), Fencing.SELF));

        assertThat(verdict.state()).isEqualTo(State.FENCE_PENDING);
        assertThat(verdict.detail()).endsWith("vt nodes fence fra-1");
    }

    @Test
    void aVmWhoseNodeNeverConfirmedTheLeaseIsNotRestarted() {
        LeaseRecord unconfirmed = offered(Fencing.SELF, WITNESS);

        assertThat(decide(Phase.ACTIVE, Fencing.SELF, null, unconfirmed).state())
                .isEqualTo(State.PENDING);
        assertThat(decide(Phase.ACTIVE, Fencing.SELF, OFFLINE, fenced(unconfirmed, Fencing.MANUAL))
                        .state())
                .isEqualTo(State.UNPROTECTED);
    }

    @Test
    void aSuspectNodeIsNotPoweredOff() {
        LeaseRecord suspended = held(Fencing.DEVICE).apply(new LeaseChange.Suspended());

        assertThat(decide(Phase.ACTIVE, Fencing.DEVICE, SUSPECT, suspended).action())
                .isEqualTo(Action.NONE);
    }

    @Test
    void aVmSaysWhyItWaits() {
        LeaseRecord lease = fenced(held(Fencing.SELF), Fencing.SELF);
        Verdict limited =
                FailoverDecider.decide(new Facts("vm_1", "db", Phase.ACTIVE, Fencing.SELF, OFFLINE, lease, true, 3, 3));
        Verdict bare = FailoverDecider.decide(
                new Facts("vm_1", "db", Phase.ACTIVE, Fencing.SELF, OFFLINE, lease, false, 0, 3));

        assertThat(limited.state()).isEqualTo(State.RESTART_LIMIT);
        assertThat(limited.detail()).endsWith("vt config set ha.max_restarts_per_hour=4");
        assertThat(bare.state()).isEqualTo(State.NO_BACKUP);
        assertThat(List.of(limited.action(), bare.action())).containsOnly(Action.NONE);
    }

    @Test
    void aRunningVmSaysThatItHasNoRestartLeft() {
        Facts vm = new Facts("vm_1", "db", Phase.ACTIVE, Fencing.SELF, null, held(Fencing.SELF), true, 3, 3);

        assertThat(FailoverDecider.decide(vm).detail()).endsWith("vt config set ha.max_restarts_per_hour=4");
    }

    @Test
    void aVmOnTheOnlyNodeIsNotCalledProtected() {
        LeaseRecord alone = offered(Fencing.SELF, List.of()).apply(new LeaseChange.Adopted());

        assertThat(decide(Phase.ACTIVE, Fencing.SELF, null, alone).state()).isEqualTo(State.NO_WITNESS);
        assertThat(decide(Phase.ACTIVE, Fencing.SELF, null, held(Fencing.SELF)).state())
                .isEqualTo(State.PROTECTED);
    }

    @Test
    void aStoppedVmStaysAndARestoreLeavesALostNodeWithoutAFence() {
        LeaseRecord lease = fenced(held(Fencing.SELF), Fencing.SELF);

        assertThat(decide(Phase.INACTIVE, Fencing.SELF, OFFLINE, lease).action())
                .isEqualTo(Action.NONE);
        assertThat(decide(Phase.RESTORING, Fencing.SELF, OFFLINE, LeaseRecord.NONE)
                        .action())
                .isEqualTo(Action.PLACE_AGAIN);
        assertThat(decide(Phase.RESTORING, Fencing.SELF, SUSPECT, LeaseRecord.NONE)
                        .action())
                .isEqualTo(Action.NONE);
    }
}
