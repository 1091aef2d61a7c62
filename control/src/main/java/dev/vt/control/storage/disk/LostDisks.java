package dev.vt.control.storage.disk;

import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the detached data disks of a lost node. Only attached ones are backed up, with their VM. Thread-safe. */
public record LostDisks(StateReader state) implements NodeData {
    @Override
    public Kind kind() {
        return Kind.DISK;
    }

    @Override
    public Map<String, String> on(String nodeId) {
        return state.read(handle -> Disks.on(handle, nodeId)).stream()
                .filter(disk -> disk.attachment() == null && disk.hasData())
                .collect(Collectors.toMap(Disk::id, Disk::name));
    }

    @Override
    public Condition condition(String id) {
        return state.read(handle -> Disks.find(handle, id))
                .filter(disk -> !disk.row().deleted())
                .map(_ -> new Condition(State.LOST, null))
                .orElse(Condition.DELETED);
    }

    @Override
    public Optional<Instant> restore(Draft draft, String id) {
        return Optional.empty();
    }
}
