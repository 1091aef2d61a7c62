package dev.vt.control.compute.placement;

import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.Action;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps concurrent planners from promising the same memory twice, as when a drain moves a node's instances and VMs together. A migrating VM
 * is reserved on its target only on arrival, so the preconditions include the VMs that are migrating there now. The view that they check
 * counts each instance in full, so they subtract what the node's sleep pool saves. Thread-safe.
 */
final class MemoryGuard {
    private final Supplier<Map<String, Resources>> incoming;
    private final Function<String, PooledMemory> sleepPools;

    /** @param incoming reads {@link VmLookup#incoming} */
    MemoryGuard(Supplier<Map<String, Resources>> incoming, Function<String, PooledMemory> sleepPools) {
        this.sleepPools = sleepPools;
        this.incoming = incoming;
    }

    /** Returns the preconditions that each node has this many bytes free. Call it immediately before the append. */
    List<Precondition> preconditions(Map<String, Long> bytesByNode) {
        return preconditions(bytesByNode, List.of());
    }

    /** @param pooled the allocations among these bytes that join a sleep pool */
    List<Precondition> preconditions(Map<String, Long> bytesByNode, List<Action.Allocate> pooled) {
        if (bytesByNode.isEmpty()) {
            return List.of();
        }
        Map<String, Resources> arriving = incoming.get();
        return new TreeMap<>(bytesByNode)
                .entrySet().stream()
                        .<Precondition>map(node -> new Precondition.Capacity(
                                node.getKey(),
                                node.getValue()
                                        - saved(node.getKey(), pooled)
                                        + arriving.getOrDefault(node.getKey(), Resources.NONE)
                                                .memoryBytes()))
                        .toList();
    }

    private long saved(String nodeId, List<Action.Allocate> pooled) {
        PooledMemory pool = sleepPools.apply(nodeId);
        for (Action.Allocate allocate : pooled) {
            if (allocate.nodeId().equals(nodeId)) {
                pool = pool.plus(allocate.reserved().memoryBytes());
            }
        }
        return pool.savedBytes();
    }
}
