package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmState.Phase;
import java.io.IOException;

/** The receiving side of a live migration; see {@link MigrationSource}. */
final class MigrationTarget {
    private static final int POLL_MS = 2;

    private final QemuVm vm;
    private final MigrationTunnel tunnel;

    /** @param vm a QEMU that is waiting for an incoming migration */
    MigrationTarget(QemuVm vm, MigrationTunnel tunnel) {
        this.vm = vm;
        this.tunnel = tunnel;
    }

    /** Waits for the source's first message, and refuses a VM from an incompatible machine. */
    static void expect(MigrationTunnel tunnel, TemplateShape shape) throws IOException, InterruptedException {
        if (!shape.accepts(tunnel.await(Timeouts.VMM).path("machine").asText())) {
            tunnel.sendMessage(Json.object().put("state", "other_machine"));
            throw new IOException(
                    "the source machine is incompatible: its CPU, QEMU major or minor version, memory or devices differ");
        }
    }

    static void require(JsonNode message, String state) throws IOException {
        if (!message.path("state").asText().equals(state)) {
            throw new IOException("expected the migration target to report " + state + ", but it reported "
                    + message.path("state").asText());
        }
    }

    void receive() throws IOException, InterruptedException {
        ObjectNode late = Json.object();
        late.withArray("capabilities")
                .addObject()
                .put("capability", "late-block-activate")
                .put("state", true);
        vm.execute("migrate-set-capabilities", late);
        ObjectNode server = Json.object();
        server.putObject("addr")
                .put("type", "unix")
                .putObject("data")
                .put("path", MigrationTunnel.Service.DISKS.socket());
        vm.execute("nbd-server-start", server.put("max-connections", 0));
        for (int i = 0; i < vm.spec().disks().size(); i++) {
            if (!vm.spec().disks().get(i).readOnly()) {
                String node = QemuCommand.diskNode(i);
                ObjectNode export = Json.object();
                export.put("type", "nbd").put("id", "export-" + node).put("node-name", node);
                vm.execute("block-export-add", export.put("name", node).put("writable", true));
            }
        }
        vm.execute("migrate-incoming", Json.object().put("uri", "unix:" + MigrationTunnel.Service.MEMORY.socket()));
        vm.seal();
        tunnel.sendMessage(Json.object().put("state", "ready"));
        while (vm.execute("query-status", Json.object()).path("status").asText().equals("inmigrate")) {
            tunnel.check();
            Thread.sleep(POLL_MS);
        }
        vm.execute("nbd-server-stop", Json.object());
        vm.becomes(Phase.PAUSED);
        if (vm.phase() != Phase.PAUSED) {
            throw new IOException("the VMM exited while reading the migration stream");
        }
        tunnel.sendMessage(Json.object().put("state", "taken"));
    }
}
