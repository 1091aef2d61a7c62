package dev.vt.control.compute.vm.state;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A long-running operation on a VM's disk. A VM has at most one at a time. A clone is one operation that involves two
 * VMs.
 *
 * @param id {@code op_…}
 * @param snapshotId the snapshot that is created or read; null for the current disk
 * @param sourceId on a VM that is being created: the VM or template whose disk is copied
 * @param targetId on a VM that is being cloned: the VM or template that receives the copy
 * @param nodeId on a VM that is migrating: the target node
 * @param restore the parameters of a restore
 */
public record VmOperation(
        @JsonProperty("operation_id") @Ref("id") @Text(min = 4, max = 64)
        String id,

        Kind kind,

        @JsonInclude(NON_EMPTY) @Ref("id") @Text(min = 4, max = 64) @Nullable
        String snapshotId,

        @JsonInclude(NON_EMPTY) @Ref("id") @Text(min = 4, max = 64) @Nullable
        String sourceId,

        @JsonInclude(NON_EMPTY) @Ref("id") @Text(min = 4, max = 64) @Nullable
        String targetId,

        @JsonInclude(NON_EMPTY) @Ref("id") @Text(min = 4, max = 64) @Nullable
        String nodeId,

        @Nullable VmRestore restore) {
    /** The id prefix of templates. */
    public static final String TEMPLATE = "tpl";

    public enum Kind {
        SNAPSHOT,
        REVERT,
        CLONE,
        /** The VM is being created from the disk of another VM or a template. */
        CREATE,
        MIGRATE,
        RESTORE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Whether the node runs the operation as part of this VM's plan. A clone runs on its source VM, whose guest is
     * paused for the copy.
     */
    public boolean runsOnThisVm() {
        return sourceId == null || sourceId.startsWith(TEMPLATE + "_");
    }

    public static VmOperation snapshot(String id, String snapshotId) {
        return new VmOperation(id, Kind.SNAPSHOT, snapshotId, null, null, null, null);
    }

    public static VmOperation revert(String id, String snapshotId) {
        return new VmOperation(id, Kind.REVERT, snapshotId, null, null, null, null);
    }

    public static VmOperation clone(String id, @Nullable String snapshotId, String targetId) {
        return new VmOperation(id, Kind.CLONE, snapshotId, null, targetId, null, null);
    }

    public static VmOperation create(String id, String sourceId) {
        return new VmOperation(id, Kind.CREATE, null, sourceId, null, null, null);
    }

    public static VmOperation migrate(String id, String nodeId) {
        return new VmOperation(id, Kind.MIGRATE, null, null, null, nodeId, null);
    }

    static VmOperation restore(String id, VmRestore restore) {
        return new VmOperation(id, Kind.RESTORE, null, null, null, null, restore);
    }
}
