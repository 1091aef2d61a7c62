package dev.vt.control.network.route;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.control.network.route.RouteDefinition.Target;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core views {@code routes}, {@code route_hostnames} and {@code route_listeners}.
 *
 * <p>The last two count the live routes of each hostname and each TLS port. A batch that releases such a shared claim
 * requires that the row with the count is unchanged. A hostname's row also records which org had its last route and
 * when that route was deleted. A batch that claims a free hostname requires that this row is unchanged (ADR 51).
 */
final class RouteProjection extends ResourceProjection<RouteEvent> {
    private static final String HOSTNAMES = """
            CREATE TABLE route_hostnames (
              hostname text COLLATE "C" PRIMARY KEY,
              org_id text COLLATE "C" NOT NULL,
              routes integer NOT NULL,
              freed_at timestamptz,
              last_event_id bigint NOT NULL
            )""";

    private static final String LISTENERS = """
            CREATE TABLE route_listeners (
              listen_port text COLLATE "C" PRIMARY KEY,
              routes integer NOT NULL,
              last_event_id bigint NOT NULL
            )""";

    RouteProjection() {
        super(Route.TYPE, RouteEvent.CODEC, 6);
    }

    @Override
    public List<String> ddl() {
        List<String> out = new ArrayList<>(super.ddl());
        out.add(HOSTNAMES);
        out.add("CREATE INDEX ON route_hostnames (freed_at) WHERE freed_at IS NOT NULL");
        out.add(LISTENERS);
        return out;
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(
                Route.TYPE.table().view(),
                new ViewTable("route_hostnames", List.of("hostname")),
                new ViewTable("route_listeners", List.of("listen_port")));
    }

    @Override
    public boolean handles(String eventType) {
        return super.handles(eventType) || eventType.equals(Routes.RESERVATION_LIFTED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().equals(Routes.RESERVATION_LIFTED)) {
            ViewWrites.of(tx)
                    .update("UPDATE route_hostnames SET freed_at = NULL, last_event_id = :event"
                            + " WHERE hostname = :hostname AND last_event_id < :event")
                    .bind("hostname", event.aggregate().id())
                    .bind("event", event.eventId())
                    .add();
        } else {
            super.apply(event, tx);
        }
    }

    @Override
    protected void project(RouteEvent event, Row row) {
        switch (event) {
            case RouteEvent.Created(RouteDefinition route, String challenge, boolean sharedIpv4) -> {
                columns(row, route)
                        .set("challenge", challenge)
                        .set("shared_ipv4", sharedIpv4)
                        .insert();
                count(row.tx(), row.event(), route, 1, false);
            }
            case RouteEvent.Verified() -> row.set("challenge", null).update();
            case RouteEvent.Updated updated -> changedColumns(row, updated).update();
            case RouteEvent.Deleted() -> {
                Route route = row.tx()
                        .createQuery("SELECT * FROM routes WHERE id = :id")
                        .bind("id", row.event().aggregate().id())
                        .map((found, context) -> Route.of(found))
                        .one();
                row.delete();
                // A hostname that was never verified is not reserved for the org afterwards.
                count(row.tx(), row.event(), route.definition(), -1, route.challenge() == null);
            }
        }
    }

    private static Row columns(Row row, RouteDefinition route) {
        return row.set("kind", route.kind())
                .set("hostname", route.hostname())
                .set("listen_port", route.listenPort())
                .set("path_prefix", route.pathPrefix())
                .set("options", column(route.options()))
                .set("process_type", route.target().processType())
                .set("port", route.target().port())
                .set("vm_id", route.target().vmId())
                .set("proxy_protocol", route.proxyProtocol())
                .set("backend_expects_proxy_protocol", route.backendExpectsProxyProtocol())
                .set("proxy_tlvs", CanonicalJson.text(Json.toTree(route.proxyTlvs())))
                .set("ipv4", route.ipv4())
                .set("allow_no_sni", route.allowNoSni())
                .set("balance", route.balance())
                .set("max_connections", route.maxConnections())
                .set("terminate_on_delete", route.terminateOnDelete())
                .set("managed_by", route.managedBy());
    }

    private static @Nullable String column(@Nullable HttpOptions options) {
        return options == null ? null : CanonicalJson.text(RecordJson.write(options));
    }

    private static Row changedColumns(Row row, RouteEvent.Updated updated) {
        Target target = updated.target();
        if (target != null) {
            row.set("process_type", target.processType())
                    .set("port", target.port())
                    .set("vm_id", target.vmId());
        }
        if (updated.proxyTlvs() != null) {
            row.set("proxy_tlvs", CanonicalJson.text(Json.toTree(updated.proxyTlvs())));
        }
        return row.setIfPresent("options", column(updated.options()))
                .setIfPresent("proxy_protocol", updated.proxyProtocol())
                .setIfPresent("backend_expects_proxy_protocol", updated.backendExpectsProxyProtocol())
                .setIfPresent("ipv4", updated.ipv4())
                .setIfPresent("allow_no_sni", updated.allowNoSni())
                .setIfPresent("balance", updated.balance())
                .setIfPresent("max_connections", updated.maxConnections())
                .setIfPresent("terminate_on_delete", updated.terminateOnDelete());
    }

    /** @param reserves whether the hostname stays reserved for its org if this was its last route */
    private static void count(Handle tx, StoredEvent event, RouteDefinition route, int delta, boolean reserves) {
        if (route.hostname() != null) {
            ViewWrites.of(tx)
                    .update("INSERT INTO route_hostnames (hostname, org_id, routes, freed_at, last_event_id)"
                            + " VALUES (:key, :org, :delta, NULL, :event)"
                            + " ON CONFLICT (hostname) DO UPDATE SET org_id = :org, routes = route_hostnames.routes + :delta,"
                            + " freed_at = CASE WHEN route_hostnames.routes + :delta = 0 AND :reserves THEN :at END,"
                            + " last_event_id = :event"
                            + " WHERE route_hostnames.last_event_id < :event")
                    .bind("key", route.hostname())
                    .bind("org", event.owner().orgId())
                    .bind("delta", delta)
                    .bind("reserves", reserves)
                    .bind("at", event.occurredAt())
                    .bind("event", event.eventId())
                    .add();
        }
        if (!route.raw()) {
            ViewWrites.of(tx)
                    .update(
                            "INSERT INTO route_listeners (listen_port, routes, last_event_id) VALUES (:key, :delta, :event)"
                                    + " ON CONFLICT (listen_port) DO UPDATE SET routes = route_listeners.routes + :delta,"
                                    + " last_event_id = :event WHERE route_listeners.last_event_id < :event")
                    .bind("key", Integer.toString(route.listenPort()))
                    .bind("delta", delta)
                    .bind("event", event.eventId())
                    .add();
        }
    }
}
