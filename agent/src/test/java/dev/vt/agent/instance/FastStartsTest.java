package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.boot.SnapshotStarts;
import dev.vt.agent.boot.StandbyShape;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmState;
import dev.vt.runtime.sim.GuestScript;
import dev.vt.runtime.sim.SimDriver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests starts from a base snapshot and from a standby VM. */
class FastStartsTest extends SimulatedInstances {
    /** The standby VM becomes the instance, and the pool is refilled. */
    @Test
    void anInstanceStartsInAStandbyVm() throws Exception {
        beginWithStandbys(2);
        startFromSnapshot(ID);
        assertThat(marks(ID)).containsKeys("standby", "hello", "config").doesNotContainKey("restored");
        assertThat(standbys.counts().taken()).isEqualTo(1);
        assertThat(script.count("create", ID) + script.count("restore", ID)).isZero();
        awaitStandbys(2);
        assertThat(host.vmCount()).isEqualTo(3);

        // The next agent adopts the instance and destroys the remaining standby VMs.
        standbyShapes = List.of();
        replaceAgent();
        assertThat(new SimDriver(host).adopt()).extracting(VmState::id).containsExactly(ID);
        Await.until("channel", () -> instances.execChannel(ID).isPresent());
    }

    /** A standby VM that has exited or does not respond only delays the start. */
    @Test
    void aStandbyVmThatIsOfNoUseIsCountedAndNeverShown() throws Exception {
        beginWithStandbys(1);
        host.crash(standbyId());
        Await.until("buried", () -> {
            timeline.advance(Duration.ofSeconds(10));
            return standbys.counts().failures() == 1;
        });

        awaitStandbys(1);
        script.fail("takeStandby", 1, standbyId(), Kind.TRANSIENT, "standby");
        startFromSnapshot(OTHER_ID);
        assertThat(marks(OTHER_ID)).containsKey("restored");
        assertThat(standbys.counts().failures()).isEqualTo(2);
        assertThat(statuses()).doesNotContain("failed");
    }

    /** Standby VMs count against the memory budget, and are evicted for an instance that needs the memory. */
    @Test
    void standbyVmsGiveTheirMemoryToAnInstanceThatHasNone() throws Exception {
        hostMemory = 2L << 30; // 1433 MiB allocatable
        beginWithStandbys(2);
        assertThat(standbys.reservedBytes()).isEqualTo(128L << 20);
        instances.desire(Workloads.of(ID).memory(1400L << 20).running(1));
        awaitPhase(Phase.STARTING);
        assertThat(standbys.counts().waiting()).isZero();
        assertThat(host.vmCount()).isEqualTo(1);
        assertThat(statuses()).doesNotContain("failed");
    }

    @Test
    void standbyVmsEndWhenTheHostIsShortOfMemory() throws Exception {
        beginWithStandbys(2);
        freeMemory.set(100L << 20);
        awaitStandbys(0);
        Await.until("given back", () -> host.vmCount() == 0);
        freeMemory.set(1L << 40);
        awaitStandbys(2);
    }

    @Test
    void standbyVmsAreReplacedWhenAnotherKernelIsTheDefault() throws Exception {
        beginWithStandbys(1);
        String old = standbyId();
        kernel = Path.of("newer");
        Await.until("ended", () -> {
            timeline.advance(Duration.ofSeconds(10));
            return new SimDriver(host).list().stream().noneMatch(vm -> vm.id().equals(old));
        });
        awaitStandbys(1);
        startFromSnapshot(ID);
        assertThat(marks(ID)).containsKey("standby");
        assertThat(standbys.counts().failures()).isZero();
    }

    private void beginWithStandbys(int count) throws Exception {
        standbyShapes = List.of(StandbyShape.parse("memory=64Mi,driver=sim,count=" + count));
        replaceAgent();
        awaitStandbys(count);
    }

    private void awaitStandbys(int count) {
        Await.until("standby VMs", () -> {
            timeline.advance(Duration.ofSeconds(10));
            return standbys.counts().waiting() == count;
        });
    }

    private String standbyId() {
        return new SimDriver(host)
                .list().stream()
                        .map(VmState::id)
                        .filter(id -> id.startsWith(VmDriver.STANDBY_PREFIX))
                        .findFirst()
                        .orElseThrow();
    }

    /** The first boot of a shape is cold and does not wait. Later boots use the snapshot created in the background. */
    @Test
    void afterTheFirstColdBootOfAShapeTheNextStartsFromASnapshot() {
        startFromSnapshot(ID);
        assertThat(marks(ID)).doesNotContainKey("restored");
        awaitSnapshot();
        startFromSnapshot(OTHER_ID);
        assertThat(marks(OTHER_ID)).containsKeys("restored", "hello", "config");
        assertThat(snapshots.counts()).isEqualTo(new SnapshotStarts.Counts(1, 1, 0));
    }

    /** A failed restore is counted and falls back to a cold boot, without affecting the instance's status. */
    @Test
    void aFailedRestoreFallsBackToAColdBootAndRecreatesTheSnapshot() {
        startFromSnapshot(ID);
        awaitSnapshot();
        script.fail("restore", 1, OTHER_ID, Kind.TRANSIENT, "snapshot");
        startFromSnapshot(OTHER_ID);
        assertThat(marks(OTHER_ID)).doesNotContainKey("restored");
        assertThat(snapshots.counts()).isEqualTo(new SnapshotStarts.Counts(2, 0, 1));
        assertThat(statuses()).doesNotContain("failed");
        awaitSnapshot();
    }

    @Test
    void aRestoredGuestThatTakesNoIdentityIsBootedInstead() {
        startFromSnapshot(ID);
        awaitSnapshot();
        script.guests(id -> host.vmCount() == 1 ? GuestScript.healthy().refusingIdentity() : GuestScript.healthy());
        startFromSnapshot(OTHER_ID);
        assertThat(marks(OTHER_ID)).doesNotContainKey("restored");
        assertThat(snapshots.counts().restoreFailures()).isEqualTo(1);
        assertThat(statuses()).doesNotContain("failed");
    }

    @Test
    void aColdStartCreatesNoSnapshot() {
        instances.desire(Workloads.of(ID).start("cold").running(1));
        awaitPhase(Phase.STARTING);
        Await.until("counted", () -> snapshots.counts().cold() == 1);
        assertThat(host.snapshotCount()).isZero();
    }

    private void startFromSnapshot(String id) {
        instances.desire(Workloads.of(id).start("snapshot").running(1));
        // The guest can report its start before the boot job has sent its last marks. The channel follows both.
        Await.until(id + " started", () -> instances.execChannel(id).isPresent());
    }

    private void awaitSnapshot() {
        Await.until("snapshot made", () -> host.snapshotCount() == 1);
    }
}
