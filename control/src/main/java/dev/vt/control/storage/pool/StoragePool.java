package dev.vt.control.storage.pool;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.Subject;
import dev.vt.kernel.Json;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One pool of one node, with its usage.
 *
 * @param path null if a flag of the agent defines the pool
 * @param detail why it is degraded
 * @param freeBytes the free disk space that the node last reported; null if it reported none
 * @param volumesVersion the version of its {@code pool_usage} row; 0 if it has none
 */
public record StoragePool(
        String id,
        String nodeId,
        String nodeName,
        String name,
        @Nullable String path,
        String kind,
        String method,
        State state,
        @Nullable String detail,
        boolean isDefault,
        boolean disabled,
        long capacityBytes,
        @Nullable Long freeBytes,
        Users users,
        long volumesVersion) {
    /** The health of a pool. */
    public enum State {
        /** The node has not reported it yet. */
        PENDING,
        OK,
        FILLING,
        LOW,
        DEGRADED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What is stored in a pool, including deleted data that is not yet freed.
     *
     * @param vms the number of root disks of VMs and templates
     * @param bytes the sum of their sizes
     */
    public record Users(int volumes, int disks, int vms, long bytes) {
        static final Users NONE = new Users(0, 0, 0, 0);

        Users plus(Users other) {
            return new Users(volumes + other.volumes, disks + other.disks, vms + other.vms, bytes + other.bytes);
        }
    }

    /** @param percent a percentage of the capacity */
    public static boolean hasLessFree(@Nullable Long freeBytes, long capacityBytes, int percent) {
        return freeBytes != null && freeBytes / Math.max(1, percent) < capacityBytes / 100;
    }

    Optional<ActiveProblem> problem() {
        Subject subject = Subject.inCluster(Subject.Kind.POOL, id, name);
        String pool = "pool " + name + " on node " + nodeName;
        String code = "pool_" + state.word();
        String fix = "vt nodes pools list";
        return switch (state) {
            case PENDING, OK -> Optional.empty();
            case FILLING -> Optional.of(ActiveProblem.warning(code, subject, pool + " is filling up", detail, fix));
            case LOW -> Optional.of(ActiveProblem.error(code, subject, pool + " is almost full", detail, fix));
            case DEGRADED -> Optional.of(ActiveProblem.error(code, subject, pool + " is degraded", detail, fix));
        };
    }

    ObjectNode json() {
        ObjectNode out = Json.object()
                .put("id", id)
                .put("node_id", nodeId)
                .put("node_name", nodeName)
                .put("name", name)
                .put("path", path)
                .put("kind", kind)
                .put("method", method)
                .put("state", state.word())
                .put("detail", detail)
                .put("default", isDefault)
                .put("disabled", disabled)
                .put("capacity_bytes", capacityBytes)
                .put("allocated_bytes", users.bytes())
                .put("free_bytes", freeBytes)
                .put("used_bytes", freeBytes == null ? null : Long.valueOf(Math.max(0, capacityBytes - freeBytes)));
        out.putObject("users")
                .put("volumes", users.volumes())
                .put("disks", users.disks())
                .put("vms", users.vms());
        return out;
    }
}
