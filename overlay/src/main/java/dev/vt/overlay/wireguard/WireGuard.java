package dev.vt.overlay.wireguard;

/**
 * A WireGuard device on this host. Calls block for milliseconds. Not thread-safe.
 *
 * <p>The device outlives the process that created it, so traffic continues while an agent is replaced.
 */
public interface WireGuard {
    /** Returns {@code kernel} or {@code userspace}. */
    String kind();

    /**
     * Creates the device unless it exists. A new device is up, without addresses or peers.
     *
     * @param mtu the size of an inner packet in bytes, 1280 to 9000
     * @return whether the device was created, and therefore has no configuration
     * @throws WireGuardException if it cannot be created
     */
    boolean ensure(int mtu) throws InterruptedException;

    /** @throws WireGuardException if the device is missing or does not respond */
    DeviceState state();

    /**
     * Applies a change. It is not atomic: a failure may leave it partly applied.
     *
     * @throws WireGuardException if the device is missing or rejects the change
     */
    void apply(DeviceChange change);

    /** Removes the device and stops its process, if they exist. */
    void remove();
}
