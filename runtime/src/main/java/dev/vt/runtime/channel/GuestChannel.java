package dev.vt.runtime.channel;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.SavedGuest;
import dev.vt.runtime.VolumeBinds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The control channel of one VM, opened and closed by the VM's owner. Thread-safe. It reads and writes on its own
 * virtual threads; see the package description.
 */
public interface GuestChannel extends AutoCloseable {
    /** The protocol version of the host side. */
    int PROTOCOL = 1;

    /**
     * The placeholder UUID of the persistent disk that holds a VM's writes over its image. Its real UUID is not used,
     * because a copy of such a disk has the UUID of the original.
     */
    String KEPT_DISK = "00000000-0000-0000-0000-000000000000";

    /**
     * Sends SYNC and waits for the guest's HELLO. On failure the transport is closed.
     *
     * @param instanceId with {@code bootId}, the identity that HELLO must report
     * @param epoch identifies this host process in the guest's log; increases with each agent start
     * @param deadline the timeout of the handshake
     * @throws ChannelException {@code HANDSHAKE}, {@code INIT_PROTOCOL} or {@code LOST}
     */
    static GuestChannel open(
            ByteChannelPair transport,
            String instanceId,
            String bootId,
            long epoch,
            Duration deadline,
            GuestEvents events)
            throws InterruptedException {
        return HostChannel.open(transport, instanceId, bootId, epoch, deadline, events, HostChannel.PING_PERIOD);
    }

    /**
     * Like {@link #open}, for a restored and running guest. It first sends fresh entropy, the time and the new
     * identity, in this order, so that copies of one snapshot share none of them.
     *
     * @param deadline the timeout of the handshake, and separately of the identity message
     * @throws ChannelException also {@code HANDSHAKE} if the guest rejects the identity
     */
    static GuestChannel openRestored(
            ByteChannelPair transport,
            SavedGuest snapshot,
            RestoredIdentity identity,
            long epoch,
            Duration deadline,
            GuestEvents events)
            throws InterruptedException {
        return HostChannel.openRestored(transport, snapshot, identity, epoch, deadline, events);
    }

    /** The newest HELLO. */
    GuestHello hello();

    /**
     * Sends the config and waits until init has validated all of it.
     *
     * @throws ChannelException {@code CONFIG_INVALID} with init's message, or {@code LOST}
     */
    void configure(GuestConfig config, Duration timeout) throws InterruptedException;

    /** Asks init to stop the workload with the config's signal, kill what is left after {@code grace}, and power off. */
    void stop(Duration grace);

    /**
     * Sends a signal to the workload's process group.
     *
     * @param signal {@code TERM INT HUP QUIT USR1 USR2}
     */
    void signal(String signal);

    /**
     * Corrects the guest's clock in the background, now and then every minute while the channel is open. Call it again
     * whenever the VM resumes, because a paused guest's clock stops. A container's clock is the host's and is never set.
     */
    void syncClock();

    /**
     * Corrects the guest's clock and waits until that is done.
     *
     * @throws ChannelException {@code LOST} if there is no reply
     */
    void correctClock() throws InterruptedException;

    /** @throws ChannelException {@code LOST} if there is no reply */
    GuestActivity activity(Duration timeout) throws InterruptedException;

    /**
     * Asks init to flush and freeze a volume's file system. It stays frozen until {@link #thaw}, or until init thaws it
     * after {@code thawAfter}.
     *
     * @param fsUuid of a volume in the config, or {@link #KEPT_DISK}
     * @param thawAfter at most {@link GuestHello#maxFreeze}, counted from when init receives the request
     * @param timeout for the reply; the file system may still freeze after a timeout, so thaw it
     * @return whether init froze it
     * @throws ChannelException {@code LOST} if there is no reply
     */
    boolean freeze(String fsUuid, Duration thawAfter, Duration timeout) throws InterruptedException;

    /** Returns whether {@link #freeze} covers the file systems on all disks, not only the named one. */
    default boolean freezesAllDisks() {
        return false;
    }

    /** Returns the state of the QEMU guest agent; empty for a guest that runs vt's init. */
    default Optional<GuestAgent.State> guestAgent() {
        return Optional.empty();
    }

    /** Ends a {@link #freeze}, including one that is still pending. */
    void thaw(String fsUuid);

    /** Asks the server of shared volumes to admit one boot of a client. Returns false if it does not serve them now. */
    default boolean share(String address, String bootId, List<VolumeBinds.Share> shares, Duration timeout)
            throws InterruptedException {
        return false;
    }

    /** Reports to the server of shared volumes or to a client that its peer at this address no longer runs. */
    default void endShare(String address) {}

    /**
     * Asks init to grow a volume's mounted file system, after its device was extended. Idempotent.
     *
     * @throws ChannelException {@code LOST} if there is no reply; init may still complete the request
     */
    Growth growFileSystem(String fsUuid, long bytes, Duration timeout) throws InterruptedException;

    /** The result of {@link #growFileSystem}. */
    enum Growth {
        DONE,
        /** Init is growing a file system, or its workload is not running. */
        BUSY,
        /** This init grows file systems only when it mounts them. */
        UNSUPPORTED,
        /** The workload's log has the cause. */
        FAILED
    }

    /**
     * Suspends the workload and every exec session for a snapshot with memory, so that a guest restored from it gets
     * its own identity and entropy before the workload resumes. The hold ends with {@link #release}, with a new
     * identity, or after {@code releaseAfter}.
     *
     * @param releaseAfter at most 10 min, and long enough for the handshake with a restored guest
     * @return false if init could not suspend them; nothing is then held
     */
    boolean hold(Duration releaseAfter, Duration timeout) throws InterruptedException;

    /** Ends a {@link #hold}, if there is one. */
    void release();

    /** Mixes at least 32 random bytes into the guest kernel's entropy pool. */
    void reseed(byte[] entropy);

    /**
     * Makes a restored guest without an identity run a trial start that leaves no state behind.
     *
     * @return false if it failed or is unsupported; the real start still works, but is slower
     */
    boolean rehearse(Duration timeout) throws InterruptedException;

    /**
     * Starts a command in the guest. A program that cannot be run is not an error here: the session exits with code 126
     * or 127.
     *
     * @throws ChannelException {@code STREAM_RESET} with detail {@code busy} or {@code not_running}
     */
    ExecSession openExec(ExecRequest request, Duration timeout) throws InterruptedException;

    /**
     * Connects to a TCP port in the guest. Closing the pair's output sends end of file.
     *
     * @throws ChannelException {@code STREAM_RESET} with detail {@code refused} or {@code timeout}
     */
    ByteChannelPair openForward(int port, Duration timeout) throws InterruptedException;

    /**
     * Queries which addresses a TCP port is bound to, without connecting to it.
     *
     * @throws ChannelException {@code LOST} if there is no reply
     */
    ListenerScope listener(int port, Duration timeout) throws InterruptedException;

    /** Returns init's own log as at most 1 MiB of JSON lines. It contains names and codes, never values. */
    byte[] initLog(Duration timeout) throws InterruptedException;

    /** Whether the channel is usable now. Also false during a resync. */
    boolean isOpen();

    /** Disconnects without stopping anything in the guest. {@link GuestEvents#lost} is still called. */
    @Override
    void close();
}
