package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.runtime.sim.GuestScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how a restarted agent recovers the instances that it finds. */
class AdoptionTest extends SimulatedInstances {
    /** In every phase, the instance retains its boot id and no second VM is created. */
    @Test
    void anotherAgentAdoptsAndTheBootIdStays() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        String boot = instances.views().getFirst().bootId();
        replaceAgent();
        awaitPhase(Phase.STARTING);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        replaceAgent();
        awaitPhase(Phase.READY);
        Await.until("channel reopened", this::channelOpen);
        assertThat(instances.views().getFirst().bootId()).isEqualTo(boot);
        assertThat(script.count("create", ID)).isEqualTo(1);
        assertThat(statuses().stream().distinct())
                .as("nothing new over the restarts")
                .containsExactly("booting", "ready");
    }

    /** If the agent crashes during a boot, the next agent completes it. */
    @Test
    void aNewAgentResumesAnInterruptedBootWithTheSameGuest() throws Exception {
        script.guests(id -> GuestScript.healthy().startingAfter(Duration.ofMillis(300)));
        instances.desire(Workloads.of(ID).running(1));
        Await.until("configured", this::channelOpen);
        replaceAgent();
        awaitPhase(Phase.STARTING);
        assertThat(script.count("create", ID)).isEqualTo(1);
    }

    @Test
    void aVmThatDiedWithoutAnAgentIsRestartedByPolicy() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        instances.close();
        host.crash(ID);
        instances = newAgent();
        instances.load();
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().detail()).isEqualTo("vmm_exited");
        timeline.advance(Duration.ofSeconds(3));
        awaitPhase(Phase.STARTING);
    }

    /** A host reboot does not count as a failed boot. */
    @Test
    void afterAHostRebootItBootsAtOnce() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        instances.close();
        host.reboot();
        hostBoot = "host-boot-2";
        instances = newAgent();
        instances.load();
        Await.until("booted again", () -> script.count("create", ID) == 2);
        awaitPhase(Phase.STARTING);
        assertThat(newest().status().restartCount()).isLessThanOrEqualTo(1);
    }

    @Test
    void aTaskDoesNotBootAgainAfterAHostReboot() throws Exception {
        instances.desire(Workloads.of(ID).restart("once", 0, 1).running(1));
        awaitPhase(Phase.STARTING);
        instances.close();
        host.reboot();
        hostBoot = "host-boot-2";
        instances = newAgent();
        instances.load();
        awaitPhase(Phase.STOPPED);
        assertThat(newest().status().detail()).isEqualTo("node_restarted");
        assertThat(script.count("create", ID)).isEqualTo(1);
    }

    @Test
    void aNewAgentCompletesAnInterruptedStop() throws Exception {
        script.guests(id -> GuestScript.healthy().ignoringStop());
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        instances.desire(Workloads.of(ID).desired(2, DesiredState.STOPPED));
        awaitPhase(Phase.STOPPING);
        replaceAgent();
        awaitPhase(Phase.STOPPING);
        timeline.advance(Duration.ofSeconds(16));
        awaitPhase(Phase.STOPPED);
        assertThat(host.vmCount()).isZero();
    }

    /** An unreadable state file means unknown, not absent. The VM is retained if the plan contains it. */
    @Test
    void aTornObjectFileCostsNoVm() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        String boot = instances.views().getFirst().bootId();
        instances.close();
        Path file = directory.resolve("objects/" + ID + ".json");
        Files.writeString(file, "{\"desired\":{\"insta");
        instances = newAgent();
        assertThat(instances.load()).containsExactly(ID);
        assertThat(host.vmCount()).isEqualTo(1);
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        assertThat(instances.views().getFirst().bootId()).isEqualTo(boot);
        assertThat(script.count("create", ID)).isEqualTo(1);
    }
}
