package dev.vt.control.compute.reservation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.overlay.address.Ipv6Prefix;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** HTTP endpoints for operators to list overlay address allocations and to reclaim leaked addresses. */
public final class IpamHandlers {
    private static final String PATH = "/v1/ipam";
    /** An address whose cooldown has ended is free and is not listed. */
    private static final String ADDRESSES =
            "(SELECT address AS id, * FROM ipam WHERE released_at IS NULL OR cooldown_until > :now) AS addresses";

    private final Mutations mutations;
    private final StateReader state;
    private final AddressLeaks leaks;
    private final Clock clock;

    public IpamHandlers(Mutations mutations, StateReader state, AddressLeaks leaks, Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.leaks = leaks;
        this.clock = clock;
    }

    public List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        return List.of(
                Endpoint.list("ipam.list", PATH, read, Set.of("org_id", "env_id", "node_id", "owner_id"), this::list),
                Endpoint.get("ipam.leaks", PATH + "/leaks", read, this::leaks),
                Endpoint.post(
                                "ipam.reclaim",
                                PATH + "/{address}/reclaim",
                                Access.operator("cluster:admin"),
                                this::reclaim)
                        .audited());
    }

    private Reply leaks(Call call) {
        ObjectNode out = Json.object();
        ArrayNode items = out.putArray("items");
        for (AddressLeaks.Leak leak : leaks.all(clock.instant())) {
            items.addObject()
                    .put("address", leak.address())
                    .put("kind", leak.kind())
                    .put("owner_id", leak.ownerId())
                    .put("node_id", leak.nodeId())
                    .put("since", leak.since() == null ? null : leak.since().toString());
        }
        return Reply.ok(out);
    }

    /** Releases a leaked address. Refuses an address that is in use, and does nothing if it is already released. */
    private Reply reclaim(Call call) {
        String address = normalized(call.pathParameter("address"));
        return mutations.run(
                call,
                draft -> {
                    draft.id("address", address);
                    AddressLeaks.Allocation held = leaks.allocation(address).orElseThrow(Refusals::notFound);
                    if (held.released()) {
                        return;
                    }
                    List<String> nodes = leaks.reporting(address, draft.now());
                    boolean leaked = leaks.all(draft.now()).stream()
                            .anyMatch(leak -> leak.address().equals(address)
                                    && leak.kind().equals(AddressLeaks.LEAK));
                    if (!nodes.isEmpty() || !leaked) {
                        draft.refuse(Problem.of(
                                        ErrorCode.ADDRESS_LIVE,
                                        nodes.isEmpty()
                                                ? "the address belongs to " + held.ownerId()
                                                : "node " + nodes.getFirst() + " still has the address")
                                .withHint("vt cluster ipam describe " + address));
                        return;
                    }
                    draft.require(new Precondition.Row("ipam", address, held.lastEventId()))
                            .append(new NewEvent(
                                    new AggregateKey("address", address),
                                    ReservationProjection.RECLAIMED,
                                    Owner.NONE,
                                    Json.object().put("owner_id", held.ownerId())))
                            .change(Change.update("address", address, address, "in cooldown"));
                    Audit.allowed(draft, call, "ipam.reclaim", address);
                },
                id -> Optional.empty());
    }

    private static String normalized(String text) {
        try {
            return Ipv6Prefix.parse(text).address();
        } catch (IllegalArgumentException e) {
            throw Refusals.notFound();
        }
    }

    private Reply list(Call call) {
        Instant now = clock.instant();
        return state.read(handle -> ListQuery.of(ADDRESSES)
                .bind("now", now.atOffset(ZoneOffset.UTC))
                .filter(call, "org_id")
                .filter(call, "env_id")
                .filter(call, "node_id")
                .filter(call, "owner_id")
                .page(call, handle, (row, context) -> json(row)));
    }

    private static ObjectNode json(ResultSet row) throws SQLException {
        Instant released = AggregateRow.nullableInstant(row, "released_at");
        ObjectNode out = Json.object()
                .put("id", row.getString("address"))
                .put("address", row.getString("address"))
                .put("state", released == null ? "allocated" : "cooldown")
                .put("org_id", row.getString("org_id"))
                .put("env_id", row.getString("env_id"))
                .put("owner_type", row.getString("owner_type"))
                .put("owner_id", row.getString("owner_id"))
                .put("node_id", row.getString("node_id"))
                .put("allocated_at", AggregateRow.instant(row, "allocated_at").toString());
        Instant cooldown = AggregateRow.nullableInstant(row, "cooldown_until");
        return out.put("released_at", released == null ? null : released.toString())
                .put("cooldown_until", cooldown == null ? null : cooldown.toString());
    }
}
