package dev.vt.control.compute.vm.guest;

import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Deletes the user data that no VM or template refers to. */
public final class UserDataShredder implements Reconciler {
    private static final int BATCH_SIZE = 500;

    private final StateReader state;
    private final SystemMutations system;
    private final UserDataVault vault;

    public UserDataShredder(StateReader state, SystemMutations system, UserDataVault vault) {
        this.state = state;
        this.system = system;
        this.vault = vault;
    }

    @Override
    public String name() {
        return "vm-user-data-shredder";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(VmEvent.GUEST_SET) || eventType.equals(VmEvent.DELETED);
    }

    @Override
    public ReconcileReport reconcile() {
        List<String> unused = state.read(UserDataShredder::unused);
        if (!unused.isEmpty()) {
            system.asSystem("vm-user-data", draft -> unused.forEach(id -> vault.delete(draft, id)));
        }
        return ReconcileReport.of(unused.size(), unused.size());
    }

    /** The records are read first: each was committed together with its first reference, and only a referenced one is copied. */
    private static List<String> unused(Handle handle) {
        List<String> stored = handle.createQuery("SELECT key FROM log.side_records WHERE kind = :kind ORDER BY key")
                .bind("kind", UserDataVault.KIND)
                .mapTo(String.class)
                .list();
        Set<String> used = Vms.guests(handle).stream()
                .flatMap(guest -> Stream.ofNullable(guest.userData().id()))
                .collect(Collectors.toSet());
        return stored.stream()
                .filter(id -> !used.contains(id))
                .limit(BATCH_SIZE)
                .toList();
    }
}
