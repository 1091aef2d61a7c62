package dev.vt.control.iam.auth;

import dev.vt.eventlog.Batch;
import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.SideOperation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Counts changes to the data that {@link TokenAuthenticator} reads: credential records, and events handled by the
 * projections of its tables. The counter is incremented after the commit and before any client gets the result, so a
 * token reported as revoked is already refused. Thread-safe.
 */
public final class CredentialChanges implements ChangeListener {
    /** The view tables that determine a caller's identity and permissions. */
    static final Set<String> TABLES = Set.of(
            "tokens",
            "users",
            "orgs",
            "org_members",
            "service_principals",
            "grants",
            "roles",
            "sso_identities",
            "org_policies");

    private final Supplier<List<Projection>> core;
    private final AtomicLong revision = new AtomicLong();
    /** Bounded by the number of event types. */
    private final Map<String, Boolean> types = new ConcurrentHashMap<>();

    /** @param core this server's core projections */
    public CredentialChanges(Supplier<List<Projection>> core) {
        this.core = core;
    }

    /** Returns a counter that differs from an earlier value if anything has changed since. */
    long revision() {
        return revision.get();
    }

    @Override
    public void changed(Batch batch) {
        if (batch.sideOperations().stream().anyMatch(CredentialChanges::concerns)
                || batch.events().stream().anyMatch(this::concerns)) {
            revision.incrementAndGet();
        }
    }

    private static boolean concerns(SideOperation operation) {
        return switch (operation) {
            case SideOperation.Put put -> put.kind().equals(Credentials.KIND);
            case SideOperation.Delete delete -> delete.kind().equals(Credentials.KIND);
        };
    }

    private boolean concerns(NewEvent event) {
        return types.computeIfAbsent(event.type(), this::affectsCallers);
    }

    private boolean affectsCallers(String eventType) {
        return core.get().stream()
                .filter(projection -> projection.tables().stream().anyMatch(table -> TABLES.contains(table.name())))
                .anyMatch(projection -> projection.handles(eventType));
    }

    @Override
    public void everything() {
        revision.incrementAndGet();
    }
}
