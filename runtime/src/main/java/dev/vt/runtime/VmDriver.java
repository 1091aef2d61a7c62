package dev.vt.runtime;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Makes and ends virtual machines. Calls block, are keyed by {@link VmSpec#id()} and idempotent; at most one call per VM at a
 * time (the agent's actor owns the VM), any number for different VMs.
 *
 * <pre>
 * absent -create→ created -start→ running ⇄pause/resume paused; any -kill→ stopped; any -destroy→ absent
 * absent -restore→ paused
 * </pre>
 *
 * <p>What an instance does not need is at the end, and may be unsupported: see {@link Capability}.
 */
public interface VmDriver extends AutoCloseable {
    /** {@code firecracker}, {@code qemu}, {@code container} or {@code sim}. */
    String name();

    /** What the self-test measured (RT13): a driver that could not boot the bundle reports why and is not usable. */
    DriverFacts selfTest();

    /** What a VM has its network by. */
    enum NetworkDevice {
        /** A tap of the host, opened by the VMM. */
        TAP,
        /** One end of a pair, which goes into the container; the host keeps the other. */
        VETH
    }

    /** What {@link VmSpec.Nic#tap()} names. */
    default NetworkDevice networkDevice() {
        return NetworkDevice.TAP;
    }

    /**
     * The uid that must own the tap of this VM, reserved for it until {@link #destroy}; empty if the driver has no use for
     * one.
     */
    OptionalInt tapOwner(String vmId);

    /**
     * absent → created; no guest code runs. The same spec again gives the same VM, another spec is {@code Permanent}.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code disk_busy} if another process has one of its exclusive disks
     */
    void create(VmSpec spec);

    /** created → running, within 5 s. */
    void start(String vmId);

    /**
     * The snapshot that a VM of this shape can start from; empty if there is none, or none that still fits this machine. Of the
     * spec, only kernel, vCPUs, memory, the number and kind of devices, and {@link VmSpec.Disk#emptyBytes} matter.
     */
    Optional<BaseSnapshot> baseSnapshot(VmSpec shape);

    /**
     * Makes the snapshot for VMs of this shape, unless there is one, and proves it by a restore. Blocks for about a cold boot; one is
     * made at a time.
     *
     * @throws VmDriverException nothing is left behind
     */
    void takeBaseSnapshot(VmSpec shape) throws InterruptedException;

    /** It turned out not to work: no VM starts from it again. Fine if it is gone. */
    void discard(BaseSnapshot snapshot);

    /**
     * absent → paused, with the spec's own disks, network and channel; {@link #resume} lets it run. What speaks then is {@code
     * snapshot}'s guest, until it is given its identity (RT36): see {@link
     * dev.vt.runtime.channel.GuestChannel#openRestored}.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code snapshot} if it cannot be restored: the snapshot is discarded,
     *     no VM is there, and what was reserved by {@link #tapOwner} stays, so that the same spec can be created once its empty
     *     disk is made anew
     */
    void restore(BaseSnapshot snapshot, VmSpec spec);

    /** What ids of standby VMs begin with: whoever adopts ends them, since nobody waits for them any more. */
    String STANDBY_PREFIX = "standby_";

    /**
     * absent → paused: a VM that waits to become another ({@link Capability#STANDBY}). It has what the base snapshot has, no tenant's byte, and a
     * network device; its guest has run and said HELLO. Blocks for about as long as a restore and a HELLO.
     *
     * @param spec its id begins with {@link #STANDBY_PREFIX}; of the disks, only number and kind matter
     * @throws VmDriverException {@code TRANSIENT} with detail {@code snapshot}: no VM is there, and the snapshot is discarded
     */
    default void restoreStandby(BaseSnapshot snapshot, VmSpec spec) throws InterruptedException {
        throw unsupported(Capability.STANDBY);
    }

    /**
     * The standby VM is the VM of this spec from now on, paused as after {@link #restore(BaseSnapshot, VmSpec)}, and gets an identity in the same
     * way; no VM has the standby's id any more. What {@link #tapOwner} reserved for the new id is given up: the uid comes with the VM.
     *
     * @param spec of the same shape, with the disks it shall have; its tap is the standby's, perhaps under another name
     * @throws VmDriverException {@code TRANSIENT} if the standby VM has ended, or a disk is busy ({@code disk_busy}): neither VM is there
     */
    default void takeStandby(String standbyId, VmSpec spec) {
        throw unsupported(Capability.STANDBY);
    }

    /** any → stopped, within 2 s, without the guest's help. */
    void kill(String vmId);

    /** running → paused. */
    void pause(String vmId);

    /** paused → running. */
    void resume(String vmId);

    /**
     * The byte stream to the guest's control port (runtime.md §8). One open stream per VM; closing it leaves the VM alone. May
     * overlap other calls for the VM.
     */
    ByteChannelPair control(String vmId) throws IOException;

    /** The newest console bytes of this boot, at most 256 KiB; never blocks the guest. */
    byte[] console(String vmId);

    VmStats stats(String vmId);

    VmState state(String vmId);

    /** Waits until the VM's process has ended; false if it still runs at the deadline. */
    boolean awaitExit(String vmId, Duration timeout) throws InterruptedException;

    /** Whether the host killed the VM for using more memory than its limit; meaningful until {@link #destroy}. */
    boolean outOfMemory(String vmId);

    /** Takes over VMs that an earlier process of this driver left running, from what it saved on disk (RT10). */
    List<VmState> adopt();

    List<VmState> list();

    /** Removes every process, file, mount, cgroup and tap it made for this VM; fine if there is none. */
    void destroy(String vmId);

    // ---- what only some can do: each needs its Capability in selfTest().capabilities(), else it is UNSUPPORTED

    /**
     * Saves a VM into a new directory and leaves it in the phase it was in; on failure also, and there is no directory. The guest
     * stands still for as long as it takes to write its memory and copy the disks it can write to, which is a moment where the file
     * system shares blocks. {@code FULL} needs a running or paused VM ({@link Capability#FULL_SNAPSHOT}), {@code DISK} takes any
     * phase ({@link Capability#DISK_SNAPSHOT}).
     *
     * @param target does not exist yet; its parent does, with room for the memory and the disks
     * @throws VmDriverException {@code snapshot}
     */
    default VmSnapshot snapshot(String vmId, VmSnapshot.Contents contents, Path target) {
        throw unsupported(contents == VmSnapshot.Contents.FULL ? Capability.FULL_SNAPSHOT : Capability.DISK_SNAPSHOT);
    }

    /**
     * absent → paused, from a {@code FULL} snapshot, with the spec's own disks, network and channel. The caller has made the disks:
     * each writable one with the content of {@link VmSnapshot#disks()}, by whatever its pool does best ({@link
     * dev.vt.runtime.host.DiskCopy} otherwise). After {@link #resume} the guest needs its new identity, entropy and time: {@link
     * dev.vt.runtime.channel.GuestChannel#openRestored}. From a {@code DISK} snapshot, {@link #create} a VM with such disks.
     *
     * @throws VmDriverException permanent, {@code snapshot}, for another machine than it was made on (CPU, driver, memory, devices);
     *     no VM is there, and what was reserved by {@link #tapOwner} stays until {@link #destroy}
     */
    default void restore(VmSnapshot snapshot, VmSpec spec) {
        throw unsupported(Capability.FULL_SNAPSHOT);
    }

    /**
     * A second VM with the disks of one that does not run: {@code vmId} is created, paused or stopped, and stays so; {@code spec} becomes
     * created, and boots as itself. Each writable disk of the spec gets the content of the first VM's disk in its place.
     *
     * @throws VmDriverException no second VM is there
     */
    default void clone(String vmId, VmSpec spec) {
        throw unsupported(Capability.CLONE);
    }

    /**
     * Asks a running guest to shut down, as by its power button: for those without an init of ours, which {@link
     * dev.vt.runtime.channel.GuestChannel#stop} asks.
     */
    default void pressPowerButton(String vmId) {
        throw unsupported(Capability.POWER_BUTTON);
    }

    /**
     * The serial line of a VM that boots by firmware ({@link Capability#FIRMWARE_BOOT}), both ways: what its guest wrote that nobody has read yet,
     * of that at most the newest 256 KiB, and what comes. One reader at a time; closing it leaves the line as it is.
     */
    default ByteChannelPair serial(String vmId) throws IOException {
        throw unsupported(Capability.FIRMWARE_BOOT);
    }

    /** Whether a VM that has stopped was switched off by its own guest; meaningful until {@link #destroy}. */
    default boolean poweredOff(String vmId) {
        return false;
    }

    /**
     * Tells a running or paused guest that a disk has grown; makes the file larger if it is not yet.
     *
     * @param disk its place in the spec, from 0
     * @param bytes not less than it has
     */
    default void growDisk(String vmId, int disk, long bytes) {
        throw unsupported(Capability.GROW_DISK);
    }

    /** Gives a running guest other vCPUs and memory. Where this is unsupported, a stopped VM is made anew with another spec. */
    default void resize(String vmId, int vcpus, long memoryBytes) {
        throw unsupported(Capability.RESIZE);
    }

    /** Adds a disk to a running or paused VM, after those it has; it is then part of its spec. */
    default void attachDisk(String vmId, VmSpec.Disk disk) {
        throw unsupported(Capability.HOT_DISK);
    }

    /**
     * Takes a disk away that {@link #attachDisk} added. The guest has to let go of it: unmount it before.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code disk_busy} if the guest does not; the disk stays
     */
    default void detachDisk(String vmId, Path disk) {
        throw unsupported(Capability.HOT_DISK);
    }

    /**
     * Sends a running VM, with the disks it can write to, to another machine's {@link #migrateFrom} while it goes on running. Returns once
     * the other side has confirmed that it has all of it: the VM is then paused on both. Now {@link #destroy} it on one side, and only then
     * {@link #resume} it on the other, whichever that is (cluster.md L3). On failure it runs on here as if nothing had been; what the other side has must not be resumed.
     *
     * @param target both directions of one connection, which the caller carries to the other node and closes
     * @throws VmDriverException {@code migration}
     */
    default Migration migrateTo(String vmId, ByteChannelPair target) {
        throw unsupported(Capability.LIVE_MIGRATION);
    }

    /**
     * absent → paused: takes what {@link #migrateTo} sends. The VM keeps its id, boot and guest; greet it with {@link
     * dev.vt.runtime.channel.GuestChannel#open} and set its clock.
     *
     * @param spec the same machine as at the source, with this node's disks (as large, any content) and tap
     * @throws VmDriverException {@code migration}; no VM is there, and what was reserved by {@link #tapOwner} stays until {@link #destroy}
     */
    default void migrateFrom(VmSpec spec, ByteChannelPair source) {
        throw unsupported(Capability.LIVE_MIGRATION);
    }

    private VmDriverException unsupported(Capability capability) {
        return new VmDriverException(
                VmDriverException.Kind.UNSUPPORTED,
                capability.word(),
                "driver " + name() + " has no " + capability.word() + " here",
                null);
    }

    /** Lets go without touching any VM: they outlive the agent (RT2). */
    @Override
    void close();
}
