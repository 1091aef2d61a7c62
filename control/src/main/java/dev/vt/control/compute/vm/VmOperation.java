package dev.vt.control.compute.vm;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What is being done with a VM's disk: it takes a while, and a VM has one at a time (L1). A clone is one operation of two VMs.
 *
 * @param id {@code op_…}
 * @param snapshotId the one that is made, or that is read; null: the disk as it is now
 * @param sourceId of a VM that is being made: the VM or template whose disk it gets
 * @param targetId of a VM that is being cloned: the VM or template that gets its disk
 * @param nodeId of a VM that moves: where to
 */
public record VmOperation(
        String id,
        Kind kind,
        @Nullable String snapshotId,
        @Nullable String sourceId,
        @Nullable String targetId,
        @Nullable String nodeId) {
    /** What ids of templates begin with. */
    static final String TEMPLATE = "tpl";

    public enum Kind {
        SNAPSHOT,
        REVERT,
        CLONE,
        /** The VM itself is being made. */
        CREATE,
        MIGRATE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** @throws IllegalArgumentException for a word that is no kind */
        static Kind of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** Whether the node does it by this VM: a clone is the work of the VM that is cloned, whose guest is held still for it. */
    boolean isWorkOfThisVm() {
        return sourceId == null || sourceId.startsWith(TEMPLATE + "_");
    }

    static VmOperation snapshot(String id, String snapshotId) {
        return new VmOperation(id, Kind.SNAPSHOT, snapshotId, null, null, null);
    }

    static VmOperation revert(String id, String snapshotId) {
        return new VmOperation(id, Kind.REVERT, snapshotId, null, null, null);
    }

    static VmOperation clone(String id, @Nullable String snapshotId, String targetId) {
        return new VmOperation(id, Kind.CLONE, snapshotId, null, targetId, null);
    }

    static VmOperation create(String id, String sourceId) {
        return new VmOperation(id, Kind.CREATE, null, sourceId, null, null);
    }

    static VmOperation migrate(String id, String nodeId) {
        return new VmOperation(id, Kind.MIGRATE, null, null, null, nodeId);
    }
}
