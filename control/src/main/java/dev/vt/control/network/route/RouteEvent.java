package dev.vt.control.network.route;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.OmitEmpty;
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
    String UPDATED = "route.updated";

    /** A route on another environment's hostname has this version, which cannot be written while servers that would mishandle it run. */
    int SHARED_HOSTNAME_VERSION = 3;

    /**
     * @param challenge the value that must appear in the DNS before the route is served; null if it is served immediately
     * @param sharedIpv4 see {@link Route#sharedIpv4}
     */
    @EventType(value = CREATED, version = 5)
    record Created(
            @JsonUnwrapped RouteDefinition definition,
            @Text(min = 8, max = 64) @Nullable String challenge,
            @OmitEmpty boolean sharedIpv4)
            implements RouteEvent {
        Created(RouteDefinition definition, @Nullable String challenge) {
            this(definition, challenge, false);
        }
    }

    /** The challenge was found in the DNS. */
    @EventType("route.verified")
    record Verified() implements RouteEvent {}

    /** A null component is unchanged. */
    @EventType(value = UPDATED, version = 3)
    record Updated(
            @Ref("process_or_vm") @Nullable Target target,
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

            @Nullable Boolean terminateOnDelete,
            @Nullable HttpOptions options)
            implements RouteEvent {}

    @EventType("route.deleted")
    record Deleted() implements RouteEvent {}

    /** Returns the oldest version that can hold the event, so that it can be written while older servers run. */
    default int version() {
        if (this instanceof Created(RouteDefinition route, var _, boolean shared)
                && (shared || route.udp() || route.plain())) {
            return 5;
        }
        if (this instanceof Created created && created.definition().target().vmId() != null) {
            return 4;
        }
        if (this instanceof Updated updated && updated.target() instanceof Target target && target.vmId() != null) {
            return 3;
        }
        if (this instanceof Created created && created.definition().http()) {
            return created.definition().options() == null
                            && !created.definition().wildcard()
                    ? 2
                    : 3;
        }
        return this instanceof Updated updated && updated.options() != null ? 2 : 1;
    }
}
