package dev.vt.control.fleet.doctor;

/**
 * A process or database whose instances all run on one node.
 *
 * @param description such as {@code process web of acme/shop/prod}
 */
public record SingleNodeWorkload(String description, String nodeId, String fix) {}
