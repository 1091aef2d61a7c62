package dev.vt.control.cluster.backupstore;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.util.Set;

/**
 * Marks a restored cluster as a copy that must not affect the original: it only reads the backup stores, and runs no jobs. The mark is part of the
 * log, and is never removed.
 */
public final class Rehearsal {
    private static final String KIND = "recovery";
    private static final String KEY = "rehearsal";

    /** These bring workloads back and act only within the copy. A reconciler that is not listed does not run. */
    public static final Set<String> RECONCILERS = Set.of(
            "certificates",
            "databases",
            "deploy-controller",
            "edge-monitor",
            "exec-reaper",
            "gossip-keys",
            "lost-nodes",
            "node-monitor",
            "pool-inventories",
            "recovery",
            "recovery-audit",
            "scheduler",
            "vm-operations",
            "vm-scheduler");

    private Rehearsal() {}

    public static SideOperation mark() {
        return new SideOperation.Put(KIND, KEY, Json.bytes(Json.object()), null);
    }

    public static boolean isOn(StateReader state) {
        return state.side(KIND, KEY).isPresent();
    }

    public static Problem refusal() {
        return Problem.of(
                        ErrorCode.INVALID_STATE, "this cluster is the rehearsal of a restore, so it writes no backups")
                .withHint("run the command on the original cluster");
    }
}
