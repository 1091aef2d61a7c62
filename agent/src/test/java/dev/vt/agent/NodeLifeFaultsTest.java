package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.state.FaultyDisk.Fault;
import dev.vt.agent.testing.Cases;
import dev.vt.agent.testing.NodeLife;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects a fault at every change of a node's state: a disk error, a killed agent, a power loss or a torn file. The
 * rest of the scenario must complete normally each time.
 */
@Tag("matrix")
@Tag("matrix")
class NodeLifeFaultsTest {
    @TempDir
    Path directory;

    @Test
    void theNodeRecoversFromAFaultAtEachStateWrite() throws Exception {
        List<String> changes;
        try (NodeLife life = new NodeLife(directory.resolve("whole"), false)) {
            life.live();
            changes = life.disk().changes();
        }
        assertThat(changes)
                .as("each kind of state is changed in this life")
                .extracting(change -> change.substring(0, change.indexOf('/')))
                .contains("data", "devices", "volume", "job", "instance", "vm", "vm-run", "secrets", "scratch");
        Cases cases = new Cases();
        for (int n = 1; n <= changes.size(); n++) {
            for (Fault fault : Fault.values()) {
                add(cases, n, fault, false);
                if (fault.kills()) {
                    add(cases, n, fault, true);
                }
            }
        }
        // There are eight cases per change, so every change gets one of the faults.
        cases.run(directory, 9);
    }

    private static void add(Cases cases, int change, Fault fault, boolean reboots) {
        cases.add("%03d-%s%s".formatted(change, fault, reboots ? "-REBOOT" : ""), own -> {
            try (NodeLife life = new NodeLife(own, reboots)) {
                life.disk().failAt(change, fault);
                life.live();
            }
        });
    }
}
