package dev.vt.control.network.route;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.control.network.route.RouteDefinition.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a route. */
sealed interface RouteEvent {
    EventCodec<RouteEvent> CODEC = EventCodec.of(RouteEvent.class, "route");
    String CREATED = "route.created";

    /** @param challenge the value that must appear in the DNS before the route is served; null if it is served immediately */
    @EventType(value = CREATED, version = 2)
    record Created(
            @JsonUnwrapped RouteDefinition definition,
            @Text(min = 8, max = 64) @Nullable String challenge) implements RouteEvent {}

    /** The challenge was found in the DNS. */
    @EventType("route.verified")
    record Verified() implements RouteEvent {}

    /** A null component is unchanged. */
    @EventType("route.updated")
    record Updated(
            @Ref("target") @Nullable Target target,
            @OneOf({"off", "v2"}) @Nullable String proxyProtocol,
            @Nullable Boolean backendExpectsProxyProtocol,

            @Ref("tlvs") @Size(max = 4) @Nullable
            List<@OneOf({"authority", "unique_id", "route_id", "crc32c"}) String> proxyTlvs,

            @OneOf({"off", "also", "required"}) @Nullable String ipv4,
            @Nullable Boolean allowNoSni,

            @OneOf({"round_robin", "least_connections"}) @Nullable
            String balance,

            @Range(min = 0, max = RouteDefinition.MAX_CONNECTIONS) @Nullable
            Integer maxConnections,

            @Nullable Boolean terminateOnDelete)
            implements RouteEvent {}

    @EventType("route.deleted")
    record Deleted() implements RouteEvent {}

    /** Returns the version to write. Only the creation of an HTTP route needs version 2, which older servers cannot read. */
    default int version() {
        return this instanceof Created created && created.definition().http() ? 2 : 1;
    }
}
