package dev.vt.agent.diskjob;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives storage code access to the guests that use its disks. Thread-safe. */
public interface GuestAccess {
    /** Returns the channel of an instance if it is open. */
    Optional<GuestChannel> channel(String instanceId);

    /**
     * Returns the ids of the VMs that have this volume attached, including VMs that have exited but are not yet
     * removed.
     */
    List<String> holders(String volumeId);

    /** Returns whether an instance cannot be paused for now: it is starting, stopping, migrating or paused for another copy. */
    boolean isBusy(String instanceId);

    /**
     * Pauses an instance's VM. Its actor resumes it after the limit, or earlier if the instance must stop.
     *
     * @return empty if no VM is running
     */
    Optional<Pause> pause(String instanceId, Duration limit) throws InterruptedException;

    /** Returns the volume operations of an instance's driver, if the host mounts its volumes. */
    default Optional<HostVolumes> hostVolumes(String instanceId) {
        return Optional.empty();
    }

    /** Returns the instances of an environment on this node that have an open channel. */
    default Map<WorkloadSpec, GuestChannel> guestsOf(String envId) {
        return Map.of();
    }

    /** Returns a volume as a disk of an instance, if its workload is running. */
    default Optional<AttachedDisk> attachedDisk(String instanceId, String volumeId) {
        return Optional.empty();
    }

    /**
     * A disk of a running instance.
     *
     * @param index its position in the VM's spec
     */
    record AttachedDisk(VmDriver driver, GuestChannel channel, int index, boolean readOnly) {}

    /** The handle of a paused VM. */
    interface Pause {
        /**
         * Resumes the VM.
         *
         * @return whether it stayed paused until this call
         */
        boolean end() throws InterruptedException;
    }
}
