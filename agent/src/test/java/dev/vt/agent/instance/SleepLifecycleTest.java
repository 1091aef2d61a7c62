package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.SleepStatus.Reason;
import dev.vt.api.node.SleepStatus.State;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.VmDriverException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class SleepLifecycleTest extends SimulatedInstances {
    /** Fits one instance. */
    private static final long POOL_BYTES = 100L << 20;

    /** For waits that must end within the wake timeout: the clock must not outrun an actor that is writing to disk. */
    private static final Duration SMALL_STEP = Duration.ofMillis(10);

    private static Workloads app(String id) {
        return Workloads.of(id).tcpHealth(8080).sleepAfter(20);
    }

    @Test
    void anIdleInstanceFreesItsVmAndResumesWithoutAStatusReport() {
        asleep(app(ID));
        String boot = newest().status().bootId();

        assertThat(wake().cold()).isFalse();

        assertThat(sleep(ID).lastWake().cause()).isEqualTo(FakeSleepNetwork.EDGE);
        assertThat(instances.status(ID).orElseThrow().bootId()).isEqualTo(boot);
        assertThat(host.clockReads(ID)).isPositive();
        assertThat(statuses()).containsExactly("booting", "ready");
        assertThat(directory.resolve("sleep")).isEmptyDirectory();
    }

    @Test
    void anInstanceWithAVolumeStopsAndStartsColdWithoutCountingARestart() {
        asleep(app(ID).mounts(new WorkloadSpec.Mount("vol_1", "/data", false, "11111111-1111-1111-1111-111111111111")));

        assertThat(wake().cold()).isTrue();

        assertThat(script.count("suspend", ID)).isZero();
        assertThat(instances.status(ID).orElseThrow().restartCount()).isZero();
        assertThat(statuses()).containsExactly("booting", "ready");
    }

    @Test
    void aConnectionDuringASuspendCancelsIt() {
        script.slow("suspend", 1, ID, Duration.ofSeconds(2));
        run(app(ID));
        passTimeUntil(() -> script.count("suspend", ID) == 1);

        assertThat(wake().cold()).isFalse();

        assertThat(script.count("wake", ID)).isZero();
    }

    @Test
    void aFailedSuspendLeavesTheInstanceServingAndIsRetried() {
        script.fail("suspend", 1, ID, VmDriverException.Kind.TRANSIENT, "api");
        run(app(ID));
        passTimeUntil(() -> sleep(ID).reason() == Reason.SUSPEND_FAILED);

        Await.until("it serves", () -> connections.held.isEmpty() && channelOpen());
        passTimeUntil(() -> host.vmCount() == 0);
        assertThat(statuses()).containsExactly("booting", "ready");
    }

    @Test
    void theSavedStateSurvivesAnAgentRestart() throws Exception {
        asleep(app(ID));
        restartAgent();

        assertThat(wake().cold()).isFalse();
    }

    @Test
    void afterAHostRebootTheInstanceStaysAsleepAndThenStartsCold() throws Exception {
        asleep(app(ID));
        hostBoot = "host-boot-2";
        restartAgent();

        assertThat(wake().cold()).isTrue();
    }

    @Test
    void theStateIsEncryptedAndADamagedOneIsNotResumed() throws Exception {
        asleep(app(ID));
        Path file = directory.resolve("sleep").resolve(ID);
        byte[] state = Files.readAllBytes(file);
        assertThat(new String(state, StandardCharsets.ISO_8859_1)).doesNotContain(ID);
        state[state.length / 2] ^= 1;
        Files.write(file, state);

        assertThat(wake().cold()).isTrue();
    }

    @Test
    void aWakeThatNeverBecomesHealthyIsReported() {
        script.fail("wake", 1, ID, VmDriverException.Kind.TRANSIENT, "api");
        asleep(app(ID));
        probeAnswers.put(ID, Optional.of("refused"));

        connections.connect(ID);
        passTimeUntil(() -> newest().status().status().equals("booting"));

        assertThat(connections.held).isEmpty();
    }

    @Test
    void connectionsStayHeldWhileAColdStartWaitsForItsVolume() {
        script.fail("wake", 1, ID, VmDriverException.Kind.TRANSIENT, "api")
                .fail("create", 2, ID, VmDriverException.Kind.TRANSIENT, "disk_busy");
        asleep(app(ID));

        connections.connect(ID);
        awaitPhase(Phase.BACKOFF);
        assertThat(connections.held).containsKey(ID);
        timeline.advance(Duration.ofSeconds(10));

        Await.until("it has woken", () -> sleep(ID).wakes() == 1);
        assertThat(statuses()).containsExactly("booting", "ready");
    }

    @Test
    void aSessionWakesTheInstanceAndGetsTimeToOpen() {
        asleep(app(ID).sleepAfter(1));

        assertThat(instances.wakeForSession(ID)).isPresent();

        assertThat(sleep(ID).lastWake().cause()).isEqualTo(SleepStatus.Cause.SESSION);
        timeline.advance(Duration.ofSeconds(5));
        Await.until("the session keeps it awake", () -> sleep(ID).reason() == Reason.SESSION);
    }

    @Test
    void aSleepingInstanceStopsWithoutWakingAndLeavesNothing() {
        asleep(app(ID));

        instances.absentExcept(Set.of());
        Await.until("it is forgotten", () -> instances.ids().isEmpty());

        assertThat(statuses()).containsExactly("booting", "ready", "stopped");
        assertThat(connections.held).isEmpty();
        assertThat(directory.resolve("sleep")).isEmptyDirectory();
        assertThat(directory.resolve(hostBoot)).isEmptyDirectory();
    }

    @Test
    void aFullPoolEvictsAnIdleInstanceButNeverABusyOne() {
        asleep(app(ID));
        connections.busy.add(OTHER_ID);
        run(app(OTHER_ID).sleepAfter(600_000));

        connections.connect(ID);
        passTimeUntil(SMALL_STEP, () -> sleep(ID).reason() == Reason.SLEEP_POOL_FULL);
        assertThat(sleep(OTHER_ID).state()).isEqualTo(State.AWAKE);

        connections.busy.add(ID);
        connections.busy.remove(OTHER_ID);
        passTimeUntil(SMALL_STEP, () -> sleep(ID).wakes() == 1);
        assertThat(sleep(OTHER_ID).state()).isEqualTo(State.SLEEPING);
        assertThat(host.vmCount()).isEqualTo(1);
    }

    private void run(Workloads workload) {
        instances.resizeSleepPool(POOL_BYTES);
        instances.desire(workload.running(1));
        Await.until("it is ready", () -> {
            Phase phase = instances.record(workload.id()).orElseThrow().phase();
            if (phase == Phase.ALLOCATED) {
                // It polls the pool, which an instance leaves only after its VM is gone.
                timeline.advance(SMALL_STEP);
            }
            return phase == Phase.READY;
        });
    }

    private void asleep(Workloads workload) {
        run(workload);
        passTimeUntil(() -> isIn(Phase.SLEEPING) && host.vmCount() == 0);
    }

    private SleepStatus.Wake wake() {
        connections.connect(ID);
        Await.until("it has woken", () -> sleep(ID).wakes() == 1);
        assertThat(connections.held).isEmpty();
        return sleep(ID).lastWake();
    }

    private void restartAgent() throws Exception {
        instances.close();
        connections.held.clear();
        replaceAgent();
        instances.resizeSleepPool(POOL_BYTES);
    }

    private void passTimeUntil(BooleanSupplier condition) {
        passTimeUntil(Duration.ofMillis(500), condition);
    }

    private void passTimeUntil(Duration step, BooleanSupplier condition) {
        Await.until("the condition holds", () -> {
            if (condition.getAsBoolean()) {
                return true;
            }
            timeline.advance(step);
            return false;
        });
    }

    private SleepStatus sleep(String id) {
        return instances.views().stream()
                .filter(view -> view.instanceId().equals(id))
                .findFirst()
                .flatMap(Instances.View::sleep)
                .orElseThrow();
    }
}
