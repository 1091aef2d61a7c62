package dev.vt.agent.node;

import dev.vt.agent.link.NodeIdentity;
import dev.vt.agent.state.StateFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records which node has configured this host's network. After a new enrollment, the packet filter of the previous node
 * would drop the traffic of the new one. The record is in the run directory, so it lasts as long as that filter.
 */
final class HostOwner {
    @FunctionalInterface
    interface Cleanup {
        void release(NodeIdentity previous) throws IOException, InterruptedException;
    }

    private HostOwner() {}

    /** Releases what another identity has left. A cleanup that fails is repeated by the next call. */
    static void claim(Path runDir, NodeIdentity identity, Cleanup cleanup) throws IOException, InterruptedException {
        Path file = runDir.resolve("owner.json");
        Optional<NodeIdentity> previous =
                StateFiles.read(file, bytes -> StateFiles.LENIENT.readValue(bytes, NodeIdentity.class));
        if (previous.isPresent()) {
            if (previous.get().nodeId().equals(identity.nodeId())) {
                return;
            }
            cleanup.release(previous.get());
        }
        StateFiles.write(file, Json.bytes(identity));
    }
}
