package dev.vt.control.compute.vm.state;

import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;

/**
 * The placement of a VM, assigned at its first start.
 *
 * @param nodeId the node that has its disk
 * @param driver the driver that runs it
 * @param overlayIpv6 its address, retained until it is deleted; empty for a template
 * @param overheadBytes memory that the driver needs in addition to the VM's own
 */
public record VmLocation(
        @Text(max = 64) String nodeId,
        @Text(max = 32) String driver,
        @Text(max = 45) String overlayIpv6,
        @Range(min = 0) long overheadBytes) {}
