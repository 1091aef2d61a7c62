package dev.vt.control.storage.orphan;

import dev.vt.control.compute.instance.RestoredInstances;
import dev.vt.control.compute.vm.RestoredVms;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vmdisk.RestoredDisks;
import dev.vt.control.storage.volume.RestoredVolumes;
import dev.vt.control.transport.machineapi.Sources;

/**
 * The resources that a recovery compares with the reports of the nodes.
 *
 * @param plannedVms the VMs that the log assigns to a node, including copies that the node must receive or delete
 */
public record Workloads(
        Vms vms,
        RestoredVms restoredVms,
        Sources.StandaloneVms plannedVms,
        RestoredInstances instances,
        RestoredVolumes volumes,
        RestoredDisks disks) {}
