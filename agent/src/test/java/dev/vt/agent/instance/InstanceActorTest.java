package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmState;
import dev.vt.runtime.sim.GuestScript;
import dev.vt.runtime.sim.SimDriver;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the lifecycle of an instance under one agent. */
class InstanceActorTest extends SimulatedInstances {
    /** A pause for a disk copy ends at its limit, or when the instance must stop. */
    @Test
    void aPausedVmIsAlwaysResumedOrStopped() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        GuestAccess.Pause first = instances.pause(ID, Duration.ofMinutes(1)).orElseThrow();
        assertThat(vmPhase()).isEqualTo(VmState.Phase.PAUSED);
        assertThat(instances.pause(ID, Duration.ofMinutes(1))).isEmpty();
        assertThat(instances.isBusy(ID)).isTrue();
        assertThat(first.end()).isTrue();
        assertThat(instances.isBusy(ID)).isFalse();
        assertThat(vmPhase()).isEqualTo(VmState.Phase.RUNNING);

        // Cancelling a disk job interrupts its thread.
        Thread.currentThread().interrupt();
        assertThat(instances.pause(ID, Duration.ofMinutes(1)).orElseThrow().end())
                .isTrue();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(vmPhase()).isEqualTo(VmState.Phase.RUNNING);

        GuestAccess.Pause second = instances.pause(ID, Duration.ofMinutes(1)).orElseThrow();
        timeline.advance(Duration.ofMinutes(1));
        Await.until("resumed at the limit", () -> vmPhase() == VmState.Phase.RUNNING);
        assertThat(second.end()).isFalse();

        GuestAccess.Pause third = instances.pause(ID, Duration.ofMinutes(1)).orElseThrow();
        instances.desire(Workloads.of(ID).desired(2, DesiredState.STOPPED));
        awaitPhase(Phase.STOPPED);
        assertThat(third.end()).isFalse();
        assertThat(statuses()).doesNotContain("failed");
        assertThat(instances.pause(ID, Duration.ofMinutes(1))).isEmpty();
    }

    /** A VM's actor sends both messages back to back after the VM has migrated away. */
    @Test
    void aStoppingInstanceCanBeForgotten() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        instances.desire(Workloads.of(ID).desired(2, DesiredState.STOPPED));
        instances.forget(ID, Duration.ofSeconds(20));
        assertThat(vmPhase()).isEqualTo(VmState.Phase.ABSENT);
    }

    /** The previous agent crashed during a disk copy and left the VM paused. */
    @Test
    void aVmLeftPausedIsAdoptedAndResumed() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        new SimDriver(host).pause(ID);
        replaceAgent();
        Await.until("resumed", () -> vmPhase() == VmState.Phase.RUNNING);
        Await.until("channel", () -> instances.execChannel(ID).isPresent());
        assertThat(script.count("create", ID)).isEqualTo(1);
    }

    /** The previous agent crashed before pausing the VM. The next one pauses it before the guest channel is open. */
    @Test
    void theActorOfAPausedVmWithoutAChannelSleeps() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        instances.close();
        InstanceStore store = new InstanceStore(directory.resolve("objects"));
        InstanceRecord known = store.load().records().getFirst();
        store.save(known.withDesired(Workloads.of(ID).desired(2, DesiredState.PAUSED), true));
        instances = newAgent();
        instances.load();
        awaitPhase(Phase.PAUSED);
        long before = timeline.looks();
        LockSupport.parkNanos(200_000_000);
        assertThat(timeline.looks() - before).isLessThan(100);
    }

    @Test
    void theClockIsCorrectedAfterEachKindOfPauseAndAfterAReconnect() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        advanceUntil(Duration.ofSeconds(1), Phase.READY);
        Await.until("read after the boot", () -> host.clockReads(ID) > 0);

        GuestAccess.Pause copying = instances.pause(ID, Duration.ofMinutes(1)).orElseThrow();
        awaitClockReadAfter(copying::end);

        instances.desire(Workloads.of(ID).desired(2, DesiredState.PAUSED));
        awaitPhase(Phase.PAUSED);
        awaitClockReadAfter(() -> instances.desire(Workloads.of(ID).running(3)));

        awaitClockReadAfter(this::replaceAgent);
    }

    private interface Step {
        void run() throws Exception;
    }

    private void awaitClockReadAfter(Step step) throws Exception {
        int before = host.clockReads(ID);
        step.run();
        Await.until("the clock is read again", () -> host.clockReads(ID) > before);
    }

    private VmState.Phase vmPhase() {
        return new SimDriver(host).state(ID).phase();
    }

    @Test
    void withoutAHealthCheckItIsReadyTwoSecondsAfterItsStart() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        assertThat(statuses()).containsExactly("booting");
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        assertThat(statuses()).containsExactly("booting", "ready");
    }

    /** The backoff is 2 s, 4 s, 8 s and 16 s with jitter, followed by a crash loop with a retry every five minutes. */
    @Test
    void aCrashingWorkloadBacksOffAndEndsInACrashLoop() {
        script.guests(id -> GuestScript.healthy().exitingAfter(Duration.ZERO, 3));
        instances.desire(Workloads.of(ID).restart("always", 3, 2).running(1));
        long expected = 2000;
        for (int end = 1; end <= 4; end++) {
            awaitPhase(Phase.BACKOFF);
            int boots = script.count("create", ID);
            assertThat(boots).isEqualTo(end);
            timeline.advance(Duration.ofMillis(expected * 8 / 10 - 100));
            assertThat(script.count("create", ID)).isEqualTo(end);
            timeline.advance(Duration.ofMillis(expected * 4 / 10 + 200));
            int wanted = end + 1;
            Await.until("boot " + wanted, () -> script.count("create", ID) == wanted);
            expected *= 2;
        }
        awaitPhase(Phase.FAILED);
        assertThat(newest().status().reason()).isEqualTo("crash_loop_backoff");
        assertThat(newest().status().restartCount()).isEqualTo(4);
        assertThat(newest().status().exitCode()).isEqualTo(3);
        timeline.advance(Duration.ofSeconds(299));
        assertThat(script.count("create", ID)).isEqualTo(5);
        timeline.advance(Duration.ofSeconds(2));
        Await.until("tried again", () -> script.count("create", ID) == 6);
    }

    @Test
    void aNewGenerationRearmsAFailedInstance() {
        script.guests(id -> GuestScript.healthy().refusingConfig("no such key"));
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.FAILED);
        assertThat(newest().status().reason()).isEqualTo("driver_start_failed");
        assertThat(newest().status().detail()).startsWith("config_invalid: ");
        timeline.advance(Duration.ofHours(1));
        assertThat(script.count("create", ID)).isEqualTo(1);
        script.guests(id -> GuestScript.healthy());
        instances.desire(Workloads.of(ID).running(2));
        awaitPhase(Phase.STARTING);
    }

    @Test
    void exitsFollowTheRestartPolicy() {
        script.guests(id -> GuestScript.healthy().exitingAfter(Duration.ZERO, 0));
        instances.desire(Workloads.of(ID).restart("on-failure", 3, 2).running(1));
        awaitPhase(Phase.STOPPED);
        assertThat(newest().status().status()).isEqualTo("stopped");
        assertThat(newest().status().exitCode()).isZero();
        assertThat(host.vmCount()).isZero();
    }

    @Test
    void aGuestThatFailsNamesItsReason() {
        script.guests(id -> GuestScript.healthy().failing("prestart_failed", "code_1"));
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("prestart_failed");
        assertThat(newest().status().detail()).isEqualTo("code_1");
    }

    @Test
    void aVmmThatDiesIsAnExitWithoutACode() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        host.crash(ID);
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("exited");
        assertThat(newest().status().detail()).isEqualTo("vmm_exited");
        assertThat(newest().status().exitCode()).isNull();
    }

    @Test
    void aGuestThatNeverStartsIsKilledAtItsDeadline() {
        script.guests(id -> GuestScript.healthy().startingAfter(Duration.ofHours(1)));
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.BOOTING);
        Await.until("configured", () -> instances.views().getFirst().phase() == Phase.BOOTING && channelOpen());
        timeline.advance(Duration.ofSeconds(89));
        assertThat(host.vmCount()).isEqualTo(1);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().detail()).startsWith("boot_timeout: the guest booted, but");
        assertThat(host.vmCount()).isZero();
    }

    @Test
    void aVmmThatDiesBeforeHelloEndsTheBootWithoutWaitingForItsDeadline() {
        script.guests(id -> GuestScript.healthy().silent());
        instances.desire(Workloads.of(ID).running(1));
        Await.until("waiting for the guest", () -> script.count("control", ID) == 1);
        host.crash(ID);
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().detail()).startsWith("guest_exited: the VM exited while it was booting");
    }

    @Test
    void driverErrorsAreRetriedWithTheirDetail() {
        script.fail("create", 1, ".*", Kind.TRANSIENT, "api");
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("driver_start_failed");
        assertThat(newest().status().detail()).startsWith("api: the VMM did not start");
        timeline.advance(Duration.ofSeconds(3));
        awaitPhase(Phase.STARTING);
    }

    @Test
    void imagesThatCannotBePulledSayWhyAndAreTriedAgainOnlyIfThatCanHelp() {
        images.failure = new ImageException(ImageFailure.NETWORK, "no route");
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("image_pull_failed");
        assertThat(newest().status().detail()).isEqualTo("network");
        images.failure = new ImageException(ImageFailure.DIGEST_MISMATCH, "not what was asked for");
        timeline.advance(Duration.ofSeconds(3));
        awaitPhase(Phase.FAILED);
        assertThat(newest().status().detail()).isEqualTo("digest_mismatch");
    }

    @Test
    void aStopIsNotStuckBehindAPull() {
        images.gate = new CountDownLatch(1);
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.PREPARING);
        instances.desire(Workloads.of(ID).desired(2, DesiredState.STOPPED));
        awaitPhase(Phase.STOPPED);
        assertThat(statuses()).containsExactly("booting", "stopped");
        assertThat(script.count("create", ID)).isZero();
    }

    /** A boot is cancelled at the moment that it succeeds. */
    @Test
    void aStopThatMeetsTheEndOfABootEndsTheVm() {
        for (int round = 0; round < 300; round++) {
            String id = "inst_" + round;
            instances.desire(Workloads.of(id).running(1));
            while (!marks(id).containsKey("hello")) {
                Thread.onSpinWait();
            }
            LockSupport.parkNanos(round % 30 * 10_000L);
            instances.desire(Workloads.of(id).desired(2, DesiredState.STOPPED));
        }
        Await.until("all stopped", () -> {
            timeline.advance(Duration.ofSeconds(1));
            return host.vmCount() == 0;
        });
    }

    @Test
    void healthMakesReadyWithdrawsAndAtLastRestarts() {
        probeAnswers.put(ID, Optional.of("refused"));
        instances.desire(Workloads.of(ID)
                .health(new WorkloadSpec.Health("tcp", 8080, null, 10, 1, 5, 1, 3))
                .running(1));
        awaitPhase(Phase.STARTING);
        probeAnswers.put(ID, Optional.empty());
        advanceUntil(Duration.ofMillis(500), Phase.READY);
        probeAnswers.put(ID, Optional.of("timeout"));
        advanceUntil(Duration.ofSeconds(10), Phase.UNREADY);
        assertThat(newest().status().status()).isEqualTo("booting");
        assertThat(newest().status().reason()).isEqualTo("healthcheck_failed");
        assertThat(newest().status().detail()).isEqualTo("timeout");
        probeAnswers.put(ID, Optional.empty());
        advanceUntil(Duration.ofSeconds(10), Phase.READY);
        probeAnswers.put(ID, Optional.of("refused"));
        advanceUntil(Duration.ofSeconds(10), Phase.UNREADY);
        // Advance exactly 3 × failure × interval; any more would also pass the restart backoff.
        timeline.advance(Duration.ofSeconds(90));
        awaitPhase(Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("healthcheck_failed");
        probeAnswers.put(ID, Optional.empty());
        timeline.advance(Duration.ofSeconds(5));
        awaitPhase(Phase.READY);
        assertThat(newest().status().restartCount()).isEqualTo(1);
    }

    @Test
    void drainingWithdrawsFirstAndStopsWhenEdgesHadTime() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        instances.desire(Workloads.of(ID).desired(2, DesiredState.DRAINING));
        awaitPhase(Phase.DRAINING);
        timeline.advance(Duration.ofMillis(1900));
        assertThat(host.vmCount()).isEqualTo(1);
        timeline.advance(Duration.ofMillis(200));
        awaitPhase(Phase.STOPPED);
        assertThat(statuses()).containsExactly("booting", "ready", "draining", "stopped");
    }

    @Test
    void theServerSetsTheTimeForEdges() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        instances.desire(new Assignment(ID, 2, DesiredState.DRAINING, 5, null, 8000L));
        awaitPhase(Phase.DRAINING);
        timeline.advance(Duration.ofMillis(7900));
        assertThat(host.vmCount()).isEqualTo(1);
        timeline.advance(Duration.ofMillis(200));
        awaitPhase(Phase.STOPPED);
    }

    @Test
    void aGuestThatIgnoresItsStopIsKilledAfterTheGrace() {
        script.guests(id -> GuestScript.healthy().ignoringStop());
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        instances.desire(Workloads.of(ID).desired(2, DesiredState.STOPPED));
        awaitPhase(Phase.STOPPING);
        timeline.advance(Duration.ofSeconds(14));
        assertThat(host.vmCount()).isEqualTo(1);
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.STOPPED);
        assertThat(host.vmCount()).isZero();
    }

    @Test
    void secretsThatServersCannotGiveAreWaitedForWithoutCounting() {
        secretsProblem = Optional.of("servers_unreachable");
        instances.desire(Workloads.of(ID).secrets("secver_1").running(1));
        for (int i = 1; i <= 8; i++) {
            awaitPhase(Phase.BACKOFF);
            assertThat(newest().status().reason()).isEqualTo("secrets_injection_failed");
            int attempts = instanceRestarts();
            timeline.advance(Duration.ofSeconds(5));
            Await.until("another try", () -> instanceRestarts() > attempts);
        }
        awaitPhase(Phase.BACKOFF);
        secretsProblem = Optional.empty();
        timeline.advance(Duration.ofSeconds(5));
        awaitPhase(Phase.STARTING);
        assertThat(new String(host.secretsFile(ID), StandardCharsets.UTF_8)).isEqualTo("file of secver_1");
    }

    @Test
    void aNewPlanEndsTheBackoffForUnreachableServers() {
        secretsProblem = Optional.of("servers_unreachable");
        instances.desire(Workloads.of(ID).secrets("secver_1").running(1));
        awaitPhase(Phase.BACKOFF);
        secretsProblem = Optional.empty();
        instances.desire(Workloads.of(ID).secrets("secver_1").running(1));
        awaitPhase(Phase.STARTING);
    }

    @Test
    void aGuestThatStartedBeforeItsBootJobFailedIsStillWatched() {
        lastBootStep = () -> {
            Await.until("started", () -> instances.views().stream().anyMatch(view -> view.phase() == Phase.STARTING));
            throw new IllegalStateException("scripted failure after the start");
        };
        // The boots of smaller guests are not reported to the kernel bundles.
        instances.desire(Workloads.of(ID).memory(128L << 20).running(1));
        Await.until("the channel is reopened", this::channelOpen);

        host.crash(ID);

        awaitPhase(Phase.BACKOFF);
    }

    @Test
    void aStopAppliesEvenIfItsSpecHasChanged() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);

        instances.desire(new Assignment(
                ID, 2, DesiredState.STOPPED, 5, Workloads.of(ID + "x").spec()));

        awaitPhase(Phase.STOPPED);
        assertThat(instances.record(ID).orElseThrow().workload())
                .isEqualTo(Workloads.of(ID).spec());
    }

    @Test
    void aKnownInstanceNeverChangesItsSpec() {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        WorkloadSpec other = Workloads.of(ID + "x").spec();
        assertThat(instances.desire(new Assignment(ID, 2, DesiredState.RUNNING, 5, other)))
                .isFalse();
        assertThat(instances.views().getFirst().phase()).isEqualTo(Phase.STARTING);
    }

    @Test
    void aChannelThatIsLostIsOpenedAgainAndTheWorkloadRunsOn() throws Exception {
        instances.desire(Workloads.of(ID).running(1));
        awaitPhase(Phase.STARTING);
        Await.until("channel", this::channelOpen);
        // The host side of a virtio port accepts one connection, so a second one closes the agent's.
        new SimDriver(host).control(ID).close();
        timeline.advance(Duration.ofSeconds(1));
        Await.until("channel again", () -> {
            timeline.advance(Duration.ofSeconds(1));
            return channelOpen();
        });
        assertThat(script.count("create", ID)).isEqualTo(1);
        assertThat(instances.views().getFirst().phase()).isIn(Phase.STARTING, Phase.READY);
    }

    @Test
    void aHundredInstancesComeAndGo() {
        IntStream.range(0, 100)
                .forEach(i -> instances.desire(Workloads.of("inst_" + i).running(1)));
        Await.until(
                "all run",
                () -> instances.views().size() == 100
                        && instances.views().stream().allMatch(view -> view.phase() == Phase.STARTING));
        instances.absentExcept(Set.of());
        Await.until("all gone", () -> {
            timeline.advance(Duration.ofMillis(100));
            return instances.ids().isEmpty();
        });
        assertThat(host.vmCount()).isZero();
        assertThat(directory.resolve("objects")).isEmptyDirectory();
        assertThat(images.pins).isEmpty();
    }
}
