package dev.vt.control.compute.vm.state;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import org.jspecify.annotations.Nullable;

/** The reasons why a VM is not where a restored log expects it. */
public final class VmAbsence {
    /** The reason code of a VM that was found on another node than the log says. */
    public static final String MOVED = "moved_since_backup";

    /** The reason code of a VM that no node has reported. */
    public static final String MISSING = "missing_after_restore";

    private VmAbsence() {}

    /** Whether a VM with this reason code is not on the node that the log names. */
    public static boolean isAway(@Nullable String reasonCode) {
        return MOVED.equals(reasonCode) || MISSING.equals(reasonCode);
    }

    static Problem moved(String name) {
        return Problem.of(
                        ErrorCode.VM_STATE, "VM " + name + " moved to another node after the backup that was restored")
                .withHint("vt cluster orphans adopt " + name);
    }
}
