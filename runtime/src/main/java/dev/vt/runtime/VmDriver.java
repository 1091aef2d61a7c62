package dev.vt.runtime;

import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Manages the lifecycle of virtual machines. Calls block, are keyed by {@link VmSpec#id()} and are idempotent. Calls
 * for different VMs may be concurrent, but there is at most one per VM at a time, because the agent's actor owns the
 * VM.
 *
 * <pre>
 * absent -create→ created -start→ running ⇄pause/resume paused; any -kill→ stopped; any -destroy→ absent
 * absent -restore→ paused
 * </pre>
 *
 * <p>Operations that instances do not need are declared last and may be unsupported; see {@link Capability}.
 */
public interface VmDriver extends AutoCloseable {
    /** {@code firecracker}, {@code qemu}, {@code container} or {@code sim}. */
    String name();

    /** Returns the result of the self-test. A driver that cannot boot the kernel bundle is unusable and reports why. */
    DriverFacts selfTest();

    /** The kind of host device that connects a VM to the network. */
    enum NetworkDevice {
        /** A tap of the host, opened by the VMM. */
        TAP,
        /** One end of a veth pair, which is moved into the container; the host keeps the other. */
        VETH
    }

    /** Returns the kind of device that {@link VmSpec.Nic#tap()} names. */
    default NetworkDevice networkDevice() {
        return NetworkDevice.TAP;
    }

    /** Returns the volume operations of a driver whose volumes the host mounts; empty if guests mount their own. */
    default Optional<HostVolumes> hostVolumes() {
        return Optional.empty();
    }

    /**
     * Returns the uid that must own this VM's tap and reserves it until {@link #destroy}; empty if the driver uses no
     * tap.
     */
    OptionalInt tapOwner(String vmId);

    /**
     * absent → created; no guest code runs. Repeating the call with the same spec does nothing; a different spec fails
     * with {@code PERMANENT}.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code disk_busy} if another process has locked one of
     *     its exclusive disks
     */
    void create(VmSpec spec);

    /** created → running, within 5 s. */
    void start(String vmId);

    /**
     * Returns the base snapshot for this shape, or empty if there is none that is compatible with this host. The shape
     * consists of the spec's kernel, vCPUs, memory, number and kind of devices, and {@link VmSpec.Disk#emptyBytes}.
     */
    Optional<BaseSnapshot> baseSnapshot(VmSpec shape);

    /**
     * Creates the base snapshot for this shape unless it exists, and verifies it with a trial restore. Blocks for about
     * as long as a cold boot; snapshots are created one at a time.
     *
     * @throws VmDriverException on failure; nothing is left behind
     */
    void takeBaseSnapshot(VmSpec shape) throws InterruptedException;

    /** Deletes a snapshot that turned out not to work, if it still exists. */
    void discard(BaseSnapshot snapshot);

    /**
     * absent → paused, with the spec's own disks, network and channel; {@link #resume} starts it. The guest keeps the
     * identity of {@code snapshot} until {@link dev.vt.runtime.channel.GuestChannel#openRestored} assigns its own.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code snapshot} if the restore fails. The snapshot is
     *     discarded and the VM is absent. The uid from {@link #tapOwner} stays reserved, so the same spec can be
     *     created once its empty disk has been recreated
     */
    void restore(BaseSnapshot snapshot, VmSpec spec);

    /**
     * The id prefix of standby VMs. {@link #adopt} destroys them, because the pool that owned them no longer exists.
     */
    String STANDBY_PREFIX = "standby_";

    /**
     * absent → paused: restores a standby VM ({@link Capability#STANDBY}). It has the state of the base snapshot and a
     * network device, but no tenant data, and its guest has already sent HELLO. Blocks for about as long as a restore
     * and a handshake.
     *
     * @param spec its id starts with {@link #STANDBY_PREFIX}; only the number and kind of its disks matter
     * @throws VmDriverException {@code TRANSIENT} with detail {@code snapshot}; the VM is absent and the snapshot is
     *     discarded
     */
    default void restoreStandby(BaseSnapshot snapshot, VmSpec spec) throws InterruptedException {
        throw unsupported(Capability.STANDBY);
    }

    /**
     * Turns a standby VM into the VM of this spec. It is paused and gets its identity as after
     * {@link #restore(BaseSnapshot, VmSpec)}, and the standby id ceases to exist. The VM keeps its uid, so any uid that
     * {@link #tapOwner} reserved for the new id is released.
     *
     * @param spec of the same shape, with the real disks; its tap is the standby VM's, possibly renamed
     * @throws VmDriverException {@code TRANSIENT} if the standby VM has exited or a disk is busy ({@code disk_busy});
     *     both VMs are then absent
     */
    default void takeStandby(String standbyId, VmSpec spec) {
        throw unsupported(Capability.STANDBY);
    }

    /** any → stopped, without the guest's help. Takes at most 2 s, plus the time to flush {@link HostVolumes}. */
    void kill(String vmId);

    /** running → paused. */
    void pause(String vmId);

    /** paused → running. */
    void resume(String vmId);

    /**
     * Opens the byte stream to the guest's control port. A VM has one open stream at a time; closing it does not affect
     * the VM. May be called concurrently with other calls for the VM.
     */
    ByteChannelPair control(String vmId) throws IOException;

    /** The newest console bytes of this boot, at most 256 KiB; never blocks the guest. */
    byte[] console(String vmId);

    VmStats stats(String vmId);

    VmState state(String vmId);

    /** Waits until the VM's process has exited. Returns false on timeout. */
    boolean awaitExit(String vmId, Duration timeout) throws InterruptedException;

    /** Whether the host killed the VM for using more memory than its limit; meaningful until {@link #destroy}. */
    boolean outOfMemory(String vmId);

    /**
     * Returns the live process whose death ends the VM; empty if the VM has none. It works before {@link #adopt}, and
     * concurrently with other calls for the VM.
     */
    default Optional<ProcessIdentity> process(String vmId) {
        return Optional.empty();
    }

    /** Takes over the VMs that an earlier agent process left running, using the state saved on disk. */
    List<VmState> adopt();

    List<VmState> list();

    /**
     * Removes every process, file, mount, cgroup and tap that the driver created for this VM. Does nothing if there are
     * none.
     */
    void destroy(String vmId);

    // ---- optional operations: each fails with UNSUPPORTED unless selfTest() lists its Capability

    /**
     * Saves a VM into a new directory. The VM returns to its previous phase, also on failure, which leaves no
     * directory. The guest is paused while its memory is written and its writable disks are copied; copying is brief on
     * file systems with reflinks. {@code FULL} needs a running or paused VM ({@link Capability#FULL_SNAPSHOT});
     * {@code DISK} works in any phase ({@link Capability#DISK_SNAPSHOT}).
     *
     * @param target must not exist; its parent must, with free space for the memory and the disks
     * @throws VmDriverException {@code snapshot}
     */
    default VmSnapshot snapshot(String vmId, VmSnapshot.Contents contents, Path target) {
        throw unsupported(contents == VmSnapshot.Contents.FULL ? Capability.FULL_SNAPSHOT : Capability.DISK_SNAPSHOT);
    }

    /**
     * absent → paused, from a {@code FULL} snapshot, with the spec's own disks, network and channel. The caller first
     * fills each writable disk from {@link VmSnapshot#disks()}, using its storage pool or
     * {@link dev.vt.runtime.host.DiskCopy}. After {@link #resume},
     * {@link dev.vt.runtime.channel.GuestChannel#openRestored} must give the guest a new identity, entropy and the
     * time. To restore a {@code DISK} snapshot, {@link #create} a VM with such disks.
     *
     * @throws VmDriverException permanent, {@code snapshot}, if the snapshot was taken with a different CPU, driver,
     *     memory size or devices; the VM is absent, and the uid from {@link #tapOwner} stays reserved until
     *     {@link #destroy}
     */
    default void restore(VmSnapshot snapshot, VmSpec spec) {
        throw unsupported(Capability.FULL_SNAPSHOT);
    }

    /**
     * running → paused: writes the VM's spec, memory and device state, but not its disks. The caller then destroys the VM, or
     * resumes it and discards the state.
     *
     * @throws IOException also if {@code state} throws, which is how a caller cancels; the VM can be resumed
     */
    default void suspend(String vmId, OutputStream state) throws IOException, InterruptedException {
        throw unsupported(Capability.SUSPEND);
    }

    /**
     * absent → paused, from the output of {@link #suspend}. The guest keeps its identity. Its disks must be unchanged, and its tap
     * must exist. Reads {@code state} to its end.
     *
     * @throws IOException also if the VMM has changed since; the VM is absent
     */
    default void wake(String vmId, InputStream state) throws IOException, InterruptedException {
        throw unsupported(Capability.SUSPEND);
    }

    /**
     * Creates a VM with copies of another VM's writable disks, matched by position. The source {@code vmId} must be
     * created, paused or stopped, and stays so. The new VM is in phase created and boots with its own identity.
     *
     * @throws VmDriverException on failure; the new VM is absent
     */
    default void clone(String vmId, VmSpec spec) {
        throw unsupported(Capability.CLONE);
    }

    /**
     * Asks a running guest to shut down by pressing its power button. For guests without vt's init, which is stopped
     * with {@link dev.vt.runtime.channel.GuestChannel#stop}.
     */
    default void pressPowerButton(String vmId) {
        throw unsupported(Capability.POWER_BUTTON);
    }

    /**
     * Attaches to the serial port of a VM that boots by firmware ({@link Capability#FIRMWARE_BOOT}). The input starts
     * with the guest's unread output, at most the newest 256 KiB. One reader at a time; closing the pair does not close
     * the port.
     */
    default ByteChannelPair serial(String vmId) throws IOException {
        throw unsupported(Capability.FIRMWARE_BOOT);
    }

    /**
     * Connects to the VNC server of a VM with {@link VmSpec.Peripherals}. It asks for no password. May be called concurrently with other calls for the VM.
     *
     * @return empty if the VM has no display
     */
    default Optional<ByteChannelPair> display(String vmId) throws IOException {
        return Optional.empty();
    }

    /** Returns empty unless the VM has {@link VmSpec.Peripherals}. It may be used concurrently with other calls for the VM. */
    default Optional<GuestAgent> guestAgent(String vmId) {
        return Optional.empty();
    }

    /** Removes the ISO, if there is one, even if the guest has locked the drive. May be called concurrently with other calls for the VM. */
    default void eject(String vmId) throws IOException {}

    /** Whether a stopped VM was powered off by its guest; meaningful until {@link #destroy}. */
    default boolean poweredOff(String vmId) {
        return false;
    }

    /**
     * Notifies a running or paused guest that a disk has grown, extending the file if necessary. May be called
     * concurrently with other calls for the VM.
     *
     * @param disk the 0-based index in the spec
     * @param bytes at least the current size
     */
    default void growDisk(String vmId, int disk, long bytes) {
        throw unsupported(Capability.GROW_DISK);
    }

    /**
     * Changes the vCPUs and memory of a running guest. Where this is unsupported, stop the VM and recreate it with a
     * new spec.
     */
    default void resize(String vmId, int vcpus, long memoryBytes) {
        throw unsupported(Capability.RESIZE);
    }

    /** Hot-plugs a disk into a running or paused VM and appends it to the VM's spec. */
    default void attachDisk(String vmId, VmSpec.Disk disk) {
        throw unsupported(Capability.HOT_DISK);
    }

    /**
     * Removes a disk that {@link #attachDisk} added. The guest must release it, so unmount it first.
     *
     * @throws VmDriverException {@code TRANSIENT} with detail {@code disk_busy} if the guest does not; the disk stays
     *     attached
     */
    default void detachDisk(String vmId, Path disk) {
        throw unsupported(Capability.HOT_DISK);
    }

    /**
     * Live-migrates a running VM and its writable disks to {@link #migrateFrom} on another host. Returns once the
     * target has confirmed that it has everything; the VM is then paused on both sides. The caller must
     * {@link #destroy} it on one side before it calls {@link #resume} on the other, so that it never runs twice. On
     * failure the VM keeps running here, and the target's copy must not be resumed.
     *
     * @param target a connection to the other node, which the caller provides and closes
     * @throws VmDriverException {@code migration}
     */
    default Migration migrateTo(String vmId, ByteChannelPair target) {
        throw unsupported(Capability.LIVE_MIGRATION);
    }

    /**
     * absent → paused: receives the VM that {@link #migrateTo} sends. The VM keeps its id, boot id and guest identity;
     * connect with {@link dev.vt.runtime.channel.GuestChannel#open} and set its clock.
     *
     * @param spec the same machine as at the source, with this node's tap and disks (of the same size, with any
     *     content)
     * @throws VmDriverException {@code migration}; the VM is absent, and the uid from {@link #tapOwner} stays reserved
     *     until {@link #destroy}
     */
    default void migrateFrom(VmSpec spec, ByteChannelPair source) {
        throw unsupported(Capability.LIVE_MIGRATION);
    }

    private VmDriverException unsupported(Capability capability) {
        return new VmDriverException(
                VmDriverException.Kind.UNSUPPORTED,
                capability.word(),
                "driver " + name() + " does not support " + capability.word() + " on this node",
                null);
    }

    /** Releases the driver's resources without affecting any VM: VMs outlive the agent. */
    @Override
    void close();
}
