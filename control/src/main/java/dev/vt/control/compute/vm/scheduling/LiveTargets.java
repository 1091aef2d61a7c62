package dev.vt.control.compute.vm.scheduling;

import dev.vt.api.node.Inventory;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.kernel.GuestCpu;
import dev.vt.kernel.GuestCpus;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Predicts on which nodes a running VM can continue, assuming that it uses everything that its node offers now. What an
 * agent does not report is no obstacle; the target node makes the final check. Used by one thread, for one decision.
 */
final class LiveTargets {
    /**
     * @param certain false if the VM may still fit, because it started on an older QEMU or with fewer CPU features than
     *     its node has now
     */
    record Obstacle(String detail, boolean certain) {}

    /** What a driver of one node offers its guests. A component is null if the agent does not report it. */
    record Offer(
            @Nullable String accelerator,
            @Nullable String version,
            @Nullable GuestCpu cpu) {
        Optional<Obstacle> obstacleOn(Offer target) {
            if (accelerator != null && target.accelerator != null && !accelerator.equals(target.accelerator)) {
                return Optional.of(new Obstacle(
                        "the VM runs on " + accelerator + ", and the target uses " + target.accelerator, true));
            }
            Optional<Obstacle> ofCpu = Optional.empty();
            if (cpu != null && target.cpu != null) {
                boolean otherModel = !cpu.model().equals(target.cpu.model());
                ofCpu = cpu.obstacleOn(target.cpu).map(detail -> new Obstacle(detail, otherModel));
            }
            if (ofCpu.isEmpty()
                    && version != null
                    && target.version != null
                    && !series(version).equals(series(target.version))) {
                return Optional.of(new Obstacle(
                        "the VM's node has QEMU " + version + ", and the target has " + target.version, false));
            }
            return ofCpu;
        }

        private static String series(String version) {
            return version.replaceFirst("^(\\d+\\.\\d+)\\..*", "$1");
        }
    }

    private record Guest(String driver, boolean nested) {}

    private record Source(String nodeId, Guest guest) {}

    private final Collection<Node> nodes;
    private final Heartbeats heartbeats;
    private final Map<Guest, Map<String, Offer>> offers = new HashMap<>();
    private final Map<Source, Map<String, Obstacle>> obstacles = new HashMap<>();

    LiveTargets(Collection<Node> nodes, Heartbeats heartbeats) {
        this.nodes = nodes;
        this.heartbeats = heartbeats;
    }

    /** Returns, by node id, why a VM that runs in this place cannot continue on that node. */
    Map<String, Obstacle> obstacles(VmLocation place, boolean nested) {
        return obstacles.computeIfAbsent(new Source(place.nodeId(), new Guest(place.driver(), nested)), this::compare);
    }

    private Map<String, Obstacle> compare(Source source) {
        Map<String, Offer> all = offers.computeIfAbsent(source.guest(), this::offers);
        Offer own = all.get(source.nodeId());
        Map<String, Obstacle> found = new HashMap<>();
        if (own != null) {
            all.forEach((nodeId, offer) -> own.obstacleOn(offer).ifPresent(obstacle -> found.put(nodeId, obstacle)));
        }
        return found;
    }

    private Map<String, Offer> offers(Guest guest) {
        Map<String, Offer> byNode = new HashMap<>();
        for (Node node : nodes) {
            for (Inventory.Driver driver : node.inventory().drivers()) {
                if (driver.name().equals(guest.driver())) {
                    byNode.put(node.id(), new Offer(driver.accelerator(), driver.version(), cpu(node.id(), guest)));
                }
            }
        }
        return byNode;
    }

    private @Nullable GuestCpu cpu(String nodeId, Guest guest) {
        return heartbeats
                .last(nodeId)
                .map(last -> last.observed().path(GuestCpus.OBSERVED).path(guest.driver()))
                .flatMap(GuestCpus::parse)
                .map(cpus -> cpus.of(guest.nested()))
                .orElse(null);
    }
}
