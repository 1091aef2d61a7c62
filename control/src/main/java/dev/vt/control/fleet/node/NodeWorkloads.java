package dev.vt.control.fleet.node;

import dev.vt.control.framework.resource.Draft;
import java.util.List;

/**
 * The workloads of one kind that occupy a node and would be lost with it. Implemented by the package that places them.
 * Thread-safe.
 */
public interface NodeWorkloads {
    /**
     * Returns the ids of the workloads on the node, at most as many as one batch can end. Adds preconditions to the
     * draft that prevent concurrent placements.
     */
    List<String> on(Draft draft, String nodeId);

    /** Adds events to the draft that mark all workloads on the deleted node as permanently lost. */
    void lose(Draft draft, String nodeId);

    /** Like {@link #lose}, for as many workloads as fit into one batch. */
    void loseSome(Draft draft, String nodeId);
}
