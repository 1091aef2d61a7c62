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
 * Counts the changes of what {@link TokenAuthenticator} reads: its views, which the projections say they make of an event, and the
 * records of credentials. Raised after the commit and before anybody is told of it, so that who was told that a token is revoked
 * finds it revoked. Thread-safe.
 */
public final class CredentialChanges implements ChangeListener {
    /** Tables of views that say who a caller is and what they may do. */
    static final Set<String> TABLES = Set.of("tokens", "users", "orgs", "org_members", "service_principals");

    private final Supplier<List<Projection>> core;
    private final AtomicLong revision = new AtomicLong();
    /** As many as there are types of events. */
    private final Map<String, Boolean> types = new ConcurrentHashMap<>();

    /** @param core projections of this server */
    public CredentialChanges(Supplier<List<Projection>> core) {
        this.core = core;
    }

    /** Equal to what it was before: nothing has changed since. */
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
        return types.computeIfAbsent(event.type(), this::makesACaller);
    }

    private boolean makesACaller(String eventType) {
        return core.get().stream()
                .filter(projection -> projection.tables().stream().anyMatch(table -> TABLES.contains(table.name())))
                .anyMatch(projection -> projection.handles(eventType));
    }

    @Override
    public void everything() {
        revision.incrementAndGet();
    }
}
