package dev.vt.runtime;

import dev.vt.kernel.GuestCpus;
import dev.vt.kernel.VmmLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a driver's self-test, which placement relies on.
 *
 * @param isolation {@code vm}, {@code namespaces (weak)} or {@code none}
 * @param accelerator {@code kvm}, {@code tcg} or {@code none}
 * @param acceleratorReason why a faster accelerator is not used; null if this is the fastest
 * @param unusableReason why the driver cannot run on this host; null if it can
 * @param capabilities published names of {@link Capability}
 * @param cpus what its guests see; null if it does not migrate running guests between real CPUs
 */
public record DriverFacts(
        String driver,
        String version,
        String isolation,
        String accelerator,
        @Nullable String acceleratorReason,
        @Nullable String unusableReason,
        List<String> capabilities,
        int maxDisks,
        long overheadBytes,
        @Nullable GuestCpus cpus) {
    public DriverFacts {
        capabilities = List.copyOf(capabilities);
    }

    /** Creates the facts of a driver that does not describe its guests' CPUs. */
    public DriverFacts(
            String driver,
            String version,
            String isolation,
            String accelerator,
            @Nullable String acceleratorReason,
            @Nullable String unusableReason,
            List<String> capabilities,
            int maxDisks,
            long overheadBytes) {
        this(
                driver,
                version,
                isolation,
                accelerator,
                acceleratorReason,
                unusableReason,
                capabilities,
                maxDisks,
                overheadBytes,
                null);
    }

    /** Returns the host memory that a guest of this size needs, including the driver's overhead. */
    public long hostBytes(long guestBytes) {
        return guestBytes + overheadBytes + VmmLimits.pageTableBytes(driver, guestBytes);
    }

    public boolean can(Capability capability) {
        return capabilities.contains(capability.word());
    }
}
