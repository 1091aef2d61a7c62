package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.framework.http.Checks;
import dev.vt.kernel.lease.Fencing;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The field {@code ha} of a request that creates or updates a VM. An absent value stays unchanged. */
public record HaRequest(@Nullable String mode, @Nullable String fencing) {
    /** The schedule that a highly available VM gets if it has none. */
    public static final BackupSchedule DEFAULT_BACKUPS = new BackupSchedule(300, BackupSchedule.DEFAULT_KEEP);

    /** Returns the fencing after this request; null if high availability is off. Throws if the request is invalid. */
    public @Nullable Fencing appliedTo(@Nullable Fencing old) {
        boolean on = mode == null ? old != null : mode.equals("restart");
        Checks checks = new Checks();
        if (mode != null) {
            checks.oneOf("/ha/mode", mode, Set.of("off", "restart"));
        }
        if (fencing != null) {
            checks.oneOf("/ha/fencing", fencing, Set.of("self", "device", "manual"))
                    .that(on, "/ha/fencing", "requires the mode restart (--ha restart)");
        }
        checks.done();
        if (!on) {
            return null;
        }
        return fencing == null ? Objects.requireNonNullElse(old, Fencing.SELF) : Fencing.of(fencing);
    }
}
