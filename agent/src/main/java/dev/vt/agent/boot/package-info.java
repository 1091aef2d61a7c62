/**
 * Booting a VM: from a workload to a running, configured guest.
 *
 * <p>A {@link dev.vt.agent.boot.BootJob} performs one boot. It takes over a standby VM ({@link
 * dev.vt.agent.boot.StandbyVms}) if one fits, otherwise restores a base snapshot ({@link
 * dev.vt.agent.boot.SnapshotStarts}), and otherwise boots cold. It acquires images, secrets, disks, volumes and network
 * devices through the interfaces in {@link dev.vt.agent.boot.BootResources}, which other packages implement.
 *
 * <p><b>Architecture Invariant:</b> this package persists no state and reports nothing to servers. The owner of the
 * instance ({@code dev.vt.agent.instance}) decides when to boot and releases the resources afterwards.
 */
@NullMarked
package dev.vt.agent.boot;

import org.jspecify.annotations.NullMarked;
