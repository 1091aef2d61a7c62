package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmState.Phase;
import java.io.IOException;
import java.util.Optional;

/** The receiving side of a live migration; see {@link MigrationSource}. */
final class MigrationTarget {
    private static final int POLL_MS = 2;
    private static final String OTHER_MACHINE = "other_machine";

    private final QemuVm vm;
    private final MigrationTunnel tunnel;

    /** @param vm a QEMU that is waiting for an incoming migration */
    MigrationTarget(QemuVm vm, MigrationTunnel tunnel) {
        this.vm = vm;
        this.tunnel = tunnel;
    }

    /** The target's machine cannot continue the guest. The message is for users. */
    static final class IncompatibleException extends IOException {
        private static final long serialVersionUID = 1L;

        IncompatibleException(String obstacle) {
            super(obstacle);
        }
    }

    /** If there is an obstacle, reports it to the source and throws it. */
    static void refuse(MigrationTunnel tunnel, Optional<String> obstacle) throws IOException {
        if (obstacle.isPresent()) {
            tunnel.sendMessage(Json.object().put("state", OTHER_MACHINE).put("detail", obstacle.get()));
            throw new IncompatibleException(obstacle.get());
        }
    }

    static void require(JsonNode message, String state) throws IOException {
        if (message.path("state").asText().equals(OTHER_MACHINE)) {
            throw new IncompatibleException(
                    message.path("detail")
                            .asText(
                                    "the CPU, host kernel or QEMU version differ; the target's agent is too old to report which"));
        }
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
