package dev.vt.runtime.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Runs 10 000 VMs on 500 nodes in one process. */
class ManyVmsTest {
    private static final int NODES = 500;
    private static final int VMS = 20;

    @Test
    void tenThousandRunSideBySideAndEachAnswers() throws Exception {
        List<VmDriver> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            nodes.add(new SimDriver(new SimHost(new SimScript(), SimTime.real())));
        }
        forEach(nodes, ManyVmsTest::fill);
        assertThat(nodes.stream().flatMap(node -> node.list().stream()).map(VmState::phase))
                .hasSize(NODES * VMS)
                .containsOnly(Phase.RUNNING);
        forEach(nodes, ManyVmsTest::greet);
        forEach(nodes, node -> node.list().forEach(vm -> node.destroy(vm.id())));
        assertThat(nodes).allMatch(node -> node.list().isEmpty());
        nodes.forEach(VmDriver::close);
    }

    private static void fill(VmDriver node) {
        for (int vm = 0; vm < VMS; vm++) {
            String id = "inst_" + vm;
            node.create(
                    new VmSpec(id, "boot_" + vm, Path.of("sim"), 1, 128L << 20, 100, List.of(), List.of(), Map.of()));
            node.start(id);
        }
    }

    private static void greet(VmDriver node) throws Exception {
        for (int vm = 0; vm < VMS; vm++) {
            String id = "inst_" + vm;
            try (GuestChannel channel = GuestChannel.open(
                    node.control(id), id, "boot_" + vm, 1, Duration.ofSeconds(30), new NoGuestEvents("no_workload"))) {
                assertThat(channel.isOpen()).isTrue();
            }
        }
    }

    private interface Work {
        void on(VmDriver node) throws Exception;
    }

    /** Limits concurrency, because an open channel has buffers on both sides. */
    private static void forEach(List<VmDriver> nodes, Work work) throws Exception {
        try (ExecutorService workers =
                Executors.newFixedThreadPool(50, Thread.ofVirtual().factory())) {
            List<Future<?>> done = new ArrayList<>();
            for (VmDriver node : nodes) {
                done.add(workers.submit(() -> {
                    work.on(node);
                    return null;
                }));
            }
            for (Future<?> each : done) {
                each.get();
            }
        }
    }
}
