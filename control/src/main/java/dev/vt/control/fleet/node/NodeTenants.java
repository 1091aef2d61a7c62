package dev.vt.control.fleet.node;

import dev.vt.control.framework.resource.Draft;
import java.util.List;

/** What is on a node and would be lost with it; the noun that places it knows. Thread-safe. */
public interface NodeTenants {
    /** Ids of what is there now, at most as many as one batch can end; the draft gets what keeps others from coming meanwhile. */
    List<String> on(Draft draft, String nodeId);

    /** Puts into the draft that all of it is gone for good, because the node is. */
    void lose(Draft draft, String nodeId);
}
