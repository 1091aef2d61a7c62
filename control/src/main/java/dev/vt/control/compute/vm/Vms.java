package dev.vt.control.compute.vm;

import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jdbi.v3.core.Handle;

/** What other nouns may know of VMs. Thread-safe. */
public final class Vms {
    /** The feature level that knows VMs (S25). */
    private static final int LEVEL = 3;

    private final StateReader state;
    private final IntSupplier featureLevel;

    public Vms(StateReader state, IntSupplier featureLevel) {
        this.state = state;
        this.featureLevel = featureLevel;
    }

    /** Whether every server understands VMs. */
    boolean supported() {
        return featureLevel.getAsInt() >= LEVEL;
    }

    static Problem unsupported() {
        return Problem.of(ErrorCode.NOT_SUPPORTED, "not every server knows VMs yet")
                .withHint("finish the upgrade of the servers");
    }

    /** Also one that was deleted. */
    public Optional<Vm> find(String id) {
        return state.read(handle -> find(handle, id));
    }

    static Optional<Vm> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM vms WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Vm.of(row))
                .findOne();
    }

    /** Those that wait for a node, the largest first (K6). */
    List<Vm> waiting() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM vms WHERE status = 'scheduling' ORDER BY memory_bytes DESC, id")
                .map((row, context) -> Vm.of(row))
                .list());
    }

    /** Those whose disk is on a node, by id; within the caller's transaction. */
    static List<Vm> on(Handle handle, String nodeId) {
        return handle.createQuery("SELECT * FROM vms WHERE node_id = :node AND status <> 'deleted' ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> Vm.of(row))
                .list();
    }

    /**
     * A VM that has an address.
     *
     * @param running whether its name resolves to it
     * @param nodeId that has it: another one than the address is of, if it moved
     */
    public record Member(String vmId, String name, String address, boolean running, String nodeId) {}

    /** All that have an address if one of them is on this node, by id, else none: they reach each other. Within the caller's transaction. */
    public static List<Member> beside(Handle handle, String nodeId) {
        return handle.createQuery("""
            SELECT id, name, overlay_ipv6, status = 'running', node_id FROM vms
            WHERE node_id IS NOT NULL AND deleted_at IS NULL AND NOT template
              AND EXISTS (SELECT 1 FROM vms here WHERE here.node_id = :node AND here.deleted_at IS NULL
                AND NOT here.template)
            ORDER BY id\
            """)
                .bind("node", nodeId)
                .map((row, context) -> new Member(
                        row.getString(1), row.getString(2), row.getString(3), row.getBoolean(4), row.getString(5)))
                .list();
    }
}
