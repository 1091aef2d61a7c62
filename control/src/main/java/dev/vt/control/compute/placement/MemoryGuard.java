package dev.vt.control.compute.placement;

import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps concurrent planners from promising the same memory twice, as when a drain moves a node's instances and VMs together. A migrating VM
 * is reserved on its target only on arrival, so the preconditions include the VMs that are migrating there now. Thread-safe.
 */
final class MemoryGuard {
    private final Supplier<Map<String, Resources>> incoming;

    /** @param incoming reads {@link VmLookup#incoming} */
    MemoryGuard(Supplier<Map<String, Resources>> incoming) {
        this.incoming = incoming;
    }

    /** Returns the preconditions that each node has this many bytes free. Call it immediately before the append. */
    List<Precondition> preconditions(Map<String, Long> bytesByNode) {
        if (bytesByNode.isEmpty()) {
            return List.of();
        }
        Map<String, Resources> arriving = incoming.get();
        return new TreeMap<>(bytesByNode)
                .entrySet().stream()
                        .<Precondition>map(node -> new Precondition.Capacity(
                                node.getKey(),
                                node.getValue()
                                        + arriving.getOrDefault(node.getKey(), Resources.NONE)
                                                .memoryBytes()))
                        .toList();
    }
}
