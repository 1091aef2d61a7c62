package dev.vt.control.iam.audit;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.resource.Draft;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.util.Set;

/** Appends {@code audit.recorded} events to a draft. */
public final class Audit {
    public static final String RECORDED = "audit.recorded";

    private Audit() {}

    /**
     * Records an allowed API call.
     *
     * @param action {@code <resource type>.<verb>}
     * @param resource the id of the affected resource
     */
    public static void allowed(Draft draft, Call call, String action, String resource) {
        Set<String> scopes = call.endpoint().access() instanceof Access.Anonymous
                ? Set.of()
                : call.caller().scopes();
        Owner owner = call.endpoint().access() instanceof Access.InOrg
                ? Owner.org(call.org().orgId())
                : Owner.NONE;
        allowed(
                draft,
                owner,
                AuditEntry.allowed(
                        action,
                        resource,
                        scopes,
                        call.remoteAddress(),
                        call.header("user-agent").orElse("")));
    }

    public static void allowed(Draft draft, Owner owner, AuditEntry entry) {
        draft.append(new NewEvent(new AggregateKey("audit", draft.newId("aud")), RECORDED, owner, entry.payload()));
    }

    /** Records a request by a node or an edge, which must be the draft's actor. */
    public static void byMember(Draft draft, Owner owner, String action, String resource, boolean allowed) {
        // Members are identified by their certificates, so the address adds nothing.
        allowed(
                draft,
                owner,
                new AuditEntry(action, resource, allowed, allowed ? "applied" : "refused", Set.of(), "unknown", "", 0));
    }
}
