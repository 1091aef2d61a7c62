package dev.vt.control.compute.policy;

import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.Policy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for placement policies: all of them, as one transaction saw them. Immutable. */
public final class Policies {
    private final Map<String, Policy> views = new HashMap<>();
    private final Map<String, AggregateKey> keys = new HashMap<>();

    private Policies(List<PlacementPolicy> policies) {
        for (PlacementPolicy policy : policies) {
            views.put(policy.name(), policy.view());
            keys.put(policy.name(), policy.key());
        }
    }

    public static Policies read(Handle handle) {
        return new Policies(handle.createQuery("SELECT * FROM placement_policies WHERE deleted_at IS NULL")
                .map((row, context) -> PlacementPolicy.of(row))
                .list());
    }

    /** @param name null for a workload without a policy */
    public Policy named(@Nullable String name) {
        return name == null ? Policy.NONE : views.getOrDefault(name, Policy.missing(name));
    }

    /** Whether any rule depends on where VMs are. */
    public boolean selectVms() {
        return views.values().stream().anyMatch(Policy::selectsVms);
    }

    /** Refuses the draft unless the policy exists when the batch is applied. */
    public void require(Draft draft, String name) {
        AggregateKey key = keys.get(name);
        if (key == null) {
            draft.refuse(missing(name));
        } else {
            draft.require(new Precondition.Alive(key), missing(name));
        }
    }

    private static Problem missing(String name) {
        return Problem.of(ErrorCode.NOT_FOUND, "placement policy " + name + " does not exist")
                .withHint("vt placement policies list");
    }

    /**
     * Returns the precondition that no VM has been placed or has started to move since this call. Without policies there is none: it is
     * not needed, and during an upgrade the cluster may have servers that cannot evaluate it.
     */
    public Optional<Precondition> vmsUnmoved(Handle handle) {
        return views.isEmpty()
                ? Optional.empty()
                : Optional.of(PolicyGuardProjection.unchanged(handle, PolicyGuardProjection.VM_LOCATIONS));
    }
}
