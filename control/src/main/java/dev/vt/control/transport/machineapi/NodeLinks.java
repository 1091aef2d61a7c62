package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.ToNode;

/** The long-lived streams between agents and this server. Thread-safe. */
public interface NodeLinks {
    boolean isConnected(String nodeId);

    /** Queues a message for the node. Returns false if the node is not connected to this server or does not keep up. */
    boolean send(String nodeId, ToNode message);
}
