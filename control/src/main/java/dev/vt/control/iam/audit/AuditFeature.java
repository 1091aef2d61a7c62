package dev.vt.control.iam.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SealedRecords;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.audit.SigningKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** The endpoints that list the audit log and export it in a verifiable form. */
public final class AuditFeature implements Feature {
    private static final Set<String> FILTERS = Set.of("action", "actor_id", "decision", "resource");
    private static final Set<String> RANGE = Set.of("after_event_id", "until_event_id");
    /** The limit on concurrent exports per server, because each reads the whole log. */
    private static final int MAX_EXPORTS = 4;

    private final StateReader state;
    private final EventReader events;
    private final ReadAudits reads;
    private final DenyAudits denials;
    private final AuditKey key;
    private final Clock clock;
    private final Semaphore exports = new Semaphore(MAX_EXPORTS);

    public AuditFeature(
            ServerContext context, KeyWrapper keys, EventReader events, ReadAudits reads, DenyAudits denials) {
        this.state = context.state();
        this.clock = context.clock();
        this.key = new AuditKey(context, keys);
        this.events = events;
        this.reads = reads;
        this.denials = denials;
    }

    @Override
    public String name() {
        return "audit";
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.list(
                        "audit.list", "/v1/orgs/{org_id}/audit", Access.org("audit:read"), FILTERS, this::listOfOrg),
                Endpoint.list("cluster.audit.list", "/v1/audit", Access.operator("cluster:read"), FILTERS, this::list),
                Endpoint.get(
                        "audit.key",
                        "/v1/audit/key",
                        Access.anyToken(),
                        _ -> Reply.ok(Json.object().put("public_key", key.get().publicKey()))),
                Endpoint.get(
                                "audit.export",
                                "/v1/orgs/{org_id}/audit/export",
                                Access.org("audit:read"),
                                call -> export(call, call.org().orgId()))
                        .audited()
                        .withParameters(RANGE),
                Endpoint.get(
                                "cluster.audit.export",
                                "/v1/audit/export",
                                Access.operator("cluster:read"),
                                call -> export(call, null))
                        .auditedAs("audit.export")
                        .withParameters(RANGE));
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(AuditFeature.class, "audit.events.json");
    }

    @Override
    public List<Projection> derivedProjections() {
        return List.of(new AuditProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(denials);
    }

    @Override
    public List<SealedRecords> sealedRecords() {
        return List.of(key.records());
    }

    private Reply listOfOrg(Call call) {
        return page(call, ListQuery.of("audit").in(call.org()));
    }

    private Reply list(Call call) {
        return page(call, ListQuery.of("audit"));
    }

    /** The export is audited before it starts, so that it contains its own record. */
    private Reply export(Call call, @Nullable String orgId) {
        long after = call.number("after_event_id", 0, 0, Long.MAX_VALUE);
        long last = call.number("until_event_id", Long.MAX_VALUE, 0, Long.MAX_VALUE);
        SigningKey signingKey = key.get();
        if (!exports.tryAcquire()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.TOO_MANY_STREAMS,
                            "this server is already running " + MAX_EXPORTS + " audit exports")
                    .withDetails(Map.of("limit", MAX_EXPORTS)));
        }
        try {
            reads.record(call, "audit.export", orgId == null ? "cluster" : orgId);
        } catch (RuntimeException e) {
            exports.release();
            throw e;
        }
        long until = Math.min(last, events.head());
        if (after > until) {
            exports.release();
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "after_event_id is beyond the end of the requested range"));
        }
        AuditExport export = new AuditExport(events, orgId, after, until);
        return new Reply.Stream(sink -> export.run(sink, signingKey, clock.instant()), exports::release);
    }

    private Reply page(Call call, ListQuery query) {
        FILTERS.forEach(name -> query.filter(call, name));
        return state.read(handle -> query.page(call, handle, (row, context) -> json(row)));
    }

    private static ObjectNode json(ResultSet row) throws SQLException {
        ObjectNode out = Json.object()
                .put("id", row.getString("id"))
                .put("event_id", row.getLong("last_event_id"))
                .put("at", row.getString("at"))
                .put("actor_type", row.getString("actor_type"))
                .put("actor_id", row.getString("actor_id"))
                .put("request_id", row.getString("request_id"));
        if (row.getString("org_id") != null) {
            out.put("org_id", row.getString("org_id"));
        }
        out.setAll((ObjectNode) Json.parse(row.getString("payload")));
        return out;
    }
}
