package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.state.FaultyDisk;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects disk faults into the agent's state. There must never be more than one VM, and the node must converge to the
 * plan.
 */
@Tag("matrix")
@Tag("matrix")
class StateFaultsTest {
    private static final String ID = "inst_00000000000000000000000001";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private interface Case {
        void run(FakeServer server, SimNode node, FaultyDisk disk) throws Exception;
    }

    private void on(String name, Case test) throws Exception {
        try (FakeServer server = new FakeServer();
                SimNode node =
                        new SimNode(Files.createDirectories(directory.resolve(name)), server, Timeline.system());
                FaultyDisk disk = FaultyDisk.below(node.dataDir)) {
            test.run(server, node, disk);
        } catch (AssertionError | Exception e) {
            throw new AssertionError("case " + name, e);
        }
    }

    private static boolean isReady(SimNode node) {
        return node.agent().instances().views().stream()
                .anyMatch(view -> view.phase().name().equals("READY"));
    }

    private static void becomesReadyWithOneVm(FakeServer server, SimNode node) {
        server.awaitStatus(ID, "ready", PATIENCE);
        Await.until("ready", PATIENCE, () -> isReady(node));
        assertThat(node.host.vmCount()).isEqualTo(1);
    }

    private static void goesAndLeavesNothing(FakeServer server, SimNode node) {
        server.awaitStatus(ID, "stopped", PATIENCE);
        Await.until("forgotten", PATIENCE, () -> node.agent().instances().ids().isEmpty());
        assertThat(node.host.vmCount()).isZero();
        assertThat(node.images.pins).isEmpty();
        assertThat(node.dataDir.resolve("objects/instance")).isEmptyDirectory();
        assertThat(node.dataDir.resolve("scratch")).isEmptyDirectory();
    }

    /** A full disk does not make an actor give up. The plan takes effect once there is free space again. */
    @Test
    void theNodeConvergesAfterTemporaryDiskFailures() throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            Random random = new Random(seed);
            on("seed-" + seed, (server, node, disk) -> {
                node.start();
                Await.until("linked", () -> !server.hellos.isEmpty());
                // More failures than the supervisor allows for other causes.
                disk.failFor(7 + random.nextInt(3), random.nextInt(9));
                server.send(Workloads.plan(1, Workloads.of(ID).tcpHealth(8080).running(1)));
                becomesReadyWithOneVm(server, node);
                disk.failFor(7 + random.nextInt(3), random.nextInt(3));
                server.send(Workloads.plan(2));
                goesAndLeavesNothing(server, node);
            });
        }
    }
}
