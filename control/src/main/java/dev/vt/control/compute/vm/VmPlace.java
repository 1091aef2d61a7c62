package dev.vt.control.compute.vm;

/**
 * The placement of a VM, assigned at its first start.
 *
 * @param nodeId the node that has its disk
 * @param driver the driver that runs it
 * @param overlayIpv6 its address, retained until it is deleted; empty for a template
 * @param overheadBytes memory that the driver needs in addition to the VM's own
 */
public record VmPlace(String nodeId, String driver, String overlayIpv6, long overheadBytes) {}
