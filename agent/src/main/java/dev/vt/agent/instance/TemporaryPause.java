package dev.vt.agent.instance;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses an instance's VM for a limited time while its disks are copied. The instance's phase does not change;
 * {@link Phase#PAUSED} is only for pauses that a user requests. Used by the instance's thread; any thread may call
 * {@link #isActive}.
 */
final class TemporaryPause {
    private static final Logger log = LoggerFactory.getLogger(TemporaryPause.class);

    private final String instanceId;
    private final Supplier<VmDriver> driver;
    private volatile @Nullable Handle hold;

    /** The handle of one pause, compared by identity. */
    static final class Handle {
        private final Instant until;

        private Handle(Instant until) {
            this.until = until;
        }
    }

    /** @param driver returns the driver that currently owns the VM */
    TemporaryPause(String instanceId, Supplier<VmDriver> driver) {
        this.instanceId = instanceId;
        this.driver = driver;
    }

    boolean isActive() {
        return hold != null;
    }

    boolean isHeldBy(Handle holder) {
        return hold == holder;
    }

    /** Returns when the pause must end, or {@link Instant#MAX} if there is none. */
    Instant until() {
        Handle current = hold;
        return current == null ? Instant.MAX : current.until;
    }

    /** Pauses the VM. Returns empty on failure. */
    Optional<Handle> begin(Instant until) {
        try {
            driver.get().pause(instanceId);
        } catch (VmDriverException e) {
            log.warn("could not pause vm instance={} detail={}", instanceId, e.detail(), e);
            return Optional.empty();
        }
        Handle begun = new Handle(until);
        hold = begun;
        return Optional.of(begun);
    }

    /** Resumes the VM. On failure, kills it and returns false, because nothing else would resume it. */
    boolean end() {
        hold = null;
        try {
            driver.get().resume(instanceId);
            return true;
        } catch (VmDriverException e) {
            log.warn("could not resume vm instance={} detail={}", instanceId, e.detail(), e);
            driver.get().kill(instanceId);
            return false;
        }
    }

    /** Ends the pause without resuming, because the VM no longer exists or a migration has taken it over. */
    void forget() {
        hold = null;
    }
}
