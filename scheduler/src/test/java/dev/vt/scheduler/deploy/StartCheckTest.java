package dev.vt.scheduler.deploy;

import static dev.vt.scheduler.view.InstanceStatus.BOOTING;
import static dev.vt.scheduler.view.InstanceStatus.FAILED;
import static dev.vt.scheduler.view.InstanceStatus.READY;
import static dev.vt.scheduler.view.InstanceStatus.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StartCheckTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final RolloutRules RULES = new RolloutRules(1, 0, 600, 600, 10);

    private static Instant at(long seconds) {
        return START.plusSeconds(seconds);
    }

    private static InstanceStart instance(
            InstanceStatus status, String reason, String detail, int restarts, @Nullable Integer exit, long since) {
        return new InstanceStart("inst_1", status, reason, detail, restarts, exit, START, at(since), null, null);
    }

    private static InstanceStart with(InstanceStart was, @Nullable Instant firstReady, @Nullable Instant replaced) {
        return new InstanceStart(
                was.id(),
                was.status(),
                was.reason(),
                was.detail(),
                was.restarts(),
                was.exitCode(),
                was.allocatedAt(),
                was.statusSince(),
                firstReady,
                replaced);
    }

    private static StartCheck check(InstanceStart... instances) {
        return new StartCheck(RULES, RestartPolicy.ON_FAILURE, List.of(instances));
    }

    private static Optional<String> failure(long now, InstanceStart... instances) {
        return check(instances).failure(START, at(now)).map(StartFailure::detail);
    }

    @Test
    void aProcessThatKeepsExitingFailsAfterItsGrace() {
        InstanceStart exiting = instance(BOOTING, "exited", "code 3", 3, 3, 15);
        assertThat(failure(24, exiting)).isEmpty();
        assertThat(failure(25, exiting)).contains("instance inst_1 exited with code 3; restarted 3 times");
        assertThat(check(exiting).failure(at(20), at(44)))
                .as("a repeated deploy gives the grace again")
                .isEmpty();
    }

    @Test
    void theLatestBootGetsTimeToBecomeReady() {
        InstanceStart exiting = instance(BOOTING, "exited", "code 1", 2, 1, 24);
        assertThat(failure(28, exiting)).isEmpty();
        assertThat(failure(29, exiting)).isPresent();
    }

    @Test
    void aSlowStartIsNoFailure() {
        assertThat(failure(599, instance(BOOTING, "", "", 0, null, 1))).isEmpty();
        assertThat(failure(599, instance(BOOTING, "healthcheck_failed", "refused", 0, null, 1)))
                .isEmpty();
        assertThat(failure(599, instance(BOOTING, "exited", "code 1", 1, 1, 3)))
                .as("one exit, then a slow second boot")
                .isEmpty();
    }

    @Test
    void faultsOfTheNodeAreLeftToTheScheduler() {
        assertThat(failure(60, instance(BOOTING, "image_pull_failed", "", 3, null, 10)))
                .isEmpty();
        assertThat(failure(60, instance(FAILED, "crash_loop_backoff", "image_pull_failed", 4, null, 10)))
                .isEmpty();
    }

    private static InstanceStart replacement(InstanceStatus status, String reason, String detail) {
        return new InstanceStart("inst_2", status, reason, detail, 0, null, at(120), at(121), null, null);
    }

    @Test
    void aReplacementThatDoesNotBootFailsTheDeployWithItsCause() {
        InstanceStart first = with(instance(STOPPED, "", "", 1, null, 121), null, at(120));
        InstanceStart second = replacement(BOOTING, "driver_start_failed", "hello_timeout: no answer");
        String cause = "instance inst_2 replaced a failed instance and could not boot (hello_timeout: no answer)";
        assertThat(failure(144, second, first)).isEmpty();
        assertThat(failure(145, second, first)).contains(cause);
        InstanceStart looping =
                replacement(FAILED, "crash_loop_backoff", "driver_start_failed: hello_timeout: no answer");
        assertThat(check(looping, first).failure(START, at(122)))
                .contains(new StartFailure("inst_2", "driver_start_failed", cause, null));
    }

    @Test
    void oneNodeThatCannotBootDoesNotFailTheDeploy() {
        InstanceStart first = instance(BOOTING, "driver_start_failed", "api", 4, null, 30);
        assertThat(failure(119, first)).as("no other node was tried").isEmpty();
        InstanceStart replaced = with(first, null, at(120));
        assertThat(failure(300, replacement(BOOTING, "", ""), replaced)).isEmpty();
        InstanceStart second = replacement(BOOTING, "driver_start_failed", "api");
        assertThat(failure(300, second, replaced, with(instance(READY, "", "", 0, null, 130), at(130), null)))
                .as("another instance has started since")
                .isEmpty();
        assertThat(check(second, replaced).failure(at(200), at(300)))
                .as("replaced in an earlier deploy")
                .isEmpty();
    }

    @Test
    void eachKindOfExitIsNamed() {
        assertThat(failure(1, instance(FAILED, "crash_loop_backoff", "oom_killed", 0, 137, 1)))
                .contains("instance inst_1 ran out of memory; raise resources.memory");
        assertThat(failure(1, instance(FAILED, "exited", "exec_failed", 0, 127, 1)))
                .contains("instance inst_1 exited with code 127 (exec_failed)");
        assertThat(failure(30, instance(BOOTING, "prestart_failed", "code 2", 0, null, 1)))
                .contains("instance inst_1 failed in a prestart command (code 2)");
    }

    @Test
    void aFinalExitFailsUnlessItsCodeIsZero() {
        assertThat(failure(1, instance(STOPPED, "exited", "code 0", 0, 0, 1))).isEmpty();
        assertThat(failure(1, instance(STOPPED, "exited", "code 1", 0, 1, 1)))
                .contains("instance inst_1 exited with code 1; its restart.policy does not restart it");
    }

    @Test
    void aReplacedInstanceCountsUntilAnotherBecomesReady() {
        InstanceStart replaced = with(instance(STOPPED, "exited", "code 1", 0, 1, 15), null, at(14));
        assertThat(failure(15, replaced)).contains("instance inst_1 exited with code 1");
        assertThat(check(replaced).failure(at(20), at(21)))
                .as("of an earlier deploy")
                .isEmpty();
        assertThat(failure(30, replaced, with(instance(READY, "", "", 0, null, 20), at(20), null)))
                .isEmpty();
    }

    @Test
    void anExitLongAfterAGoodStartIsNotAFailedStart() {
        assertThat(failure(5_000, with(instance(BOOTING, "exited", "code 1", 7, 1, 4_900), at(3), null)))
                .isEmpty();
    }

    @Test
    void listeningOnLoopbackFailsOnceItLasts() {
        InstanceStart local = instance(BOOTING, "listens_on_loopback", "listen on 0.0.0.0:8080", 0, null, 100);
        assertThat(failure(119, local)).isEmpty();
        assertThat(failure(120, local)).contains("instance inst_1 is not reachable: listen on 0.0.0.0:8080");
    }

    @Test
    void aStartingInstanceExtendsTheDeployButItsReplacementDoesNot() {
        InstanceStart booting = instance(BOOTING, "", "", 0, null, 1);
        assertThat(check(booting).startingUntil(START)).contains(at(600));
        assertThat(check(with(booting, at(500), null)).startingUntil(START))
                .as("min_ready_seconds, then time for the old instance to stop")
                .contains(at(500 + 10 + 600));
        assertThat(check(booting, with(booting, null, at(600))).startingUntil(START))
                .isEmpty();
    }
}
