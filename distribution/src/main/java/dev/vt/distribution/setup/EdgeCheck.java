package dev.vt.distribution.setup;

import dev.vt.edge.EdgeCommands;
import dev.vt.edge.observe.EdgeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Waits until the edge of this machine reports that it serves. That its unit is active does not prove that. */
final class EdgeCheck {
    private EdgeCheck() {}

    static void await(Host host, RoleSettings settings) throws IOException, InterruptedException, SetupException {
        Path dataDir = settings.path("data_dir", Service.EDGE.dataDir());
        host.step("Waiting for the edge to serve");
        host.awaitNoObstacle(Service.EDGE, () -> {
            Optional<EdgeStatus> status = EdgeCommands.readStatus(dataDir, adminHost(settings));
            if (status.isEmpty()) {
                return Optional.of("the edge to report its status");
            }
            if (status.get().draining()) {
                throw new SetupException(
                        "the edge of this machine is drained, so it accepts no connections",
                        "vt edges activate " + status.get().edgeId());
            }
            // The edge retries these ports, so they are an error only while another program has them.
            List<Port> failed = status.get().failedPorts().stream()
                    .flatMap(port -> Port.onEdgeAddresses(settings, port, "a route").stream())
                    .toList();
            if (!failed.isEmpty()) {
                new PortCheck(host).require(failed, "");
            }
            return obstacle(status.get());
        });
    }

    private static String adminHost(RoleSettings settings) {
        return settings.string("admin_listen")
                .map(listen -> listen.replaceFirst(":\\d+$", ""))
                .filter(name -> !name.matches("[\\[\\]:0.]*"))
                .orElse("127.0.0.1");
    }

    /** Returns what must still happen; empty if the edge serves. Routes without a backend are not the edge's fault. */
    static Optional<String> obstacle(EdgeStatus status) {
        if (status.server().isEmpty()) {
            return Optional.of("the edge to connect to a server");
        }
        if (status.appliedRevision() == 0 || !status.rejection().isEmpty()) {
            return Optional.of("the edge to apply its routing table");
        }
        if (!status.failedPorts().isEmpty()) {
            return Optional.of("the edge to bind the ports " + status.failedPorts());
        }
        if (!List.of("running", "stopped").contains(status.httpProxy().state())) {
            return Optional.of("the edge's HTTP proxy to start");
        }
        return status.routes().stream().anyMatch(route -> route.state().equals("starting"))
                ? Optional.of("the edge to open its ports")
                : Optional.empty();
    }
}
