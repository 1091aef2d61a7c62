package dev.vt.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.WorkloadSpec.Health;
import dev.vt.api.node.WorkloadSpec.Startup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the time from the start of a workload until it is first ready. */
class FirstReadinessTest extends SimulatedInstances {
    private static final Health DEFAULT_CHECK = new Health("tcp", 8080, null, 10, 2, 10, 1, 3);

    @Test
    void aSlowStartIsNotRestartedWithinTheStartupTimeout() {
        start(Workloads.of(ID).health(DEFAULT_CHECK), new Startup(600, 8080, false), "refused");
        probeFor(Duration.ofSeconds(400));
        assertThat(isIn(Phase.STARTING)).isTrue();
        assertThat(newest().status().reason()).isEqualTo("healthcheck_failed");
        probeAnswers.remove(ID);
        advanceUntil(Duration.ofSeconds(1), Phase.READY);
        assertThat(newest().status().restartCount()).isZero();
    }

    @Test
    void aBootThatNeverPassesItsCheckEndsAtTheStartupTimeout() {
        start(
                Workloads.of(ID).health(DEFAULT_CHECK).restart("always", 3, 200),
                new Startup(300, 8080, false),
                "refused");
        probeFor(Duration.ofSeconds(200));
        assertThat(isIn(Phase.STARTING)).isTrue();
        advanceUntil(Duration.ofSeconds(20), Phase.BACKOFF);
        assertThat(newest().status().reason()).isEqualTo("healthcheck_failed");
    }

    @Test
    void withoutAHealthCheckItWaitsForItsPortsAndNamesTheCause() {
        start(Workloads.of(ID), new Startup(120, 8080, true), "refused");
        awaitReason("port_not_listening");
        assertThat(newest().status().detail()).contains("port 8080");
        probeAnswers.put(ID, Optional.of(NodeServices.Probe.IPV6_LOOPBACK));
        awaitReason("listens_on_loopback");
        assertThat(newest().status().detail()).contains("[::1]:8080", "0.0.0.0:8080");
        assertThat(statuses()).containsOnly("booting");
        probeAnswers.remove(ID);
        advanceUntil(Duration.ofSeconds(1), Phase.READY);
    }

    @Test
    void aHealthCheckNamesAListenerOnLoopbackToo() {
        start(Workloads.of(ID).health(DEFAULT_CHECK), new Startup(120, 8080, false), NodeServices.Probe.IPV4_LOOPBACK);
        awaitReason("listens_on_loopback");
        assertThat(newest().status().detail()).contains("127.0.0.1:8080");
        probeAnswers.put(ID, Optional.of("refused"));
        awaitReason("healthcheck_failed");
    }

    @Test
    void anOlderReleaseThatNeverListensStillBecomesReady() {
        start(Workloads.of(ID), new Startup(120, 8080, false), "refused");
        timeline.advance(Duration.ofSeconds(2));
        awaitPhase(Phase.READY);
        assertThat(probes).hasValue(0);
    }

    private void start(Workloads workload, Startup startup, String probeResult) {
        probeAnswers.put(ID, Optional.of(probeResult));
        instances.desire(workload.running(startup, 8080));
        awaitPhase(Phase.STARTING);
    }

    /** Advances the clock in steps of 20 s, each after another probe. */
    private void probeFor(Duration time) {
        Instant end = timeline.instant().plus(time);
        while (timeline.instant().isBefore(end)) {
            int before = probes.get();
            timeline.advance(Duration.ofSeconds(20));
            Await.until("another probe", () -> {
                timeline.advance(Duration.ofMillis(100));
                return probes.get() > before;
            });
        }
    }

    private void awaitReason(String reason) {
        Await.until(reason, () -> {
            timeline.advance(Duration.ofMillis(200));
            return newest().status().reason().equals(reason);
        });
    }
}
