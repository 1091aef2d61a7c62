package dev.vt.runtime;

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
        long overheadBytes) {
    public DriverFacts {
        capabilities = List.copyOf(capabilities);
    }

    public boolean can(Capability capability) {
        return capabilities.contains(capability.word());
    }
}
