package dev.vt.control.compute.usage;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a series. It includes the reporting node, so that a node cannot write the series of another node's
 * instance.
 *
 * @param instanceId null for the node itself
 */
record SeriesKey(String nodeId, @Nullable String instanceId) {
    /** A standalone VM has one series on all nodes, so that its history survives a migration. */
    static SeriesKey ofVm(String vmId) {
        return new SeriesKey("", vmId);
    }
}
