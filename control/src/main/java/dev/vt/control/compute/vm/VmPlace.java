package dev.vt.control.compute.vm;

/**
 * Where a VM lives from its first start on.
 *
 * @param nodeId that has its disk
 * @param driver that runs it there
 * @param overlayIpv6 its address, kept until it is deleted (network.md A4); empty: a template, which needs none
 * @param overheadBytes memory that the driver needs beside the VM's own
 */
public record VmPlace(String nodeId, String driver, String overlayIpv6, long overheadBytes) {}
