package dev.vt.scheduler;

/** An instance that prevents a node's drain from completing. */
public record DrainBlocker(String nodeId, String instanceId, String reason) {}
